// A run from one journal into another: export to a file, import from one.

import { setImmediate } from 'node:timers/promises';
import { isDiskFull } from '@netreel/errors';
import type { Json, SimTime } from '@netreel/sim';
import { copyBundles } from './bundles/bundles.js';
import { consistentCut } from './cut.js';
import type { CommitBytes, Journal, NodeWriter, RunManifest } from './journal.js';
import { JournalFault } from './journal.js';
import { CommitMerge } from './merge.js';
import { roundBytes } from './round.js';

/** A round of small commits is stored once it has so many for each of its nodes. */
const COMMITS_AN_APPEND = 500;

export interface NodeCommit extends CommitBytes {
  readonly node: string;
}

/** What differs in a copy. */
export interface CopyChanges {
  readonly manifest: Partial<RunManifest>;
  /** The commits of the copy, from those that are stored. */
  readonly history?: (commits: AsyncIterable<NodeCommit>) => AsyncIterable<NodeCommit>;
  /** The bytes of each of these in the copy. */
  readonly commit?: (bytes: Uint8Array) => Uint8Array | Promise<Uint8Array>;
  /** How much the copy can use of each node's payloads; all by default. */
  readonly payloadBytes?: number;
  /** Bundles that the changed manifest names and the source lacks, by digest. */
  readonly bundles?: ReadonlyMap<string, Uint8Array>;
  readonly summary?: (summary: Json) => Json;
}

/** Copies a whole run, links and all, in the order of time; `as` gives it another name. */
export async function copyRun(source: Journal, target: Journal, run: string, as = run, whole = true,
  changes?: CopyChanges): Promise<void> {
  const manifest = await copiedManifest(source, run, changes);
  await target.create({ ...manifest, run: as });
  try {
    for (const [digest, bytes] of changes?.bundles ?? []) await target.bundles.keep(digest, bytes);
    await copyBundles(source, target, manifest);
    await copyHistory(source, target, run, as, whole, changes);
  } catch (error) {
    throw await discardIfDiskFull(target, as, error);
  }
}

export async function copiedManifest(source: Journal, run: string, changes?: CopyChanges): Promise<RunManifest> {
  const manifest = await source.manifest(run);
  if (manifest === undefined) throw new JournalFault('missing', `there is no run ${run}`);
  // A copy is a recording: no conductor resumes it, and no agent fetches its images.
  const { live: _live, images: _images, continues: _continues, historyBytesMax: _limit, reportsFreeWork: _reports,
    ...changed } = { ...manifest, ...changes?.manifest };
  return changed;
}

/** The commits and the summary. Without `whole` it gets no summary: the copy is of a run that lost something. */
export async function copyHistory(source: Journal, target: Journal, run: string, as: string, whole: boolean,
  changes?: CopyChanges): Promise<void> {
  // Read first: a run that ends during the copy is copied without its end.
  const summary = await source.summary(run);
  await copyCommits(source, target, run, as, changes);
  if (summary !== undefined && whole) await target.finish(as, changes?.summary?.(summary) ?? summary);
}

/** Removes a run that a full disk has cut short, which frees its space and its name. Returns `error`. */
export async function discardIfDiskFull(journal: Partial<Pick<Journal, 'remove'>>, run: string,
  error: unknown): Promise<unknown> {
  if (isDiskFull(error)) await journal.remove?.(run).catch(() => undefined);
  return error;
}

/** Into a run that exists. Commits that it has already must be equal. */
export async function copyCommits(source: Journal, target: Journal, run: string, as = run,
  { history, commit: change, payloadBytes = Infinity }: Partial<CopyChanges> = {}): Promise<void> {
  const upTo = await consistentCut(source, run, await source.nodes(run));
  // A node may have stored its first commit in between.
  const nodes = await source.nodes(run);
  const writers = new Map<string, NodeWriter>();
  for (const node of nodes) writers.set(node, await target.writer(as, node));
  // One after the other would do as well; but whoever reads the copy as it lies wants to come past every moment once.
  const stored = commitsInOrder(source, run, nodes, { upTo, payloadBytes });
  for await (const round of roundsOf(history?.(stored) ?? stored, change)) {
    // Files are read and written synchronously, which would keep signal handlers waiting.
    await setImmediate();
    for (const node of nodes.filter((each) => round.has(each))) {
      const commits = round.get(node)!;
      const { kind } = await writers.get(node)!.append(commits);
      if (kind === 'appended' || kind === 'identical') continue;
      throw new JournalFault('damaged', `copying ${run}/${node} stopped before commit ${commits[0]!.number}: ${kind}`);
    }
  }
  for (const writer of writers.values()) await writer.close();
}

/** The commits of `nodes` in the order in which their windows begin. */
export async function* commitsInOrder(journal: Journal, run: string, nodes: readonly string[],
  options: { readonly upTo?: SimTime; readonly payloadBytes?: number } = {}): AsyncGenerator<NodeCommit> {
  await using merge = await CommitMerge.open(nodes.map((node) => journal.read(run, node, options)));
  for (; merge.next !== undefined; await merge.advance()) {
    const { number, from, bytes } = merge.next;
    yield { node: nodes[merge.place]!, number, from, bytes };
  }
}

async function* roundsOf(commits: AsyncIterable<NodeCommit>,
  change?: CopyChanges['commit']): AsyncGenerator<ReadonlyMap<string, CommitBytes[]>> {
  let round = new Map<string, CommitBytes[]>();
  let [count, sizeBytes] = [0, 0];
  for await (const { node, number, from, bytes: stored } of commits) {
    const bytes = change === undefined ? stored : await change(stored);
    if (!round.has(node)) round.set(node, []);
    round.get(node)!.push({ number, from, bytes });
    sizeBytes += bytes.length;
    if (sizeBytes < roundBytes(round.size) && ++count < COMMITS_AN_APPEND * round.size) continue;
    yield round;
    [round, count, sizeBytes] = [new Map(), 0, 0];
  }
  if (round.size > 0) yield round;
}
