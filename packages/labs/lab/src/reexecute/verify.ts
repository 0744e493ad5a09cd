// Re-executes a recorded run and compares it with what was recorded, window by window and then record by record. Of
// the recorded one no more is in memory than the window that is simulated.

import { NodeMaker } from '@netreel/host';
import { type CutOffs, labGuests } from '@netreel/guests';
import { type FieldDifference, FrameBlock, describeRecord, genesisHash, historyCodec, historyHash,
  withDigests } from '@netreel/protocol';
import { type DifferingProgram, type Journal, ProgramComparison, type RecordedCommit, type RecordedWindow, bringFiles,
  cutAt, mayStayUnstored, recordedWindows } from '@netreel/runtime';
import { type Commit, type HistoryRecord, type LabSpec, SECOND, type SimTime, isOmission,
  isOmitted } from '@netreel/sim';
import { LiveOperator, type Order, World } from '@netreel/world';
import { machineFor } from '../machine.js';
import { mustBeSameArchitecture } from './architecture.js';
import { bringImages } from '../past/images.js';
import { manifestOf } from '../past/manifest.js';
import { maskedDifferences, maskedFields } from '../past/masked-records.js';
import { mustHavePrograms, cutOffsFor } from './recorded-inputs.js';

/** The first record at which both executions differ. */
export interface Difference {
  readonly node: string;
  readonly at: SimTime;
  readonly sequence: number;
  /** As lines; empty where one life has nothing. */
  readonly recorded: string;
  readonly again: string;
  /** Where both have a record there; `first` is the recorded value. */
  readonly fields: readonly FieldDifference[];
  /** Of a container, if one did not do the same. */
  readonly program?: DifferingProgram;
}

export interface Verified {
  readonly commits: number;
  readonly records: number;
  /** Of what was recorded, as far as it was read. */
  readonly history: string;
  readonly difference: Difference | undefined;
  /** The end of the last window that was compared. */
  readonly until: SimTime;
  /** Of an unfinished run: the last commits of nodes that it does not hold. */
  readonly missing: readonly MissingTail[];
  /** The difference is that a node's history ends earlier than a crash explains. */
  readonly isTruncated: boolean;
}

export interface MissingTail {
  readonly node: string;
  readonly from: SimTime;
  readonly commits: number;
}

/** How far a verification is: `share` of all commits, from 0 to 1. */
export interface Progress {
  readonly share: number;
  readonly records: number;
}

/** Re-executes the inputs of a run and stops at the first window in which something differs. */
export async function verifyRun(journal: Journal, run: string,
  progress: (soFar: Progress) => void = () => undefined): Promise<Verified> {
  const manifest = await manifestOf(journal, run);
  mustHavePrograms(manifest);
  const lab = manifest.lab as unknown as LabSpec;
  mustBeSameArchitecture(manifest);
  machineFor(lab);
  await bringFiles(journal, manifest);
  const checkImages = bringImages(manifest, true);
  const finished = await journal.summary(run) !== undefined;
  const lasts = await Promise.all(lab.nodes.map(({ name }) => journal.last(run, name)));
  const ends = lasts.map(({ number }) => number);
  const upTo = cutAt(lasts);
  const all = ends.reduce((sum, end) => sum + end, 0);
  const truncated = new Set<string>();
  // A crash may cut the last window short. Before that one, only agents have commits that they have not stored.
  const verifier = new Verifier(lab, cutOffsFor(journal, run), (node, commit) => {
    const nth = commit.number - ends[node]!;
    if (finished || nth < 1) return false;
    if (next.done === true || (manifest.mode !== 'embedded' && mayStayUnstored(commit, nth))) return true;
    truncated.add(commit.node);
    return false;
  });
  const windows = recordedWindows(journal, run, lab, upTo, Infinity)[Symbol.asyncIterator]();
  let next: IteratorResult<RecordedWindow> = await windows.next();
  while (next.done !== true && verifier.differences.length === 0) {
    const window: RecordedWindow = next.value;
    next = await windows.next();
    verifier.live(window);
    progress({ share: verifier.commits / all, records: verifier.records });
  }
  if (finished && verifier.differences.length === 0) verifier.end();
  const { commits, records, differences } = verifier;
  const history = historyHash(verifier.chains);
  const { until } = verifier;
  const missing = [...verifier.missing.values()];
  // A run that is being recorded may have stored the rest of the last window since, with the input that began it.
  const grown = new Set<string>();
  for (const [node, { name }] of finished || differences.length === 0 ? [] : lab.nodes.entries()) {
    if ((await journal.last(run, name)).number > ends[node]!) grown.add(name);
  }
  const isOfTail = ({ node, at }: Difference): boolean =>
    (grown.size > 0 && at >= upTo) || (grown.has(node) && truncated.has(node));
  const [first] = differences.filter((difference) => !isOfTail(difference))
    .sort((a, b) => a.at - b.at || (a.node < b.node ? -1 : 1));
  const isTruncated = first !== undefined && truncated.has(first.node);
  let program = first && !isTruncated ? verifier.differingProgram() : undefined;
  while (first !== undefined && !isTruncated && program === undefined && next.done !== true
    && next.value[0]!.commit.from < first.at + LOOKED_AHEAD_NS) {
    program = verifier.differingProgram(next.value);
    next = await windows.next();
  }
  verifier.maker.close();
  checkImages(verifier.cutOffs.images);
  return { commits, records, history, until, missing, isTruncated,
    difference: first && program ? { ...first, program } : first };
}

