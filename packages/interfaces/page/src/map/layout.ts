// Where everything is on the map, for the whole run: worked out from all that was ever there. Few hosts stand in a row
// with all that is known of them, more in a grid with names, very many as tiles with the colours of their networks.

import type { RunHead } from '@netreel/console';
import { APART, type EverNetwork, type RunHistory, serviceOf } from '../data/run-history.js';

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** A network on one host; `places` by container. */
export interface Section extends Box {
  readonly network: EverNetwork;
  readonly hue: number;
  readonly places: ReadonlyMap<string, Box>;
}

export interface Card extends Box {
  readonly node: number;
  readonly name: string;
  readonly sections: readonly Section[];
  /** Its foot has room for so many links. */
  readonly linkRows?: number;
}

export type Detail = 'full' | 'names' | 'tiles';

export interface Layout {
  readonly detail: Detail;
  readonly width: number;
  readonly height: number;
  /** Height of a card's title. */
  readonly head: number;
  readonly cards: readonly Card[];
  /** Overlays, where they span neighbours in a row. */
  readonly bands: readonly (Box & { readonly hue: number })[];
  /** A frame around the hosts of a site that stand in one row. `node` is the first of them. */
  readonly sites: readonly (Box & { readonly name: string; readonly node: number })[];
}

interface Sizes {
  readonly width: number;
  readonly head: number;
  readonly gap: number;
  readonly inset: number;
  readonly sectionHead: number;
  readonly sectionGap: number;
  readonly place: number;
  readonly placeGap: number;
  /** More places than that stand in a further column. */
  readonly rows: number;
  readonly foot: number;
}

const SIZES: Readonly<Record<Detail, Sizes>> = {
  full: {
    width: 270,
    head: 30,
    gap: 44,
    inset: 8,
    sectionHead: 20,
    sectionGap: 8,
    place: 22,
    placeGap: 4,
    rows: 8,
    foot: 6,
  },
  names: {
    width: 150,
    head: 26,
    gap: 14,
    inset: 5,
    sectionHead: 0,
    sectionGap: 0,
    place: 19,
    placeGap: 3,
    rows: 5,
    foot: 0,
  },
  tiles: {
    width: 64,
    head: 18,
    gap: 7,
    inset: 3,
    sectionHead: 0,
    sectionGap: 0,
    place: 9,
    placeGap: 2,
    rows: 3,
    foot: 0,
  },
};
/** Below a single row of hosts runs the underlay. */
export const UNDERLAY_HEIGHT = 80;
/** Room for a site's name above its hosts. */
const SITE_HEAD = 24;
export const LINK_HEIGHT = 16;
const LINK_ROWS_MOST = 5;
const FULL_MOST = 6;
const NAMES_MOST = 70;
const WIDTH_FOR_FULL = 160;
const INNER = new Set(['docker_gwbridge', 'ingress', 'none', 'host']);
const HUES = [212, 152, 32, 280, 350, 185, 95, 320];
export const byName = new Intl.Collator('en', { numeric: true });

interface Room {
  readonly width: number;
  readonly height: number;
}

export const hostsInOrder = (nodes: RunHead['nodes']): { readonly node: number; readonly name: string }[] =>
  nodes
    .flatMap(({ kind, name }, node) => (kind === 'host' ? [{ node, name }] : []))
    .sort(
      (one, other) =>
        byName.compare(nodes[one.node]!.site ?? '', nodes[other.node]!.site ?? '')
        || byName.compare(one.name, other.name),
    );

