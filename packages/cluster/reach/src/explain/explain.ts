// Says why a packet was lost or a name was not found: the first cause that recognises it, or else a plain sentence.

import { firstOf } from '../first-of.js';
import { notCloned, unseenBy } from '../unseen.js';
import type { Answer, Explanation, FailedLookup, Loss, WrongAnswer } from './cause.js';
import { CAUSES } from './causes/all.js';
import { formatEndpoint } from './header.js';
import { traitsOf } from './ids.js';
import { LOOKUP_SENTENCES, LOSS_REASONS } from './reasons.js';
import type { Scene } from './scene.js';

const RANKED = [...CAUSES].sort((a, b) => a.rank - b.rank);
const LOSS_CAUSES = RANKED.flatMap(({ losses = [] }) => losses);
const LOOKUP_CAUSES = RANKED.flatMap(({ lookups = [] }) => lookups);
const ANSWER_CAUSES = RANKED.flatMap(({ answers = [] }) => answers);

export const wrongAnswer = (answer: Answer, scene: Scene): WrongAnswer | undefined =>
  firstOf(ANSWER_CAUSES, (cause) => cause(answer, scene));

export function lookupCause(lookup: FailedLookup, scene: Scene): Explanation | undefined {
  const found = firstOf(LOOKUP_CAUSES, (cause) => cause(lookup, scene));
  return found && { subject: [lookup.client.node, lookup.client.netns, lookup.name], ...found };
}

export function explainLoss(loss: Loss, scene: Scene): Explanation {
  const { wireguard, target, targetPort } = loss.packet;
  // The subject of a cause that declares none is the place of the loss, with the packet's target.
  const subject = [loss.node, loss.netns, loss.device, target, targetPort];
  // A packet that enters a TUN device is not lost in the lab itself, so no cause applies.
  if (loss.reason === 'tun-unread') return { ...plainCause(loss, scene), subject, isUnknown: true };
  const found = { subject, ...(firstOf(LOSS_CAUSES, (cause) => cause(loss, scene)) ?? plainCause(loss, scene)) };
  if (wireguard === undefined || wireguard.type === 'data' || traitsOf(found).isWireguard) return found;
  // A fix of the handshake's own target would be taken for one of the connection's.
  const fixes = found.fixes.filter(({ change }) => change?.kind !== 'target' && change?.kind !== 'publish');
  return { ...found, text: `no WireGuard handshake with ${formatEndpoint(target, targetPort)}: ${found.text}`, fixes };
}

function plainCause(loss: Loss, scene: Scene): Explanation {
  const { node, reason, by, isReply } = loss;
  const link = scene.link(loss, loss.device);
  const place = link === undefined ? scene.nameOf(loss) : scene.linkName(node, link);
  const sentence = `${isReply ? 'on the return path, ' : ''}${place} ${LOSS_REASONS[reason].sentence}`;
  return {
    id: reason,
    text: by === undefined ? sentence : `${sentence}: ${scene.withNames(node, by.text)}`,
    fixes: [],
  };
}

export function explainLookup(lookup: FailedLookup, scene: Scene): Explanation {
  const found = lookupCause(lookup, scene);
  if (found !== undefined) return found;
  const { name, failure, loss } = lookup;
  const sentence = LOOKUP_SENTENCES[failure](name);
  const cause = loss && explainLoss(loss, scene);
  if (unseenBy(scene.fold.lab).length > 0 && (cause === undefined ? failure !== 'no-address' : cause.isUnknown)) {
    return notCloned(
      [name],
      `no container has the name ${name}, and the clone does not know what the real DNS server says`,
    );
  }
  if (cause !== undefined) {
    // A fix of the question's own target would be taken for one of the connection's.
    const fixes = cause.fixes.filter(({ change }) => change?.kind !== 'target');
    return { ...cause, text: `${sentence}: ${cause.text}`, fixes };
  }
  if (failure === 'not-found' && name.includes('.')) {
    return {
      id: 'outside-the-lab',
      subject: [name],
      text: `${sentence}, and the lab does not know the names of the internet`,
      fixes: [],
      isUnknown: true,
    };
  }
  return { id: failure === 'not-found' ? 'unknown-name' : failure, subject: [name], text: sentence, fixes: [] };
}
