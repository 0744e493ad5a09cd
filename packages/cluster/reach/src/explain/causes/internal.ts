// The client has no network that leads out.

import type { Cause, Explanation, LossCause, Place } from '../cause.js';
import { type Scene, isLoopback, listOf } from '../scene.js';

const internal: LossCause = ({ reason, client, asked, isReply }, scene) =>
  isReply || isLoopback(asked.target) || !['no-route', 'filtered'].includes(reason)
    ? undefined
    : withoutWayOut(scene, client);

export function withoutWayOut(scene: Scene, client: Place): Explanation | undefined {
  const own = scene.containerAt(client);
  if (own === undefined) return undefined;
  const networks = scene.attachments(own).map(({ network }) => network);
  if (networks.length === 0) {
    return {
      id: 'no-network',
      subject: [own.name],
      text: `${own.name} is on no network`,
      fixes: [{ text: `recreate ${own.name} on a network` }],
    };
  }
  if (!networks.every((network) => network.internal)) return undefined;
  return {
    id: 'internal-network',
    subject: [own.name],
    text:
      `${own.name} is only on ${listOf(networks.map(({ name }) => name))}, `
      + `which is internal and leads nowhere else`,
    fixes: [{ text: `put ${own.name} on a second network that is not internal, which lets it reach the internet too` }],
  };
}

export const cause: Cause = { rank: 230, losses: [internal] };