/** `histories`: of the shown run, and of one that it is compared with. `linksOf` counts a host's rows of links. */
export function layoutOf(
  nodes: RunHead['nodes'],
  histories: readonly RunHistory[],
  showsInner: boolean,
  room: Room,
  linksOf = (node: number): number => nodes[node]!.links?.length ?? 0,
): Layout {
  const hosts = hostsInOrder(nodes);
  const ever = new Map(hosts.map(({ node }) => [node, placesOn(node, histories, showsInner)]));
  const detail =
    hosts.length <= FULL_MOST && room.width / hosts.length > WIDTH_FOR_FULL
      ? 'full'
      : hosts.length <= NAMES_MOST
        ? 'names'
        : 'tiles';
  const networks = shownNetworks(ever);
  const arranged = new Arrangement(SIZES[detail], networks, ever);
  const columns = detail === 'full' ? hosts.length : columnsFor(hosts.length, arranged, room);
  const cards: Card[] = [];
  const bands: (Box & { hue: number })[] = [];
  const sites: Layout['sites'][number][] = [];
  const siteHead = nodes.some(({ site }) => site !== undefined) ? SITE_HEAD : 0;
  const hasOwnLinks = ({ links = [] }: RunHead['nodes'][number], node: number): boolean =>
    links.some(({ to }) => to.length > 0) || linksOf(node) > links.length;
  const showsLinks = detail === 'full' || (detail === 'names' && nodes.some(hasOwnLinks));
  const linkRows = showsLinks ? Math.min(LINK_ROWS_MOST, Math.max(0, ...hosts.map(({ node }) => linksOf(node)))) : 0;
  const foot = linkRows === 0 ? 0 : linkRows * LINK_HEIGHT + 8;
  let y = 0;
  for (let start = 0; start < hosts.length; start += columns) {
    y += siteHead;
    const row = arranged.row(hosts.slice(start, start + columns), y, detail === 'tiles');
    const linked = row.cards.map((card) => ({ ...card, height: card.height + foot, linkRows }));
    cards.push(...linked);
    bands.push(...row.bands);
    sites.push(...siteFrames(nodes, linked, Math.min(8, SIZES[detail].gap / 3)));
    y += row.height + foot + SIZES[detail].gap;
  }
  const { width, gap, head } = SIZES[detail];
  return {
    detail,
    head,
    cards,
    bands,
    sites,
    width: Math.min(columns, hosts.length) * (width + gap) - gap,
    height: y - gap + (detail === 'full' ? UNDERLAY_HEIGHT : 0),
  };
}

function siteFrames(nodes: RunHead['nodes'], row: readonly Card[], margin: number): Layout['sites'] {
  return [...new Set(row.flatMap(({ node }) => nodes[node]!.site ?? []))].map((name) => {
    const cards = row.filter(({ node }) => nodes[node]!.site === name);
    const { node, x, y, width, height } = cards[0]!;
    return {
      name,
      node,
      x: x - margin,
      y: y - SITE_HEAD,
      width: cards.at(-1)!.x + width - x + 2 * margin,
      height: height + SITE_HEAD + margin,
    };
  });
}

/** Services stand first. Of Docker's own networks only what is found nowhere else is shown, unless all is wanted. */
function placesOn(node: number, histories: readonly RunHistory[], showsInner: boolean): Map<string, EverNetwork> {
  const all = histories.flatMap(({ ever }) => [...(ever.get(node)?.values() ?? [])]);
  const elsewhere = new Set(all.flatMap(({ name, containers }) => (INNER.has(name) ? [] : [...containers])));
  const isService = (place: string): number => Number(serviceOf(place) !== undefined);
  const found = new Map<string, EverNetwork>();
  for (const network of all) {
    const isWhole = showsInner || !INNER.has(network.name);
    const places = [...(found.get(network.key)?.containers ?? []), ...network.containers]
      .filter((place) => isWhole || (network.name !== 'docker_gwbridge' && (isService(place) || !elsewhere.has(place))))
      .sort((one, other) => isService(other) - isService(one));
    if (isWhole || places.length > 0) found.set(network.key, { ...network, containers: new Set(places) });
  }
  return found;
}

/** Keys of networks in the order in which they are drawn: what spans hosts first, at the same height on all of them. */
function shownNetworks(ever: RunHistory['ever']): readonly EverNetwork[] {
  const found = new Map<string, EverNetwork>();
  for (const networks of ever.values()) {
    for (const network of networks.values()) found.set(network.key, found.get(network.key) ?? network);
  }
  const rank = ({ driver }: EverNetwork): number => (driver === 'overlay' ? 0 : driver === APART ? 2 : 1);
  return [...found.values()].sort((one, other) => rank(one) - rank(other));
}

