// node: a program of the user's own, run by Node's library on the simulated system.

import { guestOr } from '@netreel/process';
import type { Operation } from '@netreel/sim';
import { obstacleToNode } from '../package/node-modules.js';
import { guestOrStandIn } from '../stand-in/stand-in.js';

export const node = guestOr('node', function* (sys): Operation<number> {
  sys.stderr('node: this lab was started without a runtime for Node.js\n');
  return 126;
}, (guest) => (sys, argv) => guestOrStandIn(sys, argv, guest, obstacleToNode(sys, argv)));
