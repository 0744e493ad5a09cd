// node: a program of the user's own, run by Node's library on the simulated system.

import type { Sys } from '@netreel/process';
import type { Operation } from '@netreel/sim';

export function* node(sys: Sys, argv: readonly string[]): Operation<number> {
  if (sys.nodejs !== undefined) return yield* sys.nodejs.run(sys, argv);
  sys.stderr('node: this lab was started without a runtime for Node.js\n');
  return 126;
}
