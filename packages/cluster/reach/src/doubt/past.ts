// Why a connection that works in the copy may fail: what the run's tables keep of its past.

import { OVERFLOW_SPACING_NS, type Outage, type PastTables, isBetween, isFrom } from '@netreel/host';
import { type CaveatId, type SimTime, formatTime } from '@netreel/sim';
import type { Explanation, Fix } from '../explain/cause.js';
import { type Scene, isSamePlace, listOf } from '../explain/scene.js';
import type { Resident } from '../parties.js';
import type { Request } from '../probe/echo-server.js';
import type { Passage } from '../probe/passage.js';

/** Two failures may be a reboot and its repetition. */
const FAILURES_MIN = 3;
/** A queue that stays full is recorded again within this time. */
const FULL_NS = 2 * OVERFLOW_SPACING_NS;

const SERVING_STAND_INS: ReadonlySet<string> = new Set<CaveatId>(['stand-in-server', 'stand-in-database']);

export const RUN_REAL_IMAGE: Fix = { text: 'run its real image, with `--images real`' };

export function pastOf({ fold }: Scene, node: number): PastTables | undefined {
  const each = fold.nodes[node]!;
  return each.kind === 'overlay' ? undefined : each.tables.past;
}

/** Whether the way of a probe can matter to {@link fullQueue} or {@link failingHost}. */
export function hasTroubledPast(scene: Scene, at: SimTime): boolean {
  return scene.fold.nodes.some((_, node) => {
    const { outages = [], overflows = [] } = pastOf(scene, node) ?? {};
    return outages.length >= FAILURES_MIN || [...overflows].some(([, fullAt]) => at - fullAt <= FULL_NS);
  });
}

/** The server has ignored a setting that decides where its port listens, since its container's last start. */
export function ignoredListening(scene: Scene, { server, socket }: Request): Explanation | undefined {
  for (const { container, detail, port, at } of pastOf(scene, server.node)?.caveats.values() ?? []) {
    if (port !== socket.localPort) continue;
    const owner = scene.residents.find(
      (each) => isSamePlace(each, server) && (each.container?.name ?? '') === container,
    );
    if (owner === undefined || at < (owner.container?.startedAt ?? 0)) continue;
    return {
      id: 'ignored-setting',
      subject: [owner.name],
      text: `in ${owner.name}, ${detail}`,
      fixes: [RUN_REAL_IMAGE],
      isUnknown: true,
    };
  }
  return undefined;
}

/** Whether a stand-in has served in the container. Some images of stand-ins also hold imitations. */
export function ranStandIn(scene: Scene, { node, container }: Resident): boolean {
  return [...pastOf(scene, node)!.caveats.values()].some(
    ({ id, container: name }) => name === container!.name && SERVING_STAND_INS.has(id),
  );
}

/** Probes cross an idle copy, and so wait in no queue. */
export function fullQueue(scene: Scene, at: SimTime, { queues }: Passage): Explanation | undefined {
  for (const [node, places] of queues) {
    for (const [place, fullAt] of pastOf(scene, node)?.overflows ?? []) {
      if (!places.has(place) || fullAt > at || at - fullAt > FULL_NS) continue;
      const [netns = '', device = ''] = place.split('/');
      const link = scene.link({ node, netns }, device);
      const name = link === undefined ? place : scene.linkName(node, link);
      const text = `the path is open, but the queue of ${name} is full, and dropped packets at ${formatTime(fullAt)}`;
      const fixes = [{ text: '`netreel why-lost` shows whose packets it drops' }];
      return { id: 'full-queue', subject: [node, place], text, fixes, isUnknown: true };
    }
  }
  return undefined;
}

/** A host or the way between two has failed repeatedly, and has not yet been up for longer than between failures. */
export function failingHost(scene: Scene, at: SimTime, nodes: ReadonlySet<number>): Explanation | undefined {
  const hosts = [...nodes].filter((node) => scene.host(node) !== undefined);
  for (const node of hosts) {
    const name = scene.nodeName(node);
    const others = hosts.filter((each) => each !== node).map((each) => scene.nodeName(each));
    const hits = ({ rule }: Outage): boolean =>
      rule === undefined
      || (rule.effect.kind === 'pause' ? isFrom(rule, name) : others.some((other) => isBetween(rule, name, other)));
    const outages = pastOf(scene, node)!.outages.filter(hits);
    const spans = joined(outages, at);
    const upNs = spans.map(([, until], place) => (spans[place + 1]?.[0] ?? at) - until);
    if (spans.length < FAILURES_MIN || upNs.at(-1)! > Math.max(...upNs.slice(0, -1))) continue;
    const isCutOff = outages.some(({ rule }) => rule?.effect.kind === 'loss');
    const subject = isCutOff ? `the way between ${listOf([name, ...others].sort())}` : name;
    const text =
      `the path is open now, but ${subject} keeps failing and returning: `
      + `${spans.length} times since ${formatTime(spans[0]![0])}, the last until ${formatTime(spans.at(-1)![1])}`;
    return { id: 'keeps-failing', subject: [subject], text, fixes: [], isUnknown: true };
  }
  return undefined;
}

/** Outages that overlap are one, as are the two rules of a partition. */
function joined(outages: readonly Outage[], at: SimTime): [from: SimTime, until: SimTime][] {
  const spans: [SimTime, SimTime][] = [];
  for (const { from, until = at } of outages) {
    const last = spans.at(-1);
    if (last !== undefined && from <= last[1]) last[1] = Math.max(last[1], until);
    else spans.push([from, until]);
  }
  return spans;
}

/** Docker has restarted the server repeatedly, and it has not yet run for longer than a round took on average. */
export function failingServer(scene: Scene, at: SimTime, { server }: Request): Explanation | undefined {
  const { name, container } = scene.containerAt(server) ?? {};
  if (container === undefined || container.restartCount < FAILURES_MIN) return undefined;
  const { restartCount, createdAt, startedAt = at } = container;
  if ((at - startedAt) * restartCount > startedAt - createdAt) return undefined;
  const text = `the path is open now, but ${name!} keeps ending: Docker has restarted it ${restartCount} times`;
  return { id: 'keeps-failing', subject: [name!], text, fixes: [], isUnknown: true };
}
