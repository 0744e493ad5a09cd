// What one connection through an idle copy of a lab cannot show of the links that it passes.

import { LinkPaths, describeLink } from '@netreel/host';
import { type LabSpec, type LinkSpec, isMeshLink, isSwitch, writeDuration } from '@netreel/sim';
import { type Hop, switchPlace } from '../probe/hops.js';

export function linkCaveats(lab: LabSpec, hops: readonly Hop[]): string[] {
  const { links, switches } = lab.underlay;
  if (links === undefined) return [];
  const paths = new LinkPaths(lab);
  const visited = hops.map(({ host }) => lab.nodes.findIndex(({ name }) => name === host)).filter((node) => node >= 0);
  const hosts = visited.filter((node) => lab.nodes[node]!.kind !== 'router');
  // The router is an end of the way only if no second host is.
  const nodes = new Set(hosts).size > 1 ? hosts : visited;
  const usual = nodes.slice(1).flatMap((node, place) => paths.between(nodes[place]!, node));
  if (switches === undefined) return usual.flatMap(caveatsOf);
  const taken = linksPassed(links, hops);
  const isDetour = hops.some(({ kind }) => kind === 'switch') && latencyOf(taken) > latencyOf(usual);
  const wait = writeDuration(switches.rerouteAfterNs);
  const detour = `this path avoids a cut link; traffic takes it ${wait} after the cut`;
  return [
    ...[...usual.filter((link) => !isMeshLink(link)), ...taken].flatMap(caveatsOf),
    ...(isDetour ? [detour] : []),
  ];
}

/** In a lab with switches, where a cut or the flow can choose another path than the first. */
function linksPassed(links: readonly LinkSpec[], hops: readonly Hop[]): LinkSpec[] {
  const stops = hops.filter(({ host, kind }) => kind === 'switch' || host !== 'router');
  const isAt = (end: NonNullable<LinkSpec['from']>, { host, place }: Hop): boolean =>
    isSwitch(end) ? place === switchPlace(end.name) : end.hosts.includes(host);
  return stops.slice(1).flatMap((hop, place) => {
    const last = stops[place]!;
    const isOnHost = hop.kind !== 'switch' && hop.host === last.host;
    return isOnHost ? [] : links.filter((link) => isMeshLink(link) && isAt(link.from, last) && isAt(link.to, hop));
  });
}

const latencyOf = (links: readonly LinkSpec[]): number => links.reduce((sum, { latencyNs = 0 }) => sum + latencyNs, 0);

function caveatsOf(link: LinkSpec): string[] {
  const { lossPpm = 0, bitsPerSecond } = link;
  if (typeof lossPpm === 'object' || typeof bitsPerSecond === 'object') {
    return [`${describeLink(link)} changes over time, and was tried as it is at this moment`];
  }
  return [
    ...(lossPpm > 0 ? [`${describeLink(link)} loses ${lossPpm / 10_000}% of its packets`] : []),
    ...(link.policer ? [`${describeLink(link)} drops what exceeds ${link.policer.bitsPerSecond / 1e6} Mbit/s`] : []),
  ];
}
