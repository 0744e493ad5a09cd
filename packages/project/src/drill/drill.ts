// A drill: each service and host under each fault. A cell is a function of the scenario and its seed, whatever runs it.

import { EXIT, UserError } from '@netreel/errors';
import type { WorkerPool } from '@netreel/explore';
import { DRILL_FAULT_NAMES } from '@netreel/scenario';
import { mergeCaveats } from '@netreel/views';
import { clusterNodesOf } from '../cluster/targets.js';
import { type Cause, keyOf } from '../findings/finding.js';
import { serviceImagesOf } from '../images/fidelity.js';
import { OUTSIDE_FAULTS } from '../outside/faults.js';
import { emptyCell } from './cell.js';
import type { Control } from './control.js';
import { BASIC_FAULTS } from './faults.js';
import { faultOf, rowsOf } from './rows.js';
import { DrillRuns, Interrupted, type RunOptions } from './runs.js';
import type { DrillScript } from './script.js';
import { type DrillFaultName, type DrillPlan, type Subject, isOfService, servicesOf } from './subject.js';
import type { Cell, DrillTable } from './table.js';
import { obstacleTo, targetsOf } from './targets.js';
import { type JudgedVariant, judgeVariants } from './variants.js';

export interface DrillOptions extends RunOptions, DrillPlan {
  readonly faults?: readonly DrillFaultName[] | undefined;
  /** Only these cells are run. */
  readonly only?: readonly Pick<Cell, 'service' | 'fault'>[];
}

export interface DrillHost {
  readonly pool: WorkerPool;
  /** Ends the drill at once, with the cells that are done. */
  readonly signal?: AbortSignal | undefined;
  /** Called when the number of cells is known, and after each cell. */
  advanced?(done: number, all: number): void;
  /** Called for each cause when it first shows. */
  found?(cause: Cause): void;
}

export interface DrillResult extends
  Pick<DrillTable, 'services' | 'faults' | 'rows' | 'nodes' | 'images' | 'notes' | 'caveats'> {
  /** The variants of each cell that is done. */
  readonly judged: readonly (readonly JudgedVariant[])[];
}

/** Throws a `UserError` unless the system has proved healthy without a fault. */
export async function runDrill(script: DrillScript, options: DrillOptions, host: DrillHost): Promise<DrillResult> {
  const runs = new DrillRuns(script, options, host.pool, host.signal);
  // The rows are not known yet, so the cells of one row are counted.
  const cells = (options.only ?? options.faults ?? DRILL_FAULT_NAMES).length;
  const control = await runs.findControl(cells).catch((error: unknown) => {
    throw error instanceof Interrupted ? new UserError(EXIT.interrupted, 'interrupted before the first cell') : error;
  });
  const { targets, notes } = targetsOf(control, options, script.clients);
  const basic = DRILL_FAULT_NAMES.filter((fault) => BASIC_FAULTS.includes(fault) || fault in OUTSIDE_FAULTS);
  const wanted = options.faults ?? (options.full === undefined ? basic : options.full.faults);
  const faults = DRILL_FAULT_NAMES.filter((fault) => wanted?.includes(fault) !== false);
  const rows = rowsOf(control, targets, faults, options);
  if (rows.length === 0) {
    const hint = options.full === undefined ? ', which has no key drill' : '';
    throw new UserError(EXIT.wrong, `${faults.join(', ')} has nothing to act on in this scenario${hint}`);
  }
  const subjects = rows.flatMap(({ target, ...row }) => row.faults
    .filter((fault) => options.only?.some((each) => each.service === target.name && each.fault === fault) !== false)
    .map((fault): Subject => ({ target, fault, plan: options, control })));
  const judged = await judgeAll(runs, subjects, script, host);
  const caveats = caveatsOf(control, judged.flat());
  const drilled = control.seen.containers.filter(({ name }) => !script.clients.includes(name));
  const services = new Set([...rows.map(({ target }) => target).filter(isOfService), ...targets]);
  return { services: [...services].map(({ name }) => name), images: serviceImagesOf(drilled, caveats), caveats,
    faults: faults.filter((fault) => rows.some((row) => row.faults.includes(fault))),
    nodes: clusterNodesOf(control, options),
    notes: [...notes, ...startTimeNotes(control, options)],
    rows: rows.map((row) => ({ name: row.target.name, kind: row.target.kind, faults: row.faults })), judged };
}

/** Each new task of a swarm would repeat the caveats of its predecessor under another name. */
function caveatsOf({ verdict: { caveats: usual = [] }, seen }: Control, variants: readonly JudgedVariant[]):
  DrillTable['caveats'] {
  const more = variants.flatMap(({ run }) => run?.verdict.caveats ?? [])
    .filter(({ detail }) => seen.swarm === undefined || !usual.some((each) => each.detail === detail));
  return mergeCaveats([...usual, ...more]);
}

function startTimeNotes({ seen, wanted }: Control, { startTimesNs }: DrillPlan): string[] {
  const timed = [...startTimesNs.keys()];
  const untimed = seen.containers.filter(({ owner, service, names }) =>
    owner !== 'none' && wanted.has(service) && timed.length > 0 && !names.some((name) => timed.includes(name)));
  return [
    ...timed.filter((name) => !seen.containers.some(({ names }) => names.includes(name)))
      .map((name) => `start-times has no effect for ${name}: nothing has this name`),
    ...servicesOf({ containers: untimed }).map((name) => `start-times lacks ${name}, which therefore starts at once`),
  ];
}

async function judgeAll(runs: DrillRuns, subjects: readonly Subject[], script: DrillScript, host: DrillHost):
  Promise<JudgedVariant[][]> {
  const told = new Set<string>();
  const tell = ({ causes }: JudgedVariant): void => {
    for (const cause of causes) {
      if (!told.has(keyOf(cause))) host.found?.(cause);
      told.add(keyOf(cause));
    }
  };
  const results = new Map<Subject, JudgedVariant[]>();
  host.advanced?.(0, subjects.length);
  await Promise.all(subjects.map(async (subject) => {
    try {
      results.set(subject, skipped(subject, script) ?? await judgeVariants(runs, subject, tell));
      host.advanced?.(results.size, subjects.length);
    } catch (error) {
      if (!(error instanceof Interrupted) && host.signal?.aborted !== true) throw error;
    }
  }));
  return subjects.filter((subject) => results.has(subject)).map((subject) => results.get(subject)!);
}

function skipped(subject: Subject, script: DrillScript): JudgedVariant[] | undefined {
  const row = faultOf(subject);
  const obstacle = obstacleTo(subject, script.isSteady);
  const reason = obstacle ?? row.needless?.(subject);
  if (reason === undefined) return undefined;
  const cell = emptyCell(subject, row.plain(subject), 'skipped', [reason]);
  return [{ name: '', cell: obstacle === undefined ? { ...cell, isNeedless: true } : cell,
    run: undefined, causes: [] }];
}
