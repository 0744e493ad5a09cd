// Routes for the searches of `netreel explore` and their findings.

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { GeneratedFiles, makeFolder } from '@netreel/errors';
import { type FindingRecord, type SearchRecord, listSearches, readSearch, storedFinding } from '@netreel/explore';
import { scenarioValues } from '@netreel/scenario';
import { outputMask } from '@netreel/share';
import type { CommandResult } from './api.js';
import { runCommand } from './commands.js';
import { maskedSearch } from './masked-search.js';
import { type ApiRequest, HttpError, type Route } from './route.js';

const SEARCHES_MAX = 20;

/** By search and name. A page asks every second, and a finding never changes. */
const migrated = new Map<string, FindingRecord>();

export const SEARCH_ROUTES: readonly Route[] = [
  {
    method: 'GET',
    path: '/api/searches',
    about: `The ${SEARCHES_MAX} newest searches of \`netreel explore\`, newest first, running ones included.`,
    returns:
      '`[{ id, name, state, runs, runsWanted, coverage, findings }]`; a finding is '
      + '`{ name, check, detail, at, bugs, scheduleLines, file, scenario, recordedRun }`',
    answer: ({ source }) => listSearches(source.paths.home).slice(0, SEARCHES_MAX).map(withoutSecrets),
  },
  {
    method: 'POST',
    path: '/api/searches/SEARCH/run',
    about: 'Runs and records the scenario of a finding.',
    takes: { finding: 'its name' },
    returns: 'the result of `netreel run --json`, as from `/api/command`',
    answer: runFinding,
  },
];

function withoutSecrets(search: SearchRecord): SearchRecord {
  if (!outputMask.isOpen) return search;
  const findings = search.findings.map((finding) =>
    finding.hasSecrets === undefined
      ? migrated.getOrInsertComputed(`${search.id} ${finding.name}`, () => migrate(finding))
      : finding,
  );
  return maskedSearch({ ...search, findings }, outputMask);
}

/** Of an earlier release's finding only the secrets are known that its scenario shows. */
function migrate(finding: FindingRecord): FindingRecord {
  outputMask.learnFrom(scenarioValues(finding.scenario));
  return storedFinding(finding, outputMask);
}

function runFinding({ source: { paths }, parameters, body, signal }: ApiRequest): Promise<CommandResult> {
  const id = parameters.text('SEARCH');
  const finding = readSearch(paths.home, id)?.findings.find(({ name }) => name === body['finding']);
  if (finding === undefined) throw new HttpError(404, 'no such search or finding');
  let { file } = finding;
  // The user or a later search may have changed the file.
  if (!existsSync(file) || readFileSync(file, 'utf8') !== finding.scenario) {
    file = join(dirname(file), `${id}-${finding.name}.yaml`);
    makeFolder(dirname(file), 0o700);
    new GeneratedFiles(paths.home).write(file, finding.scenario);
  }
  return runCommand(paths, '', ['run', file, '--json'], signal);
}
