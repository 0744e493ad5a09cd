// Series of Prometheus over time: the JSON of its HTTP API and of promtool, and the text that promtool prints.

import type { NetworkHistory } from '@netreel/host';
import { z } from 'zod';
import type { Text } from '../table.js';
import { wholeOf } from '../input.js';
import type { Values } from '../values.js';
import { Account, EMPTY, USED, type Verdict, unread } from './account.js';
import type { Labels, Metric } from './metric-readings.js';
import { metricsHistory } from './metrics.js';

const ADVICE =
  'save raw samples with curl PROMETHEUS/api/v1/query '
  + `--data-urlencode 'query={__name__=~"up|probe_success|probe_(.+_)?duration_seconds"}[1h]'`;

const SELECTOR = /^([a-z_:][\w:]*)? ?(?:\{(.*)\})?$/i;
/** Of `promtool query`: a line for each series, and one for each of its samples. */
const [HEADING, SAMPLE] = [/^(\S.*) =>$/, /^(\S+) @\[([\d.]+)\]$/];
/** Of `promtool tsdb dump`, in milliseconds. */
const DUMPED = /^(\{.*\}) (\S+) (\d{13})$/;
const NO_VALUE = /^(?:NaN|[+-]Inf)$/;

/** The samples are checked by hand, because a copy of millions is slow. */
const resultShape = z.array(
  z.object({ metric: z.record(z.string(), z.string()), values: z.custom<unknown[]>(Array.isArray).optional() }),
);
const answerShape = z
  .object({ error: z.string(), warnings: z.array(z.string()), data: z.object({ result: z.unknown() }) })
  .partial();

const isJson = (head: string): boolean => /"(?:resultType|errorType)"\s*:|"metric"\s*:\s*\{/.test(head);

export const isPrometheus = (head: string): boolean =>
  isJson(head) || /(?:^| => )\S+ @\[[\d.]+\]\s*$|^\{__name__=".*\} \S+ \d{13}\s*$/m.test(head);

/** Of `name{label="value"}`, with or without quotes. Undefined for any other text. */
export function labelsIn(selector: string): Labels | undefined {
  const [whole, name, inside = ''] = SELECTOR.exec(selector) ?? [];
  if (whole === undefined) return undefined;
  const pairs = [...inside.matchAll(/([\w.]+)[=:] ?(?:"((?:[^"\\]|\\.)*)"|([^,]*))/g)];
  return { ...(name && { __name__: name }), ...Object.fromEntries(pairs.map(([, key, a, b]) => [key!, a ?? b!])) };
}

/** Throws a TableError. */
export function readPrometheus(text: Text, values?: Values): NetworkHistory {
  const account = new Account(ADVICE);
  const series = new SeriesSet();
  const caveats = isJson(text.head) ? readJson(wholeOf(text), series, account) : readLines(text, series, account);
  const source = { format: 'Prometheus', isDated: true, account, part: 'series', values, caveats } as const;
  return metricsHistory(source, series.metrics());
}

/** Returns its caveats. The answers to several queries may follow each other. */
function readJson(text: string, series: SeriesSet, account: Account): string[] {
  const warned = text.split(/(?<=[}\]])\s*(?=\{\s*"status"\s*:\s*"(?:success|error)"|\[\{"metric")/).map((part) => {
    let json: unknown;
    try {
      json = JSON.parse(part);
    } catch (error) {
      throw account.refusal(`expected the JSON of a query of Prometheus: ${(error as Error).message}`);
    }
    const { error, warnings = [], data } = answerShape.safeParse(json).data ?? {};
    if (error !== undefined) throw account.refusal(`Prometheus has refused the query: ${error}`);
    const result = resultShape.safeParse(data?.result ?? json).data;
    if (result === undefined || (result.length > 0 && !result.some(({ values }) => values)))
      throw account.refusal('this answer of Prometheus has no values over time');
    for (const { metric, values = [] } of result) {
      const add = series.adderOf(metric);
      const read = (sample: unknown): Verdict => (Array.isArray(sample) ? add(sample[0], sample[1]) : add('', ''));
      account.each('sample', values, () => `in ${placeOf(metric)}`, read);
    }
    return warnings.length > 0;
  });
  return warned.includes(true) ? ['has warnings of Prometheus, so its series may be incomplete'] : [];
}

function readLines(text: Text, series: SeriesSet, account: Account): string[] {
  if (/ => \S+ @\[/.test(text.head)) throw account.refusal('this answer of Prometheus has no values over time');
  let [latest, add]: [string?, ReturnType<SeriesSet['adderOf']>?] = [];
  const begin = (selector: string): void => {
    const labels = selector === latest ? undefined : labelsIn(selector);
    if (selector !== latest) [latest, add] = [selector, labels && series.adderOf(labels)];
  };
  account.lines(text, (written) => {
    const line = written.trim();
    const [heading, sample, dumped] = [HEADING.exec(line), SAMPLE.exec(line), DUMPED.exec(line)];
    // An unknown line may have been a heading, so the samples after it belong to no series.
    if (!sample) begin((heading ?? dumped)?.[1] ?? '?');
    if (add === undefined) return unread(sample ? 'its series has no heading' : 'it is no series and no sample');
    return sample ? add(sample[2], sample[1]) : dumped ? add(Number(dumped[3]) / 1000, dumped[2]) : EMPTY;
  });
  return [];
}

/** A label's value may hold a secret. */
const placeOf = (labels: Labels): string => labels['__name__'] ?? 'a series without a name';

/** Joins the samples of series with equal labels. */
class SeriesSet {
  private readonly all = new Map<string, { labels: Labels; timesMs: number[]; values: number[] }>();

  adderOf(labels: Labels): (seconds: unknown, value: unknown) => Verdict {
    const key = JSON.stringify(Object.entries(labels).sort());
    if (!this.all.has(key)) this.all.set(key, { labels, timesMs: [], values: [] });
    const { timesMs, values } = this.all.get(key)!;
    return (seconds, written) => {
      const [ms, value] = [Math.round(Number(seconds) * 1000), Number(written === '' ? NaN : (written ?? NaN))];
      if (!(ms > 0 && ms < Infinity) || (!Number.isFinite(value) && !NO_VALUE.test(String(written))))
        return unread('it is not a time and a value');
      timesMs.push(ms);
      values.push(value);
      return USED;
    };
  }

  metrics(): Metric[] {
    return [...this.all.values()].map(({ labels: all, timesMs, values }) => {
      const { __name__: name = '', ...labels } = all;
      const order = [...timesMs.keys()].sort((one, other) => timesMs[one]! - timesMs[other]!);
      // Queries overlap.
      const kept = order.filter(
        (at, place) => Number.isFinite(values[at]) && timesMs[at] !== timesMs[order[place - 1]!],
      );
      return {
        name,
        labels,
        place: placeOf(all),
        timesMs: kept.map((at) => timesMs[at]!),
        values: kept.map((at) => values[at]!),
        endsMs: [timesMs[order[0]!]!, timesMs[order.at(-1)!]!],
      };
    });
  }
}
