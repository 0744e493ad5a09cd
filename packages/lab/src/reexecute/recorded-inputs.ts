// What it takes to re-execute a run: its inputs, and the links that its commits must come to. Read commit by commit,
// so that a long run needs memory for little more than what was typed.

import { CutOffs } from '@netreel/guests';
import { type Journal, type RunManifest, type StoredCommit, bringFiles, buildHash } from '@netreel/runtime';
import type { AnyRecord, Commit, LabSpec, SimTime } from '@netreel/sim';
import type { Order } from '@netreel/world';
import { EXIT, UserError } from '@netreel/errors';
import { netreelLine, runWords } from '../invocation.js';
import { ownCommit, verifyingLine } from '../commit.js';
import { manifestOf } from '../past/manifest.js';
import { checkedCommits, decodeStored } from '../past/stored-order.js';
import { CODE_VERSION } from '../version.js';

export interface ReplayPlan {
  readonly manifest: RunManifest;
  readonly lab: LabSpec;
  readonly inputs: readonly Order[];
  /** By node index, then by commit number less one. */
  readonly links: readonly (readonly string[])[];
  /** Where the last recorded window begins. */
  readonly lastFrom: SimTime;
  readonly records: number;
  /** Programs that a limit of the machine ended. */
  readonly cutOffs: CutOffs;
}

/** A plan that commits are still added to. */
export interface OpenPlan extends ReplayPlan {
  readonly inputs: Order[];
  readonly links: readonly string[][];
  lastFrom: SimTime;
  records: number;
}

/** Reads it; a fault when another version of the code recorded the run. `heard` is shown each commit. */
export async function readReplayPlan(journal: Journal, run: string,
  heard?: (commit: Commit) => void): Promise<ReplayPlan> {
  const plan = await emptyPlan(journal, run);
  for await (const [node, stored] of checkedCommits(journal, run, plan.lab)) {
    const commit = addCommit(plan, node, stored);
    heard?.(commit);
  }
  return plan;
}

/** The plan of a run before its first commit. */
export async function emptyPlan(journal: Journal, run: string): Promise<OpenPlan> {
  const manifest = await manifestOf(journal, run);
  mustBeSameCode(manifest);
  mustHavePrograms(manifest);
  await bringFiles(journal, manifest);
  const lab = manifest.lab as unknown as LabSpec;
  return { manifest, lab, inputs: [], links: lab.nodes.map(() => []), lastFrom: 0, records: 0, cutOffs: new CutOffs() };
}

/** Adds a node's next commit, and returns it decoded. */
export function addCommit(plan: OpenPlan, node: number, stored: StoredCommit): Commit {
  plan.links[node]!.push(stored.chain);
  if (stored.from > plan.lastFrom) plan.lastFrom = stored.from;
  const commit = decodeStored(plan.manifest.run, plan.lab.nodes[node]!.name, stored);
  plan.records += commit.records.length;
  plan.cutOffs.learn(commit);
  for (const record of commit.records) {
    if (record.kind === 'input') plan.inputs.push({ node, at: record.at, body: alone(record.body) });
  }
  return commit;
}

/** What a real program sent lies among the bytes of its commit: all of that would stay in memory with it. */
function alone(body: AnyRecord): AnyRecord {
  const { payload } = body as { readonly payload?: unknown };
  return payload instanceof Uint8Array ? { ...body, payload: Uint8Array.from(payload) } as AnyRecord : body;
}

/** Folding old histories works for ever; re-executing them takes the code that recorded them. */
export function mustBeSameCode({ run, codeVersion, build = '', nodeVersion, commit, withoutPayload }: RunManifest):
void {
  if (withoutPayload === true) {
    throw new UserError(EXIT.damaged, `run ${run} was exported without payloads: it can be read (at, replay, why, ` +
      'events), but not re-executed');
  }
  const [theirs, ours] = codeVersion !== CODE_VERSION ? [codeVersion, CODE_VERSION]
    : [`${codeVersion}, build ${build}`, `${CODE_VERSION}, build ${buildHash()}`];
  if (theirs === ours || (build === '' && codeVersion === CODE_VERSION)) return;
  const anyway = codeVersion !== CODE_VERSION ? ''
    : `, or \`${netreelLine('verify', ...runWords(run), '--anyway')}\` to see where this build differs`;
  throw new UserError(EXIT.damaged, `run ${run} was recorded by netreel ${theirs}, on Node ${nodeVersion}: this is ` +
    `${ours}, which reads it (at, replay, why, events, diff); to re-execute it use netreel ${theirs}${anyway}` +
      (commit === undefined ? '' : gettingIt(commit, run)));
}

/** A program that a test defines is nowhere but in that test's process. */
export function mustHavePrograms({ run, lab }: RunManifest): void {
  const { ownPrograms = [] } = lab as unknown as LabSpec;
  if (ownPrograms.length === 0) return;
  throw new UserError(EXIT.missing, `run ${run} has programs that only its test defines (${ownPrograms.join(', ')}): ` +
    'only that test, with the same seed, can re-execute it; at, map, replay, why, events and diff ' +
    'read it');
}

function gettingIt(commit: string, run: string): string {
  if (commit === ownCommit()) return `\nboth builds are of commit ${commit}, with different local changes`;
  const line = verifyingLine(commit, run);
  return `\nit was recorded by commit ${commit}${line === undefined ? '' : `; to use that build:\n  ${line}`}`;
}
