// The answer to a range query of Prometheus, as its HTTP API or `promtool query range -o json` gives it.

import type { NetworkHistory } from '@netreel/host';
import { z } from 'zod';
import { TableError } from '../../links/table.js';
import { type Metric, metricsHistory } from './metrics.js';

const ADVICE =
  'query with curl PROMETHEUS/api/v1/query_range -d start=2026-03-03T14:00:00Z -d end=2026-03-03T15:00:00Z -d step=15s '
  + `--data-urlencode 'query={__name__=~"probe_success|probe_(icmp|http)_duration_seconds"}'`;

/** The samples are checked by hand, because a copy of millions is slow. */
const resultShape = z.array(
  z.object({ metric: z.record(z.string(), z.string()), values: z.custom<unknown[]>(Array.isArray) }),
);
const answerShape = z
  .object({ error: z.string(), data: z.object({ resultType: z.string(), result: z.unknown() }) })
  .partial();

export const isPrometheus = (head: string): boolean =>
  /^\s*[[{]/.test(head) && /"(?:resultType|errorType)"\s*:|"metric"\s*:\s*\{/.test(head);

/** Throws a TableError. */
export function readPrometheus(text: string): NetworkHistory {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch (error) {
    throw new TableError(`expected the JSON of one query of Prometheus: ${(error as Error).message}; ${ADVICE}`);
  }
  const { error, data } = answerShape.safeParse(json).data ?? {};
  if (error !== undefined) throw new TableError(`Prometheus has refused the query: ${error}; ${ADVICE}`);
  const result = resultShape.safeParse(data?.result ?? json).data;
  if (result === undefined) throw new TableError(`this answer of Prometheus has no values over time; ${ADVICE}`);
  const metrics = result.map(({ metric: { __name__: name = '', ...labels }, values: samples }): Metric => {
    const [timesMs, values]: [number[], number[]] = [[], []];
    for (const sample of samples) {
      const [seconds, value] = Array.isArray(sample) ? (sample as unknown[]) : [];
      const ms = Math.round(Number(seconds) * 1000);
      if (!(ms > (timesMs.at(-1) ?? -Infinity)))
        throw new TableError(`expected a later time and a value, not ${JSON.stringify(sample)}; ${ADVICE}`);
      if (!Number.isFinite(Number(value ?? NaN))) continue;
      timesMs.push(ms);
      values.push(Number(value));
    }
    return { name, labels, timesMs, values };
  });
  return metricsHistory({ format: 'Prometheus', isDated: true, advice: ADVICE }, metrics);
}
