// Scenarios and library tests keep the exit status and the verdicts that each release gave them.

import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import {
  RESULTS,
  type Result,
  caseNames,
  createProject,
  digestOf,
  readResults,
  runCase,
} from '../../recordings/verdicts/corpus.cjs';
import { EXCEPTIONS } from '../../recordings/verdicts/exceptions.js';
import { ROOT, netreel, temporaryFolder } from '../../support/command.js';

const releases = readdirSync(RESULTS).map((name) => basename(name, '.jsonl'));
const recorded = releases.flatMap((release) => readResults(release).map((result) => ({ release, ...result })));
const project = temporaryFolder();
const command = (words: string[]) => netreel(words, { home: join(project, 'home'), cwd: project });

beforeAll(() => createProject(project, ROOT));

it('the newest release is recorded', () => {
  const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as { version: string };
  expect(releases).toContain(version);
});

it.each(releases)('%s has a result for each case as it is written today', (release) => {
  const digests = readResults(release).map(({ name, digest }) => `${name} ${digest}`);
  expect(digests.sort()).toEqual(caseNames().map((name) => `${name} ${digestOf(name)}`));
});

it.each(caseNames())('%s differs from the releases by exactly its exceptions', async (name) => {
  const today = await runCase(name, project, command);
  expect(today).not.toHaveProperty('refused');
  const found = recorded
    .filter((result) => result.name === name)
    .flatMap((result) => differences(result, today).map((change) => `${result.release}: ${change}`));
  const allowed = EXCEPTIONS.filter(({ cases }) => cases.includes(name)).flatMap((exception) =>
    exception.releases.flatMap((release) => exception.changes.map((change) => `${release}: ${change}`)),
  );
  expect(found.sort()).toEqual(allowed.sort());
});

it('each exception has a reason, and names cases, releases and changes', () => {
  for (const exception of EXCEPTIONS) {
    for (const part of Object.values(exception)) expect(part).not.toHaveLength(0);
    expect(caseNames()).toEqual(expect.arrayContaining([...exception.cases]));
  }
});

it.each(['run --strict', 'check'])('%s names an ambiguous placeholder once, and passes', async (line) => {
  const text = 'hosts: [server]\nfiles: { a: "bind=${server.address}" }\nsteps: [{ server: cat /a }]';
  writeFileSync(join(project, 'ambiguous.yaml'), text);
  const { status, stderr } = await command([...line.split(' '), 'ambiguous.yaml']);
  expect(stderr.match(/write \$\{dollar\}\{server\.address\}/g)).toHaveLength(1);
  expect(status).toBe(0);
});

/** A check that the release lacked counts only through the exit status. */
function differences(then: Result, today: Result): string[] {
  if ('refused' in then || 'refused' in today) return [];
  const verdicts = Object.entries(then.verdicts)
    .filter(([check, verdict]) => today.verdicts[check] !== verdict)
    .map(([check, verdict]) => `${check}: ${verdict} → ${today.verdicts[check] ?? 'absent'}`);
  return then.status === today.status ? verdicts : [`exit ${then.status} → ${today.status}`, ...verdicts];
}
