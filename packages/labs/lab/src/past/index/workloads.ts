// The workloads of a history. `load` prints all its requests in one piece when it ends.

import { hostEvents, hostInputs } from '@netreel/host/records';
import { type AnyRecord, type SimTime, isRecordIn } from '@netreel/sim';
import { type Placed, type WorkloadSeries, requestLog, workloadSeries } from '@netreel/views';

export interface RecordedWorkload extends WorkloadSeries {
  readonly node: number;
  /** Empty if the host itself sent the requests. */
  readonly container: string;
  /** The first of the failed requests. `at` is when one was due. */
  readonly failed: readonly { readonly at: SimTime; readonly reason: string }[];
}

export interface WorkloadsState {
  readonly ended: RecordedWorkload[];
  /** The container of each unanswered call that runs `load`, by node and call. */
  readonly calls: Map<string, string>;
}

const FAILED_MAX = 200;

/** A visit runs `load` with `--once`, and is no workload. */
const LOAD = /^(?:docker exec (\S+) )?load (?!.* --once$).*--(?:json|clients)\b/;

export const isWorkloadInput = (body: AnyRecord): boolean =>
  'line' in body && isRecordIn(hostInputs, body) && LOAD.test(String(body.line));

export function noteWorkload({ ended, calls }: WorkloadsState, { node, record }: Placed): void {
  const { body } = record;
  if (!('call' in body) || !(isRecordIn(hostInputs, body) || isRecordIn(hostEvents, body))) return;
  const { type, call } = body;
  const key = `${node} ${call}`;
  const started = LOAD.exec('line' in body ? body.line : '');
  if (started) calls.set(key, started[1] ?? '');
  const container = calls.get(key);
  if (container === undefined) return;
  if (type === 'ApiAnswered' || type === 'HostCommandEnded') calls.delete(key);
  try {
    const output = type === 'HostCommandEnded' ? body.stdout : 'text' in body ? body.text : '';
    const series = workloadSeries('', output);
    if (series === undefined) return;
    const failed = series.figures.failures > 0 ? failedIn(output) : [];
    ended.push({ ...series, node, container, failed });
  } catch {
    // A typed line can pipe the output through any other program.
  }
}

function failedIn(output: string): RecordedWorkload['failed'] {
  const log = requestLog(output);
  if ('missing' in log) return [];
  return log.latencyNs
    .keys()
    .filter((place) => Number.isNaN(log.latencyNs[place]))
    .take(FAILED_MAX)
    .map((place) => ({ at: log.dueNs[place]!, reason: log.resultNames[log.results[place]!]! }))
    .toArray();
}
