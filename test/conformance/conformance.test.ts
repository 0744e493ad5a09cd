// What a real engine answered, word for word, against what ours does.

import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readCase } from './case-file.js';
import { runCase } from './run-case.js';

describe.each([
  ['the real engine', process.env['CONFORMANCE_CASES'] ?? join(__dirname, 'cases'), undefined],
  ['engine 28', join(__dirname, 'cases-28'), '1.47'],
])('as %s answered', (_engine, folder, apiVersion) => {
  const files = readdirSync(folder).filter((name) => name.endsWith('.case')).sort();

  it.each(files)('%s', (file) => {
    const complaints = runCase(readCase(file, readFileSync(join(folder, file), 'utf8')), apiVersion);
    if (complaints.length > 0) throw new Error(complaints.join('\n'));
  });
});
