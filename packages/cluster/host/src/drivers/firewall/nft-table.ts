// Docker's table of one family under the nftables backend. A change rewrites only the chains that it touches, so an
// administrator's edits of the others stay, and so does the loss of a flushed chain.

import {
  type IpVersion,
  type Kernel,
  type NftObject,
  type NftTableRow,
  listNftTable,
  nftChainChanges,
} from '@netreel/kernel';
import { NftRanks } from './nft-ranks.js';
import { BASE_CHAINS, CHAIN_KINDS, type NftRule, chainOf, mapOf } from './nft-rules.js';

/** The backend has a table of this name in the families `ip` and `ip6`. */
export const DOCKER_TABLE = 'docker-bridges';

/** What one network, endpoint or set of ports has in the table. */
export interface NftPart {
  /** Of a network: its chains come and go with its rules. */
  readonly bridge?: string;
  readonly rules: readonly NftRule[];
}

/** The objects of a table, as `nft -j` lists them. */
interface Listing {
  readonly table: NftObject;
  /** Maps, chains and whatever else has a name, each with its tag. */
  named: (readonly [tag: string, body: NftObject])[];
  rules: NftObject[];
  lastHandle: number;
}

const chainsOf = (bridge?: string): string[] =>
  bridge === undefined ? [] : CHAIN_KINDS.map((kind) => chainOf(kind, bridge));

export class NftTable {
  private readonly family: string;
  private readonly key: string;
  private readonly ranks: NftRanks;

  constructor(
    private readonly kernel: Kernel,
    private readonly netns: string,
    version: IpVersion,
  ) {
    this.family = version === 4 ? 'ip' : 'ip6';
    this.key = `${this.family} ${DOCKER_TABLE}`;
    this.ranks = new NftRanks({ family: this.family, table: DOCKER_TABLE });
  }

  /** Replaces the table. */
  write(parts: readonly NftPart[]): void {
    const listing = this.declared({ table: this.read().table, named: [], rules: [], lastHandle: 0 });
    const bridges = parts.flatMap(({ bridge }) => bridge ?? []);
    this.fill(listing, [...BASE_CHAINS.map(({ name }) => String(name)), ...bridges.flatMap(chainsOf)], parts);
    for (const bridge of bridges) dispatch(listing, bridge, true);
    this.store(listing);
  }

  /** `parts` are all that the table should have from now on. They include `changed` unless that is removed. */
  update(changed: NftPart, isAdded: boolean, parts: readonly NftPart[]): void {
    const { bridge } = changed;
    const chains = [...new Set([...chainsOf(bridge), ...changed.rules.map(({ chain }) => chain)])];
    const row = this.tables()?.get(this.key);
    if (bridge === undefined && row !== undefined && declaresAll(row, chains)) return this.rewrite(row, chains, parts);
    const listing = this.declared(this.read());
    const wasDispatched = bridge === undefined || dispatch(listing, bridge, isAdded);
    // nft refuses to delete an element that is gone, and Docker then writes the whole table.
    if (!isAdded && !wasDispatched) return this.write(parts);
    this.fill(listing, chains, parts);
    const gone = isAdded ? [] : chainsOf(bridge);
    // Nor does it delete a chain to which an administrator's rule jumps.
    if (gone.some((target) => JSON.stringify(listing).includes(JSON.stringify({ target })))) return this.write(parts);
    listing.named = listing.named.filter(([tag, { name }]) => tag !== 'chain' || !gone.includes(String(name)));
    this.store(listing);
  }

  delete(): void {
    if (this.tables()?.has(this.key) === true) this.set('');
  }

  /** Gives chains that exist their rules anew, and records only the difference. */
  private rewrite(row: NftTableRow, chains: readonly string[], parts: readonly NftPart[]): void {
    const changes = nftChainChanges(row, this.ranks.byChain(chains, parts.map(rulesOf)));
    if (changes.length > 0)
      this.kernel.typed.changeFilter({ type: 'NftChainsRewritten', netns: this.netns, table: this.key, changes });
  }

  /** Adds the maps that are missing. */
  private declared(listing: Listing): Listing {
    const missing = CHAIN_KINDS.map(mapOf).filter((name) => !has(listing.named, 'map', name));
    for (const name of missing)
      listing.named.push(['map', this.created(listing, { name, type: 'ifname', map: 'verdict' })]);
    return listing;
  }

