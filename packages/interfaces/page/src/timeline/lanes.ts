// The lanes of workloads, measures and replayed histories.

import { computed } from '@preact/signals';
import type { RecordedWorkload, RunHead } from '@netreel/console';
import type { PlayedHistory, PlayedPath, PlayedSeries } from '@netreel/views';
import { withGaps } from '@netreel/views/browser';
import { workloadName } from '../view/names.js';
import { type Step, played } from '../view/played.js';
import { run } from '../view/state.js';
import { t } from '../words/words.js';

export interface Curve {
  readonly name: string;
  readonly colour: string;
  readonly steps: readonly Step[];
  /** Stands before its values, if they are only bounds. */
  readonly sign?: string;
}

export interface Lane {
  readonly name: string;
  readonly unit: string;
  readonly curves: readonly Curve[];
  /** In place of curves. */
  readonly spans?: readonly { readonly from: number; readonly until: number; readonly name: string }[];
}

export interface Source {
  readonly name: string;
  readonly lanes: readonly Lane[];
  readonly history?: PlayedHistory;
}

export const measured = computed<readonly Source[]>(() => [
  ...(run.value?.workloads ?? []).map(ofWorkload),
  ...(run.value?.measures ?? []).filter(({ series }) => series?.length).map(ofMeasure),
]);

export const replayed = computed<readonly Source[]>(() =>
  played.value.flatMap((history) =>
    history.paths.length === 0
      ? { name: t('downtimes'), history, lanes: [outageLane(history, [])] }
      : history.paths.map((path) => ofPath(path, history)),
  ),
);

function ofWorkload(workload: RecordedWorkload): Source {
  const { from, p50, p99, rate, failures, failureIntervalNs } = workload;
  const curve = (name: string, colour: string, values: typeof rate, intervalNs = workload.intervalNs): Curve => ({
    name,
    colour,
    steps: [...values, null].map((value, place): Step => [from + place * intervalNs, value]),
  });
  return {
    name: workloadName(workload),
    lanes: [
      { name: t('latency'), unit: 's', curves: [curve('p99', 'warn', p99), curve('p50', 'accent', p50)] },
      { name: t('answers'), unit: '1/s', curves: [curve(t('answers'), 'good', rate)] },
      { name: t('failures'), unit: '', curves: [curve(t('failures'), 'bad', failures, failureIntervalNs)] },
    ],
  };
}

function ofMeasure({ name, label = name, unit, series = [] }: NonNullable<RunHead['measures']>[number]): Source {
  const steps = withGaps(series).map(([seconds, value]): Step => [seconds * 1e9, value]);
  return { name: label, lanes: [{ name: label, unit, curves: [{ name: label, colour: 'accent', steps }] }] };
}

function ofPath(path: PlayedPath, history: PlayedHistory): Source {
  const lane = (name: string, unit: string, colour: string, series: PlayedSeries | undefined, sign = '≤ '): Lane[] => {
    if (series === undefined) return [];
    const steps: Step[] = [...series.steps, [history.until, null]];
    return [{ name, unit, curves: [{ name, colour, steps, ...(series.isThinned && { sign }) }] }];
  };
  return {
    name: path.name,
    history,
    lanes: [
      ...lane(t(path.isRoundTrip ? 'roundTrip' : 'pathDelay'), 's', 'accent', path.delay),
      ...lane(t('pathLoss'), '%', 'warn', path.loss),
      ...lane(t('pathRate'), 'bit/s', 'good', path.rate, '≥ '),
      outageLane(history, path.outages),
    ],
  };
}

const outageLane = ({ downtimes }: PlayedHistory, outages: PlayedPath['outages']): Lane => ({
  name: t('outage'),
  unit: '',
  curves: [],
  spans: [...outages.map((each) => ({ ...each, name: t('outage') })), ...downtimes],
});
