// npm run test:costs: writes the CPU times by which test files are ordered, from the kept results.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../../deploy/bootstrap/places.mjs';
import { projectOf } from '../jest/projects.cjs';
import { readResults } from '../jest/results.cjs';

const LIST = join(root, 'test/support/jest/cpu-seconds.json');

// A file that CI runs is listed with CI's sample of its cases.
const measured = readResults(root)
  .filter(({ isWhole, failed, cpuSeconds }) => isWhole && failed === 0 && cpuSeconds !== undefined)
  .filter(({ file, isExhaustive }) => isExhaustive === (projectOf(file) === 'release'))
  .map(({ file, cpuSeconds }) => [file, Number(cpuSeconds.toFixed(1))]);
const rows = [...new Map([...Object.entries(JSON.parse(readFileSync(LIST, 'utf8'))), ...measured])]
  .filter(([file]) => existsSync(join(root, file)))
  .sort();
writeFileSync(LIST, `${JSON.stringify(Object.fromEntries(rows), undefined, 2)}\n`);
console.log(`${new Map(measured).size} of ${rows.length} listed files have a new time`);
