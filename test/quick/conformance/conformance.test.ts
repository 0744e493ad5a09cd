// What real engines answered, word for word, against what ours does.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { EngineVersion } from '@netreel/sim';
import { readCase } from './case-file.js';
import { casesIn, casesOfLater } from './corpus.js';
import { runCase } from './run-case.js';

const { CONFORMANCE_CASES: folder = join(__dirname, 'cases'), CONFORMANCE_ENGINE: version = '20.10' } = process.env;
const isWhole = process.env['CONFORMANCE_ALL'] === '1';

describe.each([
  ['the real engine', casesIn(folder), version as EngineVersion],
  ['engine 26', casesOfLater('26', isWhole), '26'],
  ['engine 28', casesOfLater('28', isWhole), '28'],
] as const)('as %s answered', (_engine, paths, engine) => {
  it.each([...paths.keys()].sort())('%s', (file) => {
    const complaints = runCase(readCase(file, readFileSync(paths.get(file)!, 'utf8')), engine);
    if (complaints.length > 0) throw new Error(complaints.join('\n'));
  });
});
