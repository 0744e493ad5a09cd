// The replayed paths between hosts that cross a link of the topology at the moment.

import { computed } from '@preact/signals';
import { type LinkRow, linkRowsNow } from '../view/links.js';
import { run, topology } from '../view/state.js';

interface PlayedRow extends LinkRow {
  readonly host: string;
}

const nodes = computed(() => run.value?.nodes ?? []);
const rowsByHost = computed(
  () =>
    new Map(
      nodes.value.map(({ name: host }, node) => [
        host,
        linkRowsNow.value(node).flatMap((row): PlayedRow[] => (row.played ? [{ ...row, host }] : [])),
      ]),
    ),
);

export function playedOver(link: number): PlayedRow[] {
  const { from, to } = topology.value!.links[link]!;
  const sender = topology.value!.vertices[from]!;
  const rows = sender.kind === 'host' ? rowsByHost.value.get(sender.name)! : [...rowsByHost.value.values()].flat();
  return rows.filter(({ host, played }) =>
    played!.to.some((peer) => {
      const way = [host, ...(played!.through ?? []), peer];
      return way.slice(1).some((next, place) => standsFor(from, way[place]!) && standsFor(to, next));
    }),
  );
}

/** A link between two hosts is their whole path, so a history's figures take the place of its own. */
export function playedInPlaceOf(link: number): PlayedRow | undefined {
  const { vertices, links } = topology.value!;
  const { from, to } = links[link]!;
  return vertices[from]!.kind === 'host' && vertices[to]!.kind === 'host' ? playedOver(link)[0] : undefined;
}

function standsFor(vertex: number, name: string): boolean {
  const { kind, name: own, members = [] } = topology.value!.vertices[vertex]!;
  if (kind === 'others') return rowsByHost.value.has(name);
  return own === name || members.some((member) => standsFor(member, name));
}
