// What is known of one node in a reel: where every thousandth of its commits is, and the newest. A lab that lives for
// weeks would fill the memory with all of them; those between are read again when somebody asks.

import type { StoredCommit, StoredLink } from '../journal.js';
import { NodeHistory } from '../node-history.js';
import { type Stretch, scanStretches } from './scan.js';

const COMMITS_A_MARK = 1_024;

export class MarkedHistory extends NodeHistory {
  /** Where an entry starts at or shortly before commit 1, 1,025 … */
  private readonly marks: number[] = [];
  /** Start and end of each part of the file that has entries of this node. A writer keeps none. */
  private readonly bounds: number[] = [];
  private newest: StoredLink | undefined;
  /** Links of the commits from one mark to the next: whoever asks for one asks for its neighbours. */
  private page: { readonly mark: number; readonly links: readonly StoredLink[] } | undefined;

  constructor(private readonly node: string, private readonly path: string) {
    super(node);
  }

  /** Takes in the next commit, and where its entry or the append that brought it starts. */
  add(link: StoredLink, entryAt: number): void {
    if ((link.number - 1) % COMMITS_A_MARK === 0) this.marks.push(entryAt);
    this.newest = link;
  }

  /** Notes an entry of this node. Up to `gapBytes` of other nodes before it are read with it. */
  cover([from, until]: Stretch, gapBytes: number): void {
    const { bounds } = this;
    if (bounds.length > 0 && from <= bounds.at(-1)! + gapBytes) bounds[bounds.length - 1] = until;
    else bounds.push(from, until);
  }

  /** From commit `first` to the one that is the newest now. Bytes are good until the next commit is asked for. */
  *commitsFrom(first: number): Generator<StoredCommit> {
    const last = this.newest?.number ?? 0;
    if (first > last) return;
    const stretches = this.stretchesFrom(this.marks[Math.floor((first - 1) / COMMITS_A_MARK)]!);
    for (const commit of scanStretches(this.path, stretches, (name) => name === this.node)) {
      if (commit.number >= first) yield commit;
      if (commit.number === last) return;
    }
  }

  override end(): StoredLink | undefined {
    return this.newest;
  }

  override link(number: number): StoredLink | undefined {
    if (this.newest === undefined || number < 1 || number > this.newest.number) return undefined;
    if (number === this.newest.number) return this.newest;
    const mark = Math.floor((number - 1) / COMMITS_A_MARK);
    const first = mark * COMMITS_A_MARK + 1;
    let links = this.page?.mark === mark ? this.page.links : [];
    // A page that was read before its last commits were written is read again.
    if (number - first >= links.length) {
      links = this.readFrom(first);
      this.page = { mark, links };
    }
    return links[number - first];
  }

  private readFrom(first: number): readonly StoredLink[] {
    const links: StoredLink[] = [];
    for (const { number, from, chain } of this.commitsFrom(first)) {
      if (links.push({ number, from, chain }) === COMMITS_A_MARK) break;
    }
    return links;
  }

  private *stretchesFrom(offset: number): Generator<Stretch> {
    const { bounds } = this;
    if (bounds.length === 0) yield [offset, Infinity];
    for (let at = 0; at < bounds.length; at += 2) {
      if (bounds[at + 1]! > offset) yield [Math.max(bounds[at]!, offset), bounds[at + 1]!];
    }
  }
}
