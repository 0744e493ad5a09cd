// Checks of a whole lab by the names that scenarios give them.

import type { LabCheck } from './check-watch.js';
import { CrashCheck } from './checks/crashes.js';
import { containersStart, noLeaks, uniqueNames } from './checks/engine.js';
import { deletesStick, stableMembership } from './checks/gossip-history.js';
import { pluginsAgree } from './checks/plugins-agree.js';
import { noReconnectStorms } from './checks/storms.js';
import { derivedState } from './derived-state.js';
import { tablesAgree } from './oracles.js';
import { uniqueAddresses } from './unique-addresses.js';

/** `withinNs`: how long they may be untrue at a time. Whoever writes an oracle adds it here. */
export const LAB_CHECKS: Readonly<Record<string, (withinNs: number) => LabCheck>> = {
  /** No address is in use twice on a network, or allocated twice by a manager. */
  'unique-addresses': uniqueAddresses,
  /** All hosts on an overlay know the same endpoints, and their tunnel rows follow from them. */
  'tables-agree': tablesAgree,
  /** DNS, load balancers and tunnels match the gossip tables, and those match what runs. */
  'derived-state': derivedState,
  /** The agents of Weave, flannel and Cilium know what the other hosts have. */
  'plugins-agree': pluginsAgree,
  /** No start hangs or fails with a kernel error, and a healthy task enters its service. */
  'containers-start': containersStart,
  /** No two networks of a host have the same name. */
  'unique-names': uniqueNames,
  /** Host ports and translated UDP flows are released with their container. */
  'no-leaks': noLeaks,
};

/** These follow a run from its start, so they cannot be asked at one moment. */
export const HISTORY_CHECKS: Readonly<Record<string, () => LabCheck>> = {
  /** A host that received the deletion of an entry accepts no older version of it. Only under `always`. */
  'deletes-stick': deletesStick,
  /** No host is declared dead because of faults that affect only UDP. Only under `always`. */
  'stable-membership': stableMembership,
  /** No program ends by an uncaught exception or a fatal signal, stays dead or keeps failing. Only under `always`. */
  'no-crashes': () => new CrashCheck(),
  /** In a fault, no container has 1,000 connections or lookups fail in 2 s, which ends the run. Only under `always`. */
  'no-reconnect-storms': noReconnectStorms,
};
