// A fault drops the packet, or has switched off what it needs.

import { describeFault, isFrom } from '@netreel/host';
import type { LossCause } from '../cause.js';
import { faultFix } from '../fixes.js';

export const fault: LossCause = ({ reason, by, node, isReply }, scene) => {
  const rules = scene.faults(node);
  const isLinkDown = reason === 'link-down' || reason === 'no-carrier';
  const rule = isLinkDown
    ? rules.find((each) => each.effect.kind === 'link-down' && isFrom(each, scene.nodeName(node)))
    : rules.find(({ id }) => reason === 'fault' && id === by.split(',')[0]);
  if (rule === undefined) return undefined;
  const { kind } = rule.effect;
  const effect =
    kind === 'power-loss' || kind === 'pause'
      ? `${scene.nodeName(node)} ${kind === 'pause' ? 'is paused' : 'has no power'} because of a fault`
      : `a fault drops ${isReply ? 'the answers' : 'the packets'} (${describeFault(rule)})`;
  return { id: 'fault', text: effect, fixes: [faultFix(rule)] };
};
