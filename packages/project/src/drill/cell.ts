// Judges one run with a fault against the run without it.

import type { Observation, Verdict } from '@netreel/explore';
import { MILLISECOND, type SimTime } from '@netreel/sim';
import { movesOf, swarmNotes, swarmProblems } from '../cluster/outcome.js';
import { withCalls } from '../outside/outcome.js';
import { STEADY_NS, failureLines } from './control.js';
import { type Silence, silencesOf } from './conversations.js';
import { doubtsOf } from './doubts.js';
import { lostDataOf } from './lost-data.js';
import { notesOf } from './notes.js';
import { recoveryOf } from './recovery.js';
import { countRequests, nextRequestAt, totalOf } from './requests.js';
import { serviceOfRow } from './rows.js';
import { type Timing, requestsEndOf } from './script.js';
import { isRunning } from './services.js';
import { type Subject, type Variant, servicesOf } from './subject.js';
import type { Cell, CellState } from './table.js';

/** A cell that has no run to show. */
export function emptyCell(subject: Subject, variant: Variant, state: CellState, problems: readonly string[]): Cell {
  const { action, lastingNs } = variant;
  return { service: subject.target.name, fault: subject.fault, state, faultAt: faultMoment(subject, variant),
    lastingNs, problems, action, ...((subject.target.kind === 'replica' || variant.release) && { isRedundant: true }),
    requests: [], troubled: [], isStillFailing: false, failedChecks: [], doubts: [], notes: [], logs: [], losses: [] };
}

/** When a fault begins. A crash comes just before a request, or a quick restart could fall between two. */
export function faultMoment({ control }: Subject, { lastingNs, offsetNs = 0 }: Variant): SimTime {
  const { workloads, faultAt } = control.seen;
  if (lastingNs > 0) return faultAt + offsetNs;
  const load = workloads.find((each) => each.load !== undefined)?.load;
  const dueAt = load && nextRequestAt(load, faultAt + MILLISECOND);
  return dueAt === undefined ? faultAt : (Math.floor(dueAt / MILLISECOND) - 1) * MILLISECOND;
}

/** The cell of a run. A service's other cells decide later whether `unaffected` is really `unnoticed`. */
export function cellOf(subject: Subject, variant: Variant, timing: Timing, verdict: Verdict): Cell {
  const seen = verdict.observation;
  if (seen === undefined) return emptyCell(subject, variant, 'unfinished', failureLines(verdict));
  const { control, plan } = subject;
  const empty = emptyCell(subject, variant, 'unaffected', []);
  const requests = control.seen.workloads.flatMap(({ name, load: usual }) => {
    const own = seen.workloads.find((each) => each.name === name)?.load;
    if (own === undefined || usual === undefined) return [];
    return [countRequests(name, own, usual, empty.faultAt, variant.isIdle ? variant.lastingNs : 0)];
  });
  const overAt = Math.max(empty.faultAt + empty.lastingNs, ...stopMoments(subject, variant, seen));
  const limitAt = Math.max(overAt, empty.faultAt + (variant.reactionNs?.longest ?? 0)) + plan.withinNs;
  const deadline = Math.min(limitAt, requestsEndOf(seen, timing) - STEADY_NS);
  const { recoveryNs, ...end } = recoveryOf(control, seen, overAt, deadline, variant.goneHost);
  const silences = plan.full !== undefined && end.problems.length === 0 ? primarySilences(subject, seen, timing) : [];
  const dockerProblems = [...commandProblems(variant, seen), ...swarmProblems(subject, variant, seen)];
  const problems = [...end.problems, ...dockerProblems,
    ...silences.map(({ client, server }) => `${client} runs, but never talks to ${server} again`)];
  const failedChecks = verdict.failures.map(({ check, detail, kind, container }) =>
    ({ check, detail, ...(kind && { kind }), ...(container && { container }) }));
  const judged: Cell = { ...empty, ...end, ...(problems.length === 0 && { recoveryNs }), requests, problems,
    ...(silences.length > 0 && { silent: [...new Set(silences.map(({ client }) => client))] }),
    failedChecks, logs: seen.logs, losses: seen.losses };
  const unrated = withCalls(withLostData(judged, subject, seen), subject, seen);
  const cell = withMoves(unrated, subject, seen, dockerProblems.length > 0 && variant.release === undefined);
  const doubts = doubtsOf(subject, verdict, cell);
  const needsNoDns = doubts.length === 1 && doubts[0]!.kind === 'no-lookups';
  return { ...cell, doubts: [...doubts.map(({ text }) => text), ...cell.doubts], ...(needsNoDns && { needsNoDns }),
    notes: [...new Set([...notesOf(subject, seen, cell), ...swarmNotes(subject, variant, seen), ...cell.notes])] };
}