/** Programs tell of themselves now and then: so long behind a difference one is looked for that explains it. */
const LOOKED_AHEAD_NS = 60 * SECOND;

class Verifier {
  commits = 0;
  records = 0;
  until: SimTime = 0;
  readonly missing = new Map<number, MissingTail>();
  readonly differences: Difference[] = [];
  readonly chains: Map<string, string>;
  private readonly world: World;
  private readonly operator = new LiveOperator();
  private readonly names: readonly string[];
  /** By node: what it recorded in the window that is simulated. */
  private readonly due = new Map<number, RecordedCommit>();
  /** By node, from its first omitted frame on. */
  private readonly blocks = new Map<number, FrameBlock>();
  /** The window that is simulated, as it comes out now. */
  private lived: { readonly node: number; readonly commit: Commit }[] = [];
  private window: RecordedWindow = [];
  private isExplaining = false;
  readonly maker: NodeMaker;
  private readonly programs = new ProgramComparison();

  constructor(lab: LabSpec, readonly cutOffs: CutOffs,
    private readonly isCutOff: (node: number, commit: Commit) => boolean) {
    this.maker = new NodeMaker(labGuests(cutOffs));
    this.names = lab.nodes.map(({ name }) => name);
    this.chains = new Map(this.names.map((name) => [name, genesisHash(name)]));
    // On the slow path: every verification also checks the flow cache.
    this.world = new World({ ...lab, flowCache: 'off' }, { become: (machine) => this.maker.become(machine),
      sink: (commit, node) => this.compare(commit, node) });
  }

  /** Goes on to the end of a recorded window. */
  live(window: RecordedWindow): void {
    const { until } = window[0]!.commit;
    this.until = until;
    this.window = window;
    this.lived = [];
    for (const recorded of window) {
      this.due.set(recorded.node, recorded);
      this.cutOffs.learn(recorded.commit);
      this.chains.set(this.names[recorded.node]!, recorded.stored.chain);
    }
    this.operator.repeat(inputsOf(window));
    while (this.world.until < until && this.differences.length === 0) {
      if (this.world.step(this.operator, until) !== undefined) break;
    }
    this.operator.takeHeard();
    if (this.differences.length > 0) return;
    for (const [node, { commit }] of this.due) this.differ(node, commit, undefined);
    this.due.clear();
  }

  /** A finished run has a digest for its last frames too. */
  end(): void {
    for (const [node, block] of this.blocks) if (block.frames > 0) this.differ(node, undefined, block.close());
  }

  /** To be asked when something differs, with each window behind that one: only what programs tell of themselves is
   * compared from there on. */
  differingProgram(next?: RecordedWindow): DifferingProgram | undefined {
    const { world, operator } = this;
    this.isExplaining = true;
    if (next !== undefined) {
      this.window = next;
      this.lived = [];
      // Windows are cut otherwise by now: this execution may be ahead.
      operator.repeat(inputsOf(next).map((order) => ({ ...order, at: Math.max(order.at, world.until) })));
    }
    const { until } = this.window[0]!.commit;
    while (world.until < until) if (world.step(operator, until) !== undefined) break;
    operator.takeHeard();
    for (const { node, commit } of this.window) this.programs.add('recorded', node, commit);
    for (const { node, commit } of this.lived) this.programs.add('again', node, commit);
    return this.programs.result();
  }

