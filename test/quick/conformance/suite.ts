// One test for each recorded case: the simulated engine answers word for word as the real one did.

import { readFileSync } from 'node:fs';
import type { EngineVersion } from '@netreel/sim';
import { readCase } from './case-file.js';
import { runCase } from './run-case.js';

export const withEarlierCases = process.env['CONFORMANCE_ALL'] === '1';

export function describeEngine(engine: EngineVersion, paths: ReadonlyMap<string, string>): void {
  describe(`as engine ${engine} answered`, () => {
    it.each([...paths.keys()].sort())('%s', (file) => {
      const complaints = runCase(readCase(file, readFileSync(paths.get(file)!, 'utf8')), engine);
      if (complaints.length > 0) throw new Error(complaints.join('\n'));
    });
  });
}
