// Judges one run with a fault against the run without it.

import type { Verdict, ContainerState, Observation } from '@netreel/explore';
import { MILLISECOND, type SimTime, writeDuration } from '@netreel/sim';
import { byService, isRunning, serviceTrouble, staysDown } from './services.js';
import { type Control, STEADY_NS, failureLines } from './control.js';
import { doubtsOf } from './doubts.js';
import { DRILL_FAULTS, type DrillFaultName, type Target, hostsOf } from './faults.js';
import { countRequests, endOf, lastFailure, nextRequestAt, totalOf } from './requests.js';
import type { Cell, DrillSettings } from './table.js';

/** What a cell is about. */
export interface Subject {
  readonly target: Target;
  readonly fault: DrillFaultName;
  readonly settings: DrillSettings;
}

/** Requests a few times a second cannot tell the moment of a recovery more exactly. */
const RECOVERY_GRAIN_NS = 100 * MILLISECOND;

/** A cell that has no run to show. */
export function emptyCell({ target, fault, settings }: Subject, control: Control,
  state: Cell['state'], problems: readonly string[]): Cell {
  const row = DRILL_FAULTS[fault];
  const lastingNs = row.isInstant === true ? 0 : settings.lastingNs;
  const faultAt = faultMoment(fault, control);
  return { service: target.name, fault, state, faultAt, lastingNs, problems,
    action: `${row.words(target, settings)}${lastingNs === 0 ? '' : ` for ${writeDuration(lastingNs)}`}`,
    requests: [], troubled: [], isStillFailing: false, failedChecks: [], doubts: [], notes: [], logs: [], losses: [] };
}

/** When a fault begins. A crash comes just before a request, or a quick restart could fall between two. */
export function faultMoment(fault: DrillFaultName, { seen: { workloads, faultAt } }: Control): SimTime {
  if (DRILL_FAULTS[fault].isInstant !== true) return faultAt;
  const load = workloads.find((each) => each.load !== undefined)?.load;
  const dueAt = load && nextRequestAt(load, faultAt + MILLISECOND);
  return dueAt === undefined ? faultAt : (Math.floor(dueAt / MILLISECOND) - 1) * MILLISECOND;
}

/** The cell of a run. A service's other cells decide later whether `unaffected` is really `unnoticed`. */
export function cellOf(subject: Subject, control: Control, verdict: Verdict): Cell {
  const failedChecks = verdict.failures.map(({ check, detail, kind, container }) =>
    ({ check, detail, ...(kind && { kind }), ...(container && { container }) }));
  const seen = verdict.observation;
  if (seen === undefined) return emptyCell(subject, control, 'unfinished', failureLines(verdict));
  const empty = emptyCell(subject, control, 'unaffected', []);
  const usual = control.seen.workloads.flatMap(({ name, load }) => (load === undefined ? [] : [{ name, load }]));
  const requests = usual.flatMap(({ name, load }) => {
    const own = seen.workloads.find((each) => each.name === name)?.load;
    return own === undefined ? [] : [countRequests(name, own, load, empty.faultAt)];
  });
  const { problems, recoveryNs, ...end } = recoveryOf(control, seen, empty, subject.settings);
  const { errors, hangs } = totalOf(requests);
  const state = problems.length > 0 ? 'not-recovered' : failedChecks.length > 0 ? 'check-failed'
    : errors + hangs > 0 ? 'recovered' : 'unaffected';
  const cell: Cell = { ...empty, state, ...(problems.length > 0 ? {} : { recoveryNs }), requests, problems,
    ...end, failedChecks, logs: seen.logs, losses: seen.losses };
  const doubts = doubtsOf(subject, control, verdict, cell);
  const needsNoDns = doubts.length === 1 && doubts[0]!.kind === 'no-lookups';
  return { ...cell, doubts: doubts.map(({ text }) => text), ...(needsNoDns && { needsNoDns }),
    notes: notesOf(subject, control, seen, cell) };
}

/** Whether a longer run could not end better: a service has exited, and no container could start it. */
export function cannotRecover({ troubled }: Cell, { containers }: Observation): boolean {
  return troubled.some((each) => each.staysDown) && !containers.some((each) => each.reachesEngine && isRunning(each));
}

