// Says when hosts talked over a way that their scenario hardly meant. Without switches, a pair has one link at most.

import { LinkPaths, describeLink } from '@netreel/host';
import { type LabSpec, type LinkSpec, SECOND, siteAt, writeDuration } from '@netreel/sim';
import { type CaveatGroup, mergeCaveats } from '../caveats.js';
import type { Way } from './measurement.js';
import { type Span, lengthOf, timeCovered } from './meter.js';
import { writeQuantity } from './quantity.js';

const NOTABLE_SHARE = 0.05;
const KEYS = { bandwidth: 'bitsPerSecond', loss: 'lossPpm', jitter: 'jitterNs' } as const;

export function unmeantWays(lab: LabSpec, ways: readonly Way[]): readonly CaveatGroup[] {
  if (lab.underlay.switches !== undefined) return [];
  const paths = new LinkPaths(lab);
  const isBypass = bypassTest(lab);
  const indexes = new Map(lab.nodes.map(({ name }, node) => [name, node]));
  const bypass =
    `hosts that no link joins talked directly, in ${writeDuration(lab.underlay.latencyNs)}, as hosts relay nothing; `
    + 'give them a link, or build the chain from underlay.switches';
  return mergeCaveats(
    ways.flatMap(({ from, to }) => {
      const taken = paths.between(indexes.get(from)!, indexes.get(to)!).find((link) => link.from && link.to);
      const details = [
        ...(isBypass(from, to) ? [bypass] : []),
        ...paths.overridden(from, to).flatMap((link) => liftedKeys(link, taken!)),
      ];
      const subjects = [[from, to].sort().join(' and ')];
      return details.map((detail): CaveatGroup => ({ kind: 'no-effect', detail, subjects, count: 1 }));
    }),
  );
}

/** Real hosts that are far apart have routers between them, and so never wait for each other's ARP. */
export function arpCaveats(
  resolutions: readonly Span[],
  figures: readonly { readonly name: string; readonly periods: readonly Span[] }[],
): readonly CaveatGroup[] {
  return mergeCaveats(
    figures.flatMap(({ name, periods }): CaveatGroup[] => {
      const ns = timeCovered(periods, resolutions);
      if (ns <= NOTABLE_SHARE * lengthOf(periods)) return [];
      const detail =
        `ARP took ${writeQuantity(ns / SECOND, 's')} of a figure's time, as distant hosts share a subnet; `
        + 'put them into different underlay.networks, or let one ping the other first';
      return [{ kind: 'approximation', detail, subjects: [name], count: 1 }];
    }),
  );
}

function liftedKeys(overridden: LinkSpec, taken: LinkSpec): string[] {
  const lifted = Object.entries(KEYS).filter(([, field]) => overridden[field] && taken[field] === undefined);
  if (lifted.length === 0) return [];
  return [
    `the ${lifted.map(([key]) => key).join(' and ')} of ${describeLink(overridden)} did not apply, as `
      + `${describeLink(taken)} replaces that link; with underlay.switches, traffic can pass both`,
  ];
}

/** Whether two hosts have no entry of their own, and entries lead from one to the other by way of a third. */
function bypassTest({ nodes, underlay }: LabSpec): (one: string, other: string) => boolean {
  const peers = new Map(nodes.map(({ name }) => [name, new Set<string>()]));
  const join = (one: string, other: string): void => {
    // Hosts that are both far from the router's clients may well be next to each other.
    if (other !== 'router') peers.get(one)!.add(other);
    if (one !== 'router') peers.get(other)!.add(one);
  };
  for (const { between } of underlay.pairs) join(...between);
  for (const { from, to } of underlay.links ?? []) {
    for (const one of from?.hosts ?? []) for (const other of to?.hosts ?? []) join(one, other);
  }
  const components = new Map<string, ReadonlySet<string>>();
  for (const { name } of nodes) {
    if (components.has(name)) continue;
    const component = new Set([name]);
    for (const member of component) for (const peer of peers.get(member)!) component.add(peer);
    for (const member of name === 'router' ? [name] : component) components.set(member, component);
  }
  const sites = new Map(nodes.map(({ name, address }) => [name, siteAt(underlay.sites, address)]));
  const sharesSite = (one: string, other: string): boolean =>
    sites.get(one) !== undefined && sites.get(one) === sites.get(other);
  return (one, other) => !peers.get(one)!.has(other) && components.get(one)!.has(other) && !sharesSite(one, other);
}