/** As many columns as bring the whole nearest to the shape of the window. */
function columnsFor(hosts: number, { tallest, sizes }: Arrangement, { width, height }: Room): number {
  const shape = ((width / Math.max(1, height)) * (tallest + sizes.gap)) / (sizes.width + sizes.gap);
  return Math.min(hosts, Math.max(1, Math.round(Math.sqrt(hosts * shape))));
}

class Arrangement {
  readonly tallest: number;

  constructor(
    readonly sizes: Sizes,
    private readonly networks: readonly EverNetwork[],
    private readonly ever: RunHistory['ever'],
  ) {
    const heights = [...ever.keys()].map((node) => this.heightOf(node));
    this.tallest = Math.max(sizes.head + sizes.place, ...heights);
  }

  row(
    hosts: readonly { readonly node: number; readonly name: string }[],
    y: number,
    isEven: boolean,
  ): { readonly cards: readonly Card[]; readonly bands: Layout['bands']; readonly height: number } {
    const { sizes } = this;
    const shared = new Map(
      this.networks.map((network) => [
        network.key,
        Math.max(...hosts.map(({ node }) => this.sectionHeight(node, network))),
      ]),
    );
    let height = isEven ? this.tallest : sizes.head + sizes.inset;
    const cards = hosts.map(({ node, name }, column) => {
      const x = column * (sizes.width + sizes.gap);
      const sections: Section[] = [];
      let top = y + sizes.head;
      for (const network of this.networks) {
        const own = this.ever.get(node)?.get(network.key);
        const sectionHeight =
          network.driver === 'overlay' && !isEven ? shared.get(network.key)! : this.sectionHeight(node, network);
        if (sectionHeight === 0) continue;
        if (own !== undefined) sections.push(this.section(own, network, x, top, sectionHeight));
        top += sectionHeight + sizes.sectionGap;
      }
      height = Math.max(height, top - y);
      return { node, name, sections, x, y, width: sizes.width };
    });
    return { height, cards: cards.map((card) => ({ ...card, height })), bands: this.bands(cards) };
  }

  private section(own: EverNetwork, network: EverNetwork, left: number, y: number, height: number): Section {
    const { sizes } = this;
    const { columns, rows } = this.grid(own.containers.size);
    const width = (sizes.width - 4 * sizes.inset + sizes.placeGap) / columns - sizes.placeGap;
    const places = new Map(
      [...own.containers].map((container, place) => [
        container,
        {
          width,
          height: sizes.place,
          x: left + 2 * sizes.inset + Math.floor(place / rows) * (width + sizes.placeGap),
          y: y + sizes.sectionHead + (place % rows) * (sizes.place + sizes.placeGap),
        },
      ]),
    );
    return {
      network: own,
      hue: HUES[this.networks.indexOf(network) % HUES.length]!,
      places,
      x: left + sizes.inset,
      y,
      width: sizes.width - 2 * sizes.inset,
      height,
    };
  }

  private bands(cards: readonly Omit<Card, 'height'>[]): (Box & { hue: number })[] {
    return this.networks
      .filter(({ driver }) => driver === 'overlay')
      .flatMap(({ key }) => {
        const on = cards.flatMap(({ sections }) => sections.filter(({ network }) => network.key === key));
        const [first, last] = [on[0], on.at(-1)];
        return first === undefined || first === last
          ? []
          : [{ x: first.x, y: first.y, height: first.height, hue: first.hue, width: last!.x + last!.width - first.x }];
      });
  }

  private heightOf(node: number): number {
    const { head, inset, sectionGap } = this.sizes;
    return this.networks.reduce((sum, network) => {
      const height = this.sectionHeight(node, network);
      return sum + (height === 0 ? 0 : height + sectionGap);
    }, head + inset);
  }

  private sectionHeight(node: number, { key }: EverNetwork): number {
    const own = this.ever.get(node)?.get(key);
    const { sectionHead, place, placeGap, foot } = this.sizes;
    return own === undefined ? 0 : sectionHead + this.grid(own.containers.size).rows * (place + placeGap) + foot;
  }

  private grid(containers: number): { readonly columns: number; readonly rows: number } {
    const columns = Math.max(1, Math.ceil(containers / this.sizes.rows));
    return { columns, rows: Math.max(1, Math.ceil(containers / columns)) };
  }
}
