// The workloads of a history. `load` prints all its requests in one piece when it ends.

import { hostEvents, hostInputs } from '@netreel/host/records';
import { type AnyRecord, isRecordIn } from '@netreel/sim';
import { type Placed, type WorkloadSeries, workloadSeries } from '@netreel/views';

export interface RecordedWorkload extends WorkloadSeries {
  readonly node: number;
  /** Empty if the host itself sent the requests. */
  readonly container: string;
}

export interface WorkloadsState {
  readonly ended: RecordedWorkload[];
  /** The container of each unanswered call that runs `load`, by node and call. */
  readonly calls: Map<string, string>;
}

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
    const series = workloadSeries('', type === 'HostCommandEnded' ? body.stdout : 'text' in body ? body.text : '');
    if (series) ended.push({ ...series, node, container });
  } catch {
    // A typed line can pipe the output through any other program.
  }
}