function recoveryOf(control: Control, seen: Observation, { faultAt, lastingNs }: Cell, { withinNs }: DrillSettings):
  Pick<Cell, 'problems' | 'troubled' | 'isStillFailing'> & { readonly recoveryNs: number } {
  const overAt = faultAt + lastingNs;
  const { timing } = control;
  const deadline = Math.min(overAt + withinNs, seen.faultAt + timing.lastingNs + timing.afterNs - STEADY_NS);
  const usual = control.seen.containers;
  const hadExited = ({ host, name }: ContainerState): boolean =>
    usual.some((each) => each.host === host && each.name === name && !isRunning(each));
  const services = byService(seen.containers.filter((each) => !hadExited(each)));
  const troubles = [...control.wanted].flatMap(([service, count]) => {
    const containers = services.get(service) ?? [];
    const trouble = serviceTrouble(service, containers, count, { runningSince: deadline, checkedSince: overAt });
    if (trouble === undefined) return [];
    const isOfSwarm = usual.some((each) => each.service === service && each.owner === 'swarm');
    return [{ service, trouble, isDown: !isOfSwarm && (containers.length < count || containers.some(staysDown)) }];
  });
  // A service that stays down is the likely cause of the other troubles, and is named first.
  const problems = [...troubles].sort((a, b) => Number(b.isDown) - Number(a.isDown)).map(({ trouble }) => trouble);
  const troubled = troubles.map(({ service, isDown }) => ({ service, staysDown: isDown }));
  let backAt = seen.containers.filter((each) => isRunning(each) && control.wanted.has(each.service))
    .reduce((last, { startedAt }) => Math.max(last, startedAt), overAt);
  for (const { name } of control.seen.workloads.filter(({ load }) => load !== undefined)) {
    const load = seen.workloads.find((each) => each.name === name)?.load;
    const failure = load && lastFailure(load);
    if (load === undefined) problems.push(`the workload ${name} ended without a result`);
    else if (failure !== undefined && failure.overAt > Math.min(deadline, endOf(load) - load.intervalNs)) {
      problems.push(`requests of ${name} still fail at the end: ${failure.reason}`);
    }
    backAt = Math.max(backAt, failure?.overAt ?? 0);
  }
  return { problems, troubled, isStillFailing: problems.length > troubled.length,
    recoveryNs: Math.round((backAt - overAt) / RECOVERY_GRAIN_NS) * RECOVERY_GRAIN_NS };
}

function notesOf({ target, fault }: Subject, control: Control, seen: Observation, cell: Cell): string[] {
  const own = new Set(target.containers.map(({ service }) => service));
  const others = (containers: readonly ContainerState[]): string[] => [...byService(containers).keys()]
    .filter((service) => control.wanted.has(service) && !own.has(service));
  const hosts = DRILL_FAULTS[fault].hits === 'hosts' ? hostsOf(target) : [];
  const alsoHit = others(control.seen.containers.filter((each) => isRunning(each) && hosts.includes(each.host)));
  const restarted = others(seen.containers.filter(({ startedAt }) => startedAt > seen.faultAt))
    .filter((service) => !alsoHit.includes(service));
  const moved = seen.containers.filter((each) => isRunning(each) && control.seen.containers.some((usual) =>
    usual.host === each.host && usual.name === each.name && usual.addresses.join() !== each.addresses.join()));
  return [
    ...(cell.isStillFailing ? moved : []).map(({ name }) => `${name} came back with another address`),
    ...(alsoHit.length === 0 ? []
      : [`the power loss of ${hosts.join(', ')} hit ${[...own, ...alsoHit].sort().join(', ')} together`]),
    ...restarted.map((service) => `${service} ended too, and was started again`),
    ...cell.requests.filter(({ timeline }) => /^s+$/.test(timeline.slice(-4)))
      .map(({ workload }) => `requests of ${workload} are still slow at the end`),
  ];
}

/** Marks the unaffected cells of a service as unnoticed, unless a fault on that service alone reached a caller. */
export function withDependence(cells: readonly Cell[]): Cell[] {
  const isFelt = ({ requests }: Cell): boolean => requests.some(({ errors, hangs, slow }) => errors + hangs + slow > 0);
  const felt = new Set(cells.filter((cell) => isFelt(cell) && DRILL_FAULTS[cell.fault].hits !== 'hosts')
    .map(({ service }) => service));
  return cells.map((cell) =>
    (cell.state === 'unaffected' && !isFelt(cell) && !felt.has(cell.service) ? { ...cell, state: 'unnoticed' } : cell));
}
