// python: programs of the user's own, run by the real Python where Pyodide is installed. pip has nowhere to fetch from.

import { type Sys, guestOr } from '@netreel/process';
import type { Operation } from '@netreel/sim';
import { fail, succeed } from './trivial.js';

export const python = guestOr('python', function* (sys): Operation<number> {
  sys.stderr('python: Python comes with the package pyodide; install it beside netreel: npm install pyodide@314.0.8\n');
  return 126;
});

export function pip(sys: Sys, argv: readonly string[]): Operation<number> {
  if (argv.includes('--version') || argv.includes('-V')) {
    sys.stdout('pip 25.3 from /usr/local/lib/python3.14/site-packages/pip (python 3.14)\n');
    return succeed();
  }
  sys.stderr('ERROR: pip fetches nothing in a simulated container. On your machine, install into the shared folder: '
    + 'pip install --target FOLDER PACKAGE, and name it by PYTHONPATH\n');
  return fail();
}