  /** Makes the chains that are missing, and gives all of them their rules anew. */
  private fill(listing: Listing, chains: readonly string[], parts: readonly NftPart[]): void {
    const names = new Set<unknown>(chains);
    for (const name of names) {
      const chain = BASE_CHAINS.find((each) => each.name === name) ?? { name };
      if (!has(listing.named, 'chain', name)) listing.named.push(['chain', this.created(listing, chain)]);
    }
    const wanted = [...this.ranks.byChain(chains, parts.map(rulesOf)).values()].flat();
    wanted.sort((one, other) => one.rank - other.rank);
    listing.rules = [
      ...listing.rules.filter(({ chain }) => !names.has(chain)),
      ...wanted.map(({ json }) => this.created(listing, JSON.parse(json) as NftObject)),
    ];
  }

  private created(listing: Listing, body: NftObject): NftObject {
    return { family: this.family, table: DOCKER_TABLE, ...body, handle: ++listing.lastHandle };
  }

  /** Empty if the kernel has no such table. */
  private read(): Listing {
    const row = this.tables()?.get(this.key);
    const [first, ...objects] = row === undefined ? [] : listNftTable(row);
    return {
      table: first?.[1] ?? { family: this.family, name: DOCKER_TABLE, handle: this.freeHandle() },
      named: objects.filter(([tag]) => tag !== 'rule'),
      rules: objects.filter(([tag]) => tag === 'rule').map(([, body]) => body),
      lastHandle: highestHandle(objects),
    };
  }

  /** nft lists rules chain by chain. */
  private store({ table, named, rules }: Listing): void {
    const places = new Map(named.map(([tag, { name }], place) => [tag === 'chain' ? name : tag, place]));
    const sorted = [...rules].sort((one, other) => places.get(one.chain)! - places.get(other.chain)!);
    const json = jsonOf([['table', table], ...named, ...sorted.map((rule) => ['rule', rule] as const)]);
    const row = this.tables()?.get(this.key);
    if (row === undefined || json !== jsonOf(listNftTable(row))) this.set(json);
  }

  private set(json: string): void {
    this.kernel.typed.changeFilter({ type: 'NftTableSet', netns: this.netns, table: this.key, json });
  }

  private tables(): ReadonlyMap<string, NftTableRow> | undefined {
    return this.kernel.tables.filters.get(this.netns)?.nftables;
  }

  private freeHandle(): number {
    return 1 + highestHandle([...(this.tables()?.values() ?? [])].map(({ objects }) => objects[0]!));
  }
}

const rulesOf = ({ rules }: NftPart): readonly NftRule[] => rules;

const jsonOf = (objects: NftTableRow['objects']): string =>
  JSON.stringify(objects.map(([tag, body]) => ({ [tag]: body })));

/** Whether the table has Docker's maps and these chains. */
const declaresAll = ({ objects }: NftTableRow, chains: readonly string[]): boolean =>
  CHAIN_KINDS.every((kind) => has(objects, 'map', mapOf(kind))) && chains.every((name) => has(objects, 'chain', name));

const highestHandle = (objects: Listing['named']): number =>
  objects.reduce((highest, [, { handle }]) => (typeof handle === 'number' ? Math.max(highest, handle) : highest), 0);

const has = (named: NftTableRow['objects'], kind: string, wanted: unknown): boolean =>
  named.some(([tag, { name }]) => tag === kind && name === wanted);

/** Adds or deletes a bridge's element in each map. Returns whether all had one. */
function dispatch(listing: Listing, bridge: string, isAdded: boolean): boolean {
  let wasInAll = true;
  listing.named = listing.named.map(([tag, body]) => {
    const kind = CHAIN_KINDS.find((each) => tag === 'map' && body.name === mapOf(each));
    if (kind === undefined) return [tag, body];
    const before: unknown[] = [body.elem ?? []].flat();
    const elements = before.filter((element) => !Array.isArray(element) || element[0] !== bridge);
    wasInAll &&= elements.length < before.length;
    if (isAdded) elements.push([bridge, { jump: { target: chainOf(kind, bridge) } }]);
    return [tag, { ...body, elem: elements.length === 0 ? undefined : elements }];
  });
  return wasInAll;
}
