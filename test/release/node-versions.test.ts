// Netreel on other builds of Node.js, which `.ci/install-release` puts into `.netreel/nodes/VERSION`.

import { execFile } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Outcome } from '@netreel/lab';
import { JEST, ROOT, temporaryFolder } from '../support/command.js';

const FOLDER = join(ROOT, '.netreel', 'nodes');
const nodeOf = (version: string): string => join(FOLDER, version, 'bin', 'node');
const versions = (existsSync(FOLDER) ? readdirSync(FOLDER) : []).filter((version) => existsSync(nodeOf(version)));
if (versions.length === 0) process.stderr.write('no Node in .netreel/nodes: runs on other builds are skipped\n');

const OF_BINDINGS = 'packages/guests/nodejs/src/bindings/table';
/** What depends on the internals of Node.js. */
const OF_PROGRAMS = [
  OF_BINDINGS,
  'test/full/nodejs/secure',
  'test/full/nodejs/endings',
  'packages/interfaces/testkit/test/node-beside',
  'test/full/nodejs/interrupt',
  'test/full/nodejs/isolation',
  'test/full/nodejs/uncaught',
  'test/full/guests/contract',
  'packages/guests/nodejs/src/http2/flaws',
];
const MODES = ['embedded', 'processes'];

async function historyOn(node: string, mode: string, home: string): Promise<string> {
  const { stdout } = await promisify(execFile)(
    node,
    [join(ROOT, 'netreel'), 'run', join(ROOT, 'tour.yaml'), '--json', '--mode', mode],
    { env: { ...process.env, NETREEL_HOME: home }, maxBuffer: 2 ** 26 },
  );
  const outcome = JSON.parse(stdout.trimEnd().split('\n').at(-1)!) as Outcome;
  expect(outcome.verdict).toBe('held');
  return outcome.history;
}

(versions.length === 0 ? describe.skip : describe)('another build of Node.js', () => {
  const home = temporaryFolder();
  let expected: string;
  beforeAll(async () => {
    expected = await historyOn(process.execPath, 'embedded', home);
  });

  it.each(versions.flatMap((version) => MODES.map((mode) => [version, mode] as const)))(
    '%s records the same history of the tour, %s',
    async (version, mode) => {
      expect(await historyOn(nodeOf(version), mode, home)).toBe(expected);
    },
  );

  it.each(versions)("%s passes the tests of users' programs", async (version) => {
    const { stderr } = await promisify(execFile)(nodeOf(version), [JEST, '--runInBand', ...OF_PROGRAMS], { cwd: ROOT });
    expect(stderr).toContain(`Test Suites: ${OF_PROGRAMS.length} passed`);
  });
});
