// A run from one journal into another: export to a file, import from one.

import { isDiskFull } from '@netreel/errors';
import type { Json } from '@netreel/sim';
import { copyBundles } from './bundles/bundles.js';
import { consistentCut } from './cut.js';
import type { CommitBytes, Journal, NodeWriter, RunManifest, StoredCommit } from './journal.js';
import { JournalFault } from './journal.js';

/** So many commits of one node wait before they are appended. */
const TOGETHER = 500;

/** What differs in a copy. */
export interface CopyChanges {
  readonly manifest: Partial<RunManifest>;
  /** The bytes of a commit, from those that are stored. */
  readonly commit: (bytes: Uint8Array) => Uint8Array;
  /** Bundles that the changed manifest names and the source lacks, by digest. */
  readonly bundles?: ReadonlyMap<string, Uint8Array>;
  readonly summary?: (summary: Json) => Json;
}

/**
 * Copies a whole run, links and all, in the order of time; `as` gives it another name. What is there already must be
 * equal. Without `whole` it gets no summary: the copy is of a run that lost something.
 */
export async function copyRun(source: Journal, target: Journal, run: string, as = run, whole = true,
  changes?: CopyChanges): Promise<void> {
  const manifest = await source.manifest(run);
  if (manifest === undefined) throw new JournalFault('missing', `there is no run ${run}`);
  // A copy is a recording: no conductor resumes it, and no agent fetches its images.
  const { live: _live, images: _images, continues: _continues, ...changed }
    = { ...manifest, ...changes?.manifest };
  await target.create({ ...changed, run: as });
  try {
    for (const [digest, bytes] of changes?.bundles ?? []) await target.bundles.keep(digest, bytes);
    await copyBundles(source, target, changed);
    // Read first: a run that ends during the copy is copied without its end.
    const summary = await source.summary(run);
    await copyCommits(source, target, run, as, changes?.commit);
    if (summary !== undefined && whole) await target.finish(as, changes?.summary?.(summary) ?? summary);
  } catch (error) {
    throw await discardIfDiskFull(target, as, error);
  }
}

/** Removes a run that a full disk has cut short, which frees its space and its name. Returns `error`. */
export async function discardIfDiskFull(journal: Partial<Pick<Journal, 'remove'>>, run: string,
  error: unknown): Promise<unknown> {
  if (isDiskFull(error)) await journal.remove?.(run).catch(() => undefined);
  return error;
}

/** Into a run that exists. Commits that it has already must be equal. */
export async function copyCommits(source: Journal, target: Journal, run: string, as = run,
  change?: CopyChanges['commit']): Promise<void> {
  const nodes: NodeCopy[] = [];
  const upTo = await consistentCut(source, run, await source.nodes(run));
  // A node may have stored its first commit in between.
  for (const node of await source.nodes(run)) {
    const copy = new NodeCopy(`${run}/${node}`, await target.writer(as, node),
      source.read(run, node, { upTo })[Symbol.asyncIterator](), change);
    await copy.read();
    nodes.push(copy);
  }
  // One after the other would do as well; but whoever reads the copy as it lies wants to come past every moment once.
  for (;;) {
    let next: NodeCopy | undefined;
    for (const node of nodes) {
      if (node.next !== undefined && (next?.next === undefined || node.next.from < next.next.from)) next = node;
    }
    if (next === undefined) break;
    await next.take();
    if (next.isFull) for (const node of nodes) await node.store();
  }
  for (const node of nodes) await node.close();
}

class NodeCopy {
  next: StoredCommit | undefined;
  private waiting: CommitBytes[] = [];

  constructor(private readonly name: string, private readonly writer: NodeWriter,
    private readonly commits: AsyncIterator<StoredCommit>, private readonly change?: CopyChanges['commit']) {}

  get isFull(): boolean {
    return this.waiting.length >= TOGETHER;
  }

  async read(): Promise<void> {
    const { value, done } = await this.commits.next() as IteratorResult<StoredCommit, undefined>;
    this.next = done === true ? undefined : value;
  }

  async take(): Promise<void> {
    const next = this.next!;
    this.waiting.push(this.change === undefined ? next
      : { number: next.number, from: next.from, bytes: this.change(next.bytes) });
    await this.read();
  }

  async store(): Promise<void> {
    if (this.waiting.length === 0) return;
    const result = await this.writer.append(this.waiting);
    if (result.kind !== 'appended' && result.kind !== 'identical') {
      throw new JournalFault('damaged',
        `copying ${this.name} stopped before commit ${this.waiting[0]!.number}: ${result.kind}`);
    }
    this.waiting = [];
  }

  async close(): Promise<void> {
    await this.store();
    await this.writer.close();
  }
}
