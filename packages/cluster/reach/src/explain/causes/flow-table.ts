// Connection tracking has no room for another flow.

import { HOST_NETNS } from '@netreel/host';
import { DEFAULT_TUNABLES, FLOW_LIMIT_SYSCTL } from '@netreel/kernel';
import { sh } from '@netreel/text';
import type { Cause, LossCause } from '../cause.js';
import { commandFix, keepSysctl } from '../fixes.js';

/** Raising the limit by less would leave a growing table full again soon. */
const GROWTH = 4;

const flowTable: LossCause = (loss, scene) => {
  const { reason, node, netns } = loss;
  if (reason !== 'flow-table-full') return undefined;
  const limit = scene.kernel(node)!.netns.get(HOST_NETNS)!.tunables[FLOW_LIMIT_SYSCTL];
  const setting = `${FLOW_LIMIT_SYSCTL}=${Math.max(GROWTH * limit, DEFAULT_TUNABLES[FLOW_LIMIT_SYSCTL])}`;
  return {
    id: reason,
    subject: [node, netns],
    text:
      `${scene.nameOf(loss)} drops new connections, because conntrack's table is full `
      + `(${FLOW_LIMIT_SYSCTL}=${limit})`,
    fixes: [commandFix(scene, node, 'track more connections', sh`sysctl -w ${setting}`, keepSysctl(setting))],
  };
};

export const cause: Cause = { rank: 95, losses: [flowTable] };
