// node: a program of the user's own, run by Node's library on the simulated system.

import { guestOr } from '@netreel/process';
import type { Operation } from '@netreel/sim';

export const node = guestOr('node', function* (sys): Operation<number> {
  sys.stderr('node: this lab was started without a runtime for Node.js\n');
  return 126;
});