/** A service that is slow to stop may serve until then. */
function stopMoments({ target }: Subject, { graceNs, release }: Variant, { stops }: Observation): SimTime[] {
  if (graceNs === undefined && release === undefined) return [];
  return servicesOf(target).flatMap((name) =>
    stops.filter(({ service }) => service === name).at(release === undefined ? 0 : -1)?.endedAt ?? []);
}

/** Rates a cell. Where the user's nodes may share a volume, the lab cannot tell how a task fares that has moved. */
function withMoves(cell: Cell, subject: Subject, seen: Observation, hasOtherCause: boolean): Cell {
  const moves = movesOf(subject, seen);
  const lost = moves.filter(({ isLocal }) => isLocal);
  const failedChecks = [...cell.failedChecks, ...lost.map(({ service, from, folder }) =>
    ({ check: 'data is kept', detail: `${service} has left ${folder} on ${from}` }))];
  const state = stateOf({ ...cell, failedChecks });
  if (lost.length > 0) return { ...cell, failedChecks, state, lostFolder: lost[0]!.folder };
  const doubts = moves.map(({ service, folder }) =>
    `${service} moved to a node with an empty ${folder}; it loses its data unless your nodes share that storage`);
  const mayLackData = moves.length > 0 && (cell.isStillFailing || state === 'check-failed')
    && !hasOtherCause && !cell.troubled.some(({ staysDown }) => staysDown);
  return { ...cell, doubts, state: mayLackData ? 'skipped' : state };
}

function stateOf({ problems, failedChecks, requests }: Cell): CellState {
  if (problems.length > 0) return 'not-recovered';
  if (failedChecks.length > 0) return 'check-failed';
  const { errors, hangs } = totalOf(requests);
  return errors + hangs > 0 ? 'recovered' : 'unaffected';
}

/** A worker that no longer reads its queue also stops writing to its database; the first is the cause. */
export function primarySilences({ control, target }: Subject, seen: Observation, timing: Timing): Silence[] {
  const all = silencesOf(control, seen, timing)
    .filter(({ client, server }) => control.wanted.has(client) && control.wanted.has(server));
  const direct = all.filter(({ server }) => servicesOf(target).includes(server));
  return direct.length > 0 ? direct : all;
}

function commandProblems({ steps }: Variant, { commands }: Observation): string[] {
  const expected = steps.filter(({ afterNs, step }) => afterNs === 0 && step['fault'] === undefined).length;
  if (expected === 0) return [];
  if (commands.length < expected) return ['the command that causes the fault has not ended'];
  return commands.filter(({ exit }) => exit !== 0)
    .map(({ stderr }) => `the command that causes the fault failed: ${stderr.trim().split('\n').at(-1)}`);
}

function withLostData(cell: Cell, subject: Subject, seen: Observation): Cell {
  const lost = lostDataOf(subject, seen);
  if (lost === undefined) return cell;
  const detail = `${cell.service} saves files in ${lost.folder}, which is in no volume and was removed`;
  if (!lost.isCertain) return { ...cell, notes: [detail] };
  return { ...cell, lostFolder: lost.folder, failedChecks: [...cell.failedChecks, { check: 'data is kept', detail }] };
}

/** Whether a longer run could not end better: a service has exited, and no container could start it. */
export function cannotRecover({ troubled }: Cell, { graceNs }: Variant, { containers, commands }: Observation):
  boolean {
  if (graceNs !== undefined && commands.length === 0) return false;
  return troubled.some((each) => each.staysDown) && !containers.some((each) => each.reachesEngine && isRunning(each));
}

/** Marks the unaffected cells of a service as unnoticed, unless a fault on that service alone reached a caller. */
export function withDependence(cells: readonly Cell[], hosts: readonly string[]): Cell[] {
  const isFelt = ({ requests }: Cell): boolean => requests.some(({ errors, hangs, slow }) => errors + hangs + slow > 0);
  const felt = new Set(cells.filter((cell) => isFelt(cell) && cell.fault !== 'power-loss')
    .map(({ service }) => service).concat(hosts));
  const isUnneeded = ({ service, isRedundant }: Cell): boolean => {
    const whole = isRedundant ? serviceOfRow(service) : service;
    return !felt.has(whole) && cells.some((each) => each.service === whole && !each.isRedundant);
  };
  return cells.map((cell) =>
    (cell.state === 'unaffected' && !isFelt(cell) && isUnneeded(cell) ? { ...cell, state: 'unnoticed' } : cell));
}
