// Traces a connection at a moment of a run, from its tables alone, and finds since when the answer holds.

import { EXIT, UserError } from '@netreel/errors';
import {
  type Target,
  type TraceAnswer,
  containerWithAddress,
  firewallWarnings,
  residentsOf,
  revive,
  senderNamed,
  stoppedNames,
  traceConnection,
  traceRequest,
  withServerAddress,
} from '@netreel/reach';
import { type Evidence, NEVER, type SimTime, formatTime } from '@netreel/sim';
import { didYouMean } from '@netreel/text';
import type { LabFold } from '@netreel/views';
import { cloneBuiltAt } from '../past/clone-start.js';
import { RunIndex } from '../past/index/run-index.js';
import { manifestOf } from '../past/manifest.js';
import { observedAt, withObserved } from '../past/observed.js';
import { copierOf } from '../past/rewinder.js';
import type { Seeker } from '../past/seek.js';
import { type Since, findSince } from './since.js';

export interface Trace extends TraceAnswer {
  /** Null if the connection has always worked, a proxy or evidence decides, or a clone has found it so. */
  readonly since: Since | null;
}

/** NEVER stands for the moment of the last record. */
export async function traceAt(
  seeker: Seeker,
  moment: SimTime,
  from: string,
  asked: Target,
  given?: Evidence,
  onProbed?: (rules: readonly string[]) => void,
): Promise<Trace> {
  const evidence = given ?? (await storedEvidence(seeker));
  const { index, at, fold } = await tablesOf(seeker, moment);
  const target = withServerAddress(fold, { from, target: asked }, evidence);
  const sender = senderNamed(fold, from);
  if (sender?.kind === 'outside') mustNotBeContainer(fold, from);
  const copies = copierOf(fold);
  if (sender === undefined) {
    const tables = tablesAfterStart(copies, at, from);
    if (tables === undefined) throw noSenderError(fold, from, at);
    const answer = traceConnection({ from, target, at, tables, evidence });
    return { ...answer, caveats: [`${from} does not run; the copy has started it`, ...answer.caveats], since: null };
  }
  const { answer, isDirect } = traceRequest({ from: sender.name, target, at, tables: copies, evidence, onProbed });
  const present = { answer, target, fold, sender, residents: residentsOf(fold) };
  const builtAt = await cloneBuiltAt(seeker);
  const since = isDirect && at >= builtAt ? await findSince(seeker, index, present) : null;
  const warnings = [...answer.warnings, ...firewallWarnings(answer, { at, tables: copies }, fold)];
  const trace = { ...answer, warnings, since: since !== null && since.at >= builtAt ? since : null };
  return withObserved(trace, await observedAt(seeker, at), fold);
}

/** What a clone has kept of its server. A fork has changed the copy, so there only the connections' ends still hold. */
export async function storedEvidence({ lab, journal, run }: Seeker): Promise<Evidence | undefined> {
  const evidence = lab.clone?.evidence;
  if (evidence === undefined || !(await manifestOf(journal, run)).forks?.length) return evidence;
  return {
    connections: evidence.connections.map(
      ({ failure: _failure, isOpen: _isOpen, success: _success, signs: _signs, ...ends }) => ends,
    ),
    troubles: [],
    unchecked: [
      ...evidence.unchecked,
      "the server's own failures and successes are left out, as they are older than the change",
    ],
  };
}

/** The moment, and a function that gives copies of the tables at it. */
export async function copiedTables(seeker: Seeker, moment: SimTime): Promise<{ at: SimTime; tables: () => LabFold }> {
  const { at, fold } = await tablesOf(seeker, moment);
  return { at, tables: copierOf(fold) };
}

/** Copies of the tables after a start of that container; undefined if a copy cannot start it. */
export function tablesAfterStart(tables: () => LabFold, at: SimTime, name: string): (() => LabFold) | undefined {
  const fold = tables();
  return revive(fold, at, name) ? copierOf(fold) : undefined;
}

async function tablesOf(seeker: Seeker, moment: SimTime): Promise<{ index: RunIndex; at: SimTime; fold: LabFold }> {
  const index = await RunIndex.open(seeker);
  await index.advance();
  const at = moment < NEVER ? moment : index.state.end;
  const latest = at >= index.state.end ? index.latestTables : undefined;
  const fold = latest ?? (await seeker.tablesAt(at, [...seeker.lab.nodes.keys()])).fold;
  return { index, at, fold };
}

/** An address as the sender stands for a client outside, whose answers a container with that address would take. */
function mustNotBeContainer(fold: LabFold, from: string): void {
  const holder = containerWithAddress(fold, from);
  if (holder === undefined) return;
  throw new UserError(
    EXIT.missing,
    `${from} is the address of ${holder.name}; name that container. A client outside with this address gets no answer`,
  );
}

function noSenderError(fold: LabFold, name: string, at: SimTime): UserError {
  const residents = residentsOf(fold);
  const text = stoppedNames(fold, residents).includes(name)
    ? `${name} is not running at ${formatTime(at)}; --at chooses a moment at which it was`
    : `no container, service or host is called ${JSON.stringify(name)}${didYouMean(
        name,
        residents.map((each) => each.name),
      )}`;
  return new UserError(EXIT.missing, text);
}