  private compare(whole: Commit, node: number): void {
    this.lived.push({ node, commit: whole });
    if (this.isExplaining) return;
    const due = this.due.get(node);
    // Windows with nothing but omitted frames may precede the recorded one.
    const recorded = due !== undefined && this.blocks.has(node) && whole.from < due.commit.from ? undefined : due;
    if (recorded !== undefined) this.due.delete(node);
    const again = this.asStored(whole, node, recorded?.commit);
    if (again !== undefined && recorded === undefined && this.isCutOff(node, again)) {
      const { from = again.from, commits = 0 } = this.missing.get(node) ?? {};
      this.missing.set(node, { node: again.node, from, commits: commits + 1 });
      return;
    }
    this.records += whole.records.length;
    if (again === undefined) return;
    this.commits++;
    if (recorded !== undefined && isSame(recorded, again)) return;
    this.differ(node, recorded?.commit, again);
  }

  /** The commit in the form of the recorded history. Undefined if it only adds frames to a block. */
  private asStored(commit: Commit, node: number, recorded: Commit | undefined): Commit | undefined {
    // Earlier formats have no sums.
    if (commit.isSummed && recorded !== undefined && !recorded.isSummed) return { ...commit, isSummed: undefined };
    if (!this.blocks.has(node) && recorded?.records.some(isOmission)) {
      this.blocks.set(node, new FrameBlock(commit.number - 1));
    }
    const block = this.blocks.get(node);
    if (block === undefined) return commit;
    return block.add(commit) && recorded === undefined ? undefined : block.close();
  }

  private differ(node: number, recorded: Commit | undefined, again: Commit | undefined): void {
    const [was, is] = [recorded, again].map((commit) => commit && withDigests(commit));
    const difference = firstDifference(this.names, node, was, is);
    // Payloads can differ although their digests are equal.
    const isHidden = difference.fields.length === 0 && difference.recorded === difference.again;
    this.differences.push(isHidden ? firstDifference(this.names, node, recorded, again) : difference);
  }
}

/** Payloads are compared byte for byte where they were kept, and by their digests otherwise. */
function isSame({ commit, stored }: RecordedCommit, again: Commit): boolean {
  const bytes = historyCodec.encodeCommit(again, !commit.records.some(isOmitted));
  // A commit of format 1 is equal once it is written in today's format.
  return Buffer.compare(bytes, stored.bytes) === 0 || Buffer.compare(bytes, historyCodec.encodeCommit(commit)) === 0;
}

function inputsOf(window: RecordedWindow): readonly Order[] {
  return window.flatMap(({ node, commit }) => commit.records
    .filter(({ kind }) => kind === 'input').map(({ at, body }) => ({ node, at, body })))
    .sort((a, b) => a.at - b.at || a.node - b.node);
}

function firstDifference(names: readonly string[], node: number, recorded: Commit | undefined,
  again: Commit | undefined): Difference {
  const line = (record: HistoryRecord | undefined): string =>
    (record === undefined ? '' : describeRecord(maskedFields(record), historyCodec, names));
  const length = Math.max(recorded?.records.length ?? 0, again?.records.length ?? 0);
  for (let index = 0; index < length; index++) {
    const was = recorded?.records[index];
    const is = again?.records[index];
    const fields = was && is ? maskedDifferences(was, is, names) : [];
    if (was && is && fields.length === 0) continue;
    return { node: names[node]!, at: (was ?? is)!.at, sequence: (was ?? is)!.sequence, recorded: line(was),
      again: line(is), fields };
  }
  // The same happened, but cut into other windows.
  const window = (commit: Commit | undefined): string =>
    (commit === undefined ? '' : `commit ${commit.number}, window from ${commit.from} until ${commit.until} ns`);
  return { node: names[node]!, at: (recorded ?? again)!.from, sequence: 0, recorded: window(recorded),
    again: window(again), fields: [] };
}
