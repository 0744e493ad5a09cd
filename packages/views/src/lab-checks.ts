// Checks of a whole lab by the names that scenarios give them.

import type { LabCheck } from './check-watch.js';
import { containersStart, noLeaks, uniqueNames } from './checks/engine.js';
import { deletesStick, stableMembership } from './checks/gossip-history.js';
import { pluginsAgree } from './checks/plugins-agree.js';
import { derivedState } from './derived-state.js';
import { tablesAgree } from './oracles.js';
import { uniqueAddresses } from './unique-addresses.js';

/** `withinNs`: how long they may be untrue at a time. Whoever writes an oracle adds it here. */
export const LAB_CHECKS: Readonly<Record<string, (withinNs: number) => LabCheck>> = {
  'unique-addresses': uniqueAddresses,
  'tables-agree': tablesAgree,
  'derived-state': derivedState,
  'plugins-agree': pluginsAgree,
  'containers-start': containersStart,
  'unique-names': uniqueNames,
  'no-leaks': noLeaks,
};

/** These follow a run from its start, so they cannot be asked at one moment. */
export const HISTORY_CHECKS: Readonly<Record<string, () => LabCheck>> = {
  'deletes-stick': deletesStick,
  'stable-membership': stableMembership,
};
