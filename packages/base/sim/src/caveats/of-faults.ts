// The caveats of faults.

import { type CaveatTable, none } from './definition.js';

export const FAULT_CAVEATS = {
  'fault-without-file': {
    kind: 'no-effect',
    says: (lack) => `a fault had no effect, as ${lack}`,
    doubt: none('the fault counts its own hits'),
  },
  'fault-not-undone': {
    kind: 'no-effect',
    says: (reason) => `a fault could not start the container that it had stopped: ${reason}`,
    doubt: none('a real engine refuses that start too'),
  },
  'fault-beside-driver': {
    kind: 'no-effect',
    says: (driver) => `a fault of a container's traffic has no effect on a network with the driver ${driver}`,
    doubt: { checks: 'after-fault', remedy: "give the fault the container's host and port" },
  },
  'fault-beside-http': {
    kind: 'no-effect',
    says: (protocol) => `a fault of http has no effect on connections of ${protocol}; it reads only plain HTTP/1.1`,
    doubt: none('the fault counts its own hits'),
  },
  'fault-of-imitation': {
    kind: 'no-effect',
    says: () => 'the programs of an imitated image do not stall',
    doubt: { checks: 'after-fault', remedy: 'run the real image' },
  },
  'fault-bypassed': {
    kind: 'no-effect',
    says: (advice) => `traffic of router bypassed a fault on a link of a switch; ${advice}`,
    doubt: (remedy) => ({ checks: 'after-fault', remedy }),
  },
} satisfies CaveatTable;
