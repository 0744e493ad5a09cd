// Judges one run with a fault against the run without it.

import { MILLISECOND, writeDuration } from '@netreel/sim';
import type { Verdict } from '../verdict.js';
import { byService, isRunning, serviceTrouble, staysDown } from './containers.js';
import { type Control, STEADY_NS } from './control.js';
import { DRILL_FAULTS, type DrillFaultName, type Target, hostsOf } from './faults.js';
import { countRequests, endOf, lastFailure, totalOf } from './requests.js';
import { type Cell, type DrillSettings, roughly } from './table.js';
import type { Observation } from './watch.js';

/** What a cell is about. */
export interface Subject {
  readonly target: Target;
  readonly fault: DrillFaultName;
  readonly settings: DrillSettings;
}

/** Requests a few times a second cannot tell the moment of a recovery more exactly. */
const RECOVERY_GRAIN_NS = 100 * MILLISECOND;

/** A cell that has no run to show. */
export function emptyCell({ target, fault, settings }: Subject, { seen: { faultAt } }: Control,
  state: Cell['state'], problems: readonly string[]): Cell {
  const row = DRILL_FAULTS[fault];
  const lastingNs = row.isInstant === true ? 0 : settings.lastingNs;
  return { service: target.name, fault, state, faultAt, lastingNs, problems,
    action: `${row.words(target, settings)}${lastingNs === 0 ? '' : ` for ${writeDuration(lastingNs)}`}`,
    requests: [], troubled: [], isStillFailing: false, failedChecks: [], doubts: [], notes: [], logs: [], losses: [] };
}

/** The cell of a run. A service's other cells decide later whether `unaffected` is really `unnoticed`. */
export function cellOf(subject: Subject, control: Control, verdict: Verdict): Cell {
  const failedChecks = verdict.failures.map(({ check, detail }) => ({ check, detail }));
  const seen = verdict.observation;
  if (seen === undefined) {
    return emptyCell(subject, control, 'unfinished', failedChecks.map(({ check, detail }) => `${check}: ${detail}`));
  }
  const empty = emptyCell(subject, control, 'unaffected', []);
  const usual = control.seen.workloads.flatMap(({ name, load }) => (load === undefined ? [] : [{ name, load }]));
  const requests = usual.flatMap(({ name, load }) => {
    const own = seen.workloads.find((each) => each.name === name)?.load;
    return own === undefined ? [] : [countRequests(name, own, load, seen.faultAt)];
  });
  const { problems, recoveryNs, ...end } = recoveryOf(control, seen, empty, subject.settings);
  const { errors, hangs } = totalOf(requests);
  const state = problems.length > 0 ? 'not-recovered' : failedChecks.length > 0 ? 'check-failed'
    : errors + hangs > 0 ? 'recovered' : 'unaffected';
  const cell: Cell = { ...empty, state, ...(problems.length > 0 ? {} : { recoveryNs }), requests, problems,
    ...end, failedChecks, logs: seen.logs, losses: seen.losses };
  return { ...cell, doubts: doubtsOf(subject, control, verdict, cell), notes: notesOf(subject, control, seen, cell) };
}

/** Whether a longer run could not end better: a service has exited, and nothing is there to start it. */
export function isHopeless({ wanted }: Control, { containers }: Observation): boolean {
  return containers.some((each) => staysDown(each) && wanted.has(each.service))
    && !containers.some((each) => each.reachesEngine && isRunning(each));
}

function recoveryOf(control: Control, seen: Observation, { faultAt, lastingNs }: Cell, { withinNs }: DrillSettings):
  Pick<Cell, 'problems' | 'troubled' | 'isStillFailing'> & { readonly recoveryNs: number } {
  const overAt = faultAt + lastingNs;
  const { timing } = control;
  const deadline = Math.min(overAt + withinNs, faultAt + timing.lastingNs + timing.afterNs - STEADY_NS);
  const services = byService(seen.containers);
  const problems: string[] = [];
  const troubled = [...control.wanted].flatMap(([service, count]) => {
    const containers = services.get(service) ?? [];
    const trouble = serviceTrouble(service, containers, count, { runningSince: deadline, checkedSince: overAt });
    if (trouble === undefined) return [];
    problems.push(trouble);
    return [{ service, staysDown: containers.length === 0 || containers.some(staysDown) }];
  });
  let backAt = seen.containers.filter((each) => isRunning(each) && control.wanted.has(each.service))
    .reduce((last, { startedAt }) => Math.max(last, startedAt), overAt);
  for (const { name } of control.seen.workloads.filter(({ load }) => load !== undefined)) {
    const load = seen.workloads.find((each) => each.name === name)?.load;
    const failure = load && lastFailure(load);
    if (load === undefined) problems.push(`the workload ${name} ended without a result`);
    else if (failure !== undefined && failure.overAt > Math.min(deadline, endOf(load) - load.intervalNs)) {
      problems.push(`requests of ${name} still fail ${roughly(Math.max(0, failure.overAt - overAt))} after the fault: ${
        failure.reason}`);
    }
    backAt = Math.max(backAt, failure?.overAt ?? 0);
  }
  return { problems, troubled, isStillFailing: problems.length > troubled.length,
    recoveryNs: Math.round((backAt - overAt) / RECOVERY_GRAIN_NS) * RECOVERY_GRAIN_NS };
}

function doubtsOf({ target, fault }: Subject, control: Control, { caveats = [] }: Verdict, cell: Cell): string[] {
  const { name, containers } = target;
  const subjects = containers.map((each) => `container ${each.name} on ${each.host}`);
  const doubts = caveats.filter((each) => each.kind === 'stand-in' && each.subjects.some((one) => subjects.includes(one)))
    .map(({ detail }) => `${name} is not the real program: ${detail}`);
  if (cell.requests.length === 0) doubts.push('no workload gave a result for each request, so callers were not seen');
  const { errors, hangs, slow } = totalOf(cell.requests);
  if (errors + hangs + slow > 0) return doubts;
  // Up to the fault both runs are the same, so the run without it shows what the fault had to act on.
  const activity = control.seen.activity.filter(({ host, container }) =>
    containers.some((each) => each.host === host && each.name === container));
  if (containers.some(({ hasOwnNetwork }) => hasOwnNetwork) && activity.every(({ packets }) => packets === 0)) {
    doubts.push(`no request depends on ${name}: it has no traffic at all`);
  } else if (DRILL_FAULTS[fault].hits === 'lookups' && activity.every(({ lookups }) => lookups === 0)) {
    doubts.push(`the fault hit nothing: ${name} asks Docker's DNS server for no name in that time`);
  } else if (fault === 'partition' && !cell.losses.some(({ reason }) => reason.startsWith('fault'))) {
    doubts.push('the fault hit nothing: it dropped no packet');
  }
  return doubts;
}

function notesOf({ target, fault }: Subject, control: Control, seen: Observation, cell: Cell): string[] {
  const own = new Set(target.containers.map(({ service }) => service));
  const others = (containers: Observation['containers']): string[] => [...byService(containers).keys()]
    .filter((service) => control.wanted.has(service) && !own.has(service));
  const hosts = DRILL_FAULTS[fault].hits === 'hosts' ? hostsOf(target) : [];
  const alsoHit = others(control.seen.containers.filter((each) => isRunning(each) && hosts.includes(each.host)));
  const restarted = others(seen.containers.filter(({ startedAt }) => startedAt > seen.faultAt))
    .filter((service) => !alsoHit.includes(service));
  return [
    ...(alsoHit.length === 0 ? [] : [`the power loss of ${hosts.join(', ')} also hit ${alsoHit.join(', ')}`]),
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
