// Names the service that keeps the processor busy while virtual time hardly moves, with its latest log line.

import { stripVTControlCharacters } from 'node:util';
import type { ContainerRow } from '@netreel/engine';
import type { CallObserver, CpuSample } from '@netreel/guests';
import { type NodeMaker, serviceNamesOf } from '@netreel/host';
import { stormLimitBeside } from '@netreel/scenario';
import { ReportRedaction } from '@netreel/share';
import { MILLISECOND, SECOND, type SimTime } from '@netreel/sim';
import type { LabFold } from '@netreel/views';
import type { Scenario } from '@netreel/world';

/** Called while real programs compute. `name` is their container's. */
export type CpuListener = (name: string, sample: CpuSample) => void;

export interface BusyProgram {
  readonly line: string;
}

/** A program is busy once it has used this much more CPU time than `SLOWDOWN` times the virtual time. */
const EXCESS_MS = 1000;
const SLOWDOWN = 5;
/** The CPU time of busy programs between two lines. */
const LINE_INTERVAL_MS = 250;
/** A container that is younger than this counts as starting. */
const START_NS = 10 * SECOND;
const LOG = { pieces: 50, characters: 100 } as const;

let listener: ((program: BusyProgram) => void) | undefined;

/** Sets the one receiver for all labs of this thread. The workers of a search pass their reports to their parent. */
export function setBusyProgramListener(receive: typeof listener): void {
  listener = receive;
}

export function reportBusyProgram(program: BusyProgram): void {
  listener?.(program);
}

/** Reports the busy programs of one lab, and passes every sample to `computed`.
 * Log lines are shown only with a `scenario`, which names the secrets in them. */
export function cpuObserver(lab: () => LabFold, scenario: Scenario | undefined, computed?: CpuListener): CallObserver {
  const busy = new BusyPrograms();
  let redaction: ReportRedaction | undefined;
  return {
    wants: () => false,
    called: () => undefined,
    computed(sample) {
      const rows = lab()
        .hosts()
        .map(({ tables }) => tables.engine.containers.get(sample.container));
      const row = rows.find((each) => each !== undefined);
      if (row !== undefined && listener !== undefined && busy.add(row.name, sample)) {
        redaction ??= scenario && new ReportRedaction(scenario);
        reportBusyProgram({ line: lineOf(row, sample, redaction) });
      }
      computed?.(row?.name ?? '', sample);
    },
  };
}

/** Reports the containers of a lab that reconnect without a pause, which makes a run crawl. */
export function reportLoops(maker: NodeMaker, scenario: Scenario): void {
  const { stormLimit: limit } = stormLimitBeside([...scenario.steps, ...(scenario.meanwhile ?? [])]);
  if (limit === undefined || listener === undefined) return;
  let redaction: ReportRedaction | undefined;
  maker.onStorm = {
    limit,
    isWatching: () => true,
    seen({ container, connections, port, lookups, name }) {
      const attempts = lookups > connections ? `lookups of ${name}` : `connections to port ${port}`;
      redaction ??= new ReportRedaction(scenario);
      reportBusyProgram({
        line: redaction.mask(`${container} is looping: it repeats failing ${attempts} without a pause`),
      });
    },
  };
}

function lineOf(row: ContainerRow, { at, program, isOfExec }: CpuSample, redaction?: ReportRedaction): string {
  const { name, spec, startedAt = 0, output } = row;
  const state = !isOfExec && at - startedAt < START_NS ? 'starting' : 'busy';
  const pieces = output.slice(-LOG.pieces).flatMap((each) => (each.at >= startedAt ? each.text : []));
  const log = stripVTControlCharacters(redaction?.maskPieces(pieces).join('') ?? '');
  const latest = log
    .trimEnd()
    .split(/[\r\n]/)
    .at(-1)!
    .replace(/\s+/g, ' ')
    .trim()
    .slice(0, LOG.characters);
  return `${serviceNamesOf(spec.labels)[0] ?? name} is ${state} (${program})${latest && `: ${latest}`}`;
}

export class BusyPrograms {
  private readonly uses = new Map<string, { readonly since: SimTime; cpuMs: number }>();
  private sinceLineMs = Infinity;

  /** Whether the sample's program is busy and a line is due. */
  add(container: string, { at, program, cpuMs }: CpuSample): boolean {
    const name = `${container}'s program ${program}`;
    const use = this.uses.get(name) ?? { since: at, cpuMs: 0 };
    use.cpuMs += cpuMs;
    const virtualMs = (at - use.since) / MILLISECOND;
    const excessMs = use.cpuMs - SLOWDOWN * virtualMs;
    this.uses.set(name, excessMs < 0 ? { since: at, cpuMs } : use);
    if (excessMs < EXCESS_MS) return false;
    this.sinceLineMs += cpuMs;
    if (this.sinceLineMs < LINE_INTERVAL_MS) return false;
    this.sinceLineMs = 0;
    return true;
  }
}
