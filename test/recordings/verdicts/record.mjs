// Adds a release's results for the cases that have none: node record.mjs VERSION [FOLDER]
// FOLDER is the release's checkout or installed package; by default this checkout.

import { appendFileSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { RESULTS, caseNames, createProject, digestOf, readResults, runCase, runNode } from './corpus.cjs';

const [release, root = fileURLToPath(new URL('../../..', import.meta.url))] = process.argv.slice(2);
if (release === undefined) throw new Error('usage: node test/recordings/verdicts/record.mjs VERSION [FOLDER]');
const file = join(RESULTS, `${release}.jsonl`);
const recorded = new Set(existsSync(file) ? readResults(release).map(({ name }) => name) : []);
const project = mkdtempSync(join(tmpdir(), 'netreel-'));
const netreel = (words) => runNode(['--', resolve(root, 'netreel'), ...words], project);

try {
  createProject(project, resolve(root));
  // A checkout builds itself at its first command.
  const { stdout, stderr } = netreel(['--version']);
  const version = /\d+\.\d+\.\d+/.exec(stdout)?.[0];
  if (version !== release.split('-')[0]) throw new Error(`${root} is not release ${release}: ${stdout}${stderr}`);
  for (const name of caseNames().filter((each) => !recorded.has(each))) {
    const line = JSON.stringify({ name, digest: digestOf(name), ...(await runCase(name, project, netreel)) });
    appendFileSync(file, `${line}\n`);
    console.log(line);
  }
} finally {
  rmSync(project, { recursive: true, force: true });
}
