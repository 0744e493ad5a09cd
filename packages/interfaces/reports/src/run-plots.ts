// The measures and the workloads in the report of a run.

import { SECOND } from '@netreel/sim';
import { counted } from '@netreel/text';
import { type Sample, type WorkloadSeries, writeQuantity } from '@netreel/views';
import { type ReplayedRun, type SweepRow, rowOfOutcome } from '@netreel/requests';
import { cell, htmlTable, measurementCell } from './html-table.js';
import { escaped } from './markup.js';
import { figureText, labelOfMeasure, openEndKey } from './measure-notes.js';
import { figures } from './plot/figures.js';
import {
  type Band,
  type Line,
  type Plot,
  type PlotSet,
  type Point,
  SHARE_AXIS,
  TIME_AXIS,
  latencyAxis,
  thinnedPoints,
} from './plot/plot.js';
import { tailPlot } from './plot/tail.js';
import { stackedUnderReplays } from './replay-plots.js';
import { type ShownFault, shownFaults } from './shown-faults.js';
import { csvText, seriesCsv } from './sweep/csv.js';
import { footnotes, noteTexts } from './sweep/notes.js';
import { measurePlots } from './sweep/plots.js';
import { waySection } from './way-lines.js';

type PlottedRun = Omit<ReplayedRun, 'check'> & { readonly faults?: readonly ShownFault[] };

const STACKED_WORKLOADS_MAX = 3;
const PLOTTED_WORKLOADS_MAX = 20;
const FURTHER_WORKLOADS = `Only the first ${PLOTTED_WORKLOADS_MAX} workloads have plots.`;

/** The plots that the run's page has. */
export function runPlots(run: PlottedRun): PlotSet {
  const { results: unsorted, outcome } = run;
  const results = [...unsorted].sort((a, b) => a.index - b.index);
  const row = rowOfOutcome(outcome);
  const faults = faultBands({ ...run, results });
  const workloads = results.flatMap(({ series }) => series ?? []);
  const stack = replayStack(run);
  return {
    plots: [
      ...stack,
      ...shadedMeasurePlots(row, faults),
      ...workloads
        .slice(0, PLOTTED_WORKLOADS_MAX)
        .flatMap((series) => workloadPlots(row, series, faults))
        .filter(isBeside(stack)),
    ],
    notes: workloads.length > PLOTTED_WORKLOADS_MAX ? [FURTHER_WORKLOADS] : [],
  };
}

const faultBands = ({ results, outcome, faults = shownFaults(results) }: PlottedRun): Band[] =>
  faults.map(({ from, until, title, text }) => ({
    from: from / SECOND,
    until: Math.min(until, outcome.virtualNs) / SECOND,
    label: title || text,
  }));

/** The replayed histories above the latency and the failures of the first workloads; empty without a replay. */
function replayStack(run: PlottedRun): Plot[] {
  const { results, outcome, lab } = run;
  const faults = faultBands(run);
  const ofRequests = results
    .flatMap(({ series }) => series ?? [])
    .slice(0, STACKED_WORKLOADS_MAX)
    .flatMap((series) => workloadPlots(rowOfOutcome(outcome), series, faults))
    .filter(({ x, y }) => x.label === TIME_AXIS.label && y.unit !== '1/s');
  return stackedUnderReplays(ofRequests, results, lab, outcome.virtualNs, run.surroundings);
}

const isBeside =
  (stack: readonly Plot[]) =>
  (plot: Plot): boolean =>
    !stack.some(({ title }) => title === plot.title);

export async function replaySection(heading: string, run: PlottedRun, stack = replayStack(run)): Promise<string> {
  return stack.length === 0 ? '' : `<section><h2>${escaped(heading)}</h2>${await figures(stack)}</section>`;
}

/** `warnings` follow the first section that has a plot. */
export async function plotSections(run: PlottedRun, warnings: string): Promise<string> {
  const { results, outcome } = run;
  const stack = replayStack(run);
  const row = rowOfOutcome(outcome);
  const faults = faultBands(run);
  const workloads = results.flatMap(({ series }) => series ?? []);
  const sections = workloads.map(async (series, place) => {
    const plots =
      place < PLOTTED_WORKLOADS_MAX
        ? await figures(workloadPlots(row, series, faults).filter(isBeside(stack)))
        : `<p class="key">${FURTHER_WORKLOADS}</p>`;
    return `<section><h2>Workload ${escaped(series.figures.name)}</h2>${workloadTable(series)}${plots}</section>`;
  });
  const ways = waySection([], outcome.ways?.map((way) => [[], way]) ?? []);
  const measured = shadedMeasurePlots(row, faults);
  const all = [
    await replaySection('Replayed history', run, stack),
    await measureSection(row, measured),
    ...(await Promise.all(sections)),
    ways,
  ];
  const first = stack.length > 0 ? 0 : measured.length > 0 || sections.length === 0 ? 1 : 2;
  return all.toSpliced(first + 1, 0, warnings).join('\n');
}

async function measureSection({ measures }: SweepRow, plots: readonly Plot[]): Promise<string> {
  if (measures.length === 0) return '';
  const table = htmlTable(
    ['measure', 'value'],
    measures.map((each) => [cell(labelOfMeasure(each)), measurementCell(each)]),
  );
  const key = openEndKey(measures);
  return `<section><h2>Measures</h2>${table}${key ? `<p class="key">${key}</p>` : ''}${await figures(plots)}</section>`;
}

const shadedMeasurePlots = (row: SweepRow, faults: readonly Band[]): Plot[] =>
  measurePlots(row).map((plot) => (plot.x === TIME_AXIS ? { ...plot, ...overTime(plot.lines, faults) } : plot));

function workloadTable({ figures: all }: WorkloadSeries): string {
  const columns: (readonly [name: string, value: number, unit: string, isLowerBound?: true | undefined])[] = [
    ['sent', all.sent, ''],
    ['failed', all.failures, ''],
    ['answers', all.answersPerSecond, '1/s'],
    ['longest gap', all.longestGapSeconds, 's', all.isLongestGapOpen],
    ...Object.entries(all.latencySeconds ?? {}).map(([name, value]) => [name, value, 's'] as const),
  ];
  return htmlTable(
    columns.map(([name]) => name),
    [columns.map(([, value, unit, isLowerBound]) => figureText(value, unit, isLowerBound))],
  );
}

type Take = 'p50' | 'p99' | 'rate' | 'failures';

function workloadPlots(run: SweepRow, series: WorkloadSeries, faults: readonly Band[]): Plot[] {
  const { from, distribution } = series;
  const { name, sent, answered, failures, latencySeconds } = series.figures;
  const intervalOf = (take: Take): number => (take === 'failures' ? series.failureIntervalNs : series.intervalNs);
  const each = (take: Take): string => `in each ${writeQuantity(intervalOf(take) / SECOND, 's')}`;
  const timeOf = (take: Take, place: number): number => (from + place * intervalOf(take)) / SECOND;
  const steps = (take: Take): readonly Point[] =>
    thinnedPoints(
      series[take].flatMap((value, place) => [place, place + 1].map((edge): Point => [timeOf(take, edge), value])),
    );
  const asMeasures = (unit: string, ...takes: readonly Take[]): SweepRow => ({
    ...run,
    measures: takes.map((take) => ({
      name: `${name} ${take}`,
      unit,
      series: series[take].flatMap((value, place): Sample[] => (value === null ? [] : [[timeOf(take, place), value]])),
      ...(unit === 's' && { leftOut: failures, outOf: sent }),
    })),
  });
  const counts: Plot[] = [
    {
      title: `${name}: rate`,
      subtitle: `answers ${each('rate')}`,
      y: { label: 'answers', unit: '1/s' },
      ...overTime([{ name: '', points: steps('rate') }], faults),
      ...beside(asMeasures('1/s', 'rate')),
    },
    {
      title: `${name}: failures`,
      subtitle: `of the requests due ${each('failures')}`,
      y: { label: 'failed requests', unit: '' },
      ...overTime([{ name: '', points: steps('failures'), isFailure: true }], faults),
      ...beside(asMeasures('', 'failures')),
    },
  ];
  if (latencySeconds === undefined) return counts;
  const latency = latencyAxis(latencySeconds.min, latencySeconds.max);
  const ranks = asMeasures('s', 'p50', 'p99');
  const { notes, csv } = beside(ranks);
  const noteCell = noteTexts([ranks], `${name} p50`).join('; ');
  const cumulative: Plot = {
    title: `${name}: distribution of latency`,
    subtitle: counted(answered, 'answer'),
    x: latency,
    y: SHARE_AXIS,
    lines: [{ name: '', shape: 'steps', samples: answered, points: [[latencySeconds.min, 0], ...distribution] }],
    notes,
    csv: csvText(
      ['latency_s', 'answers_percent', 'notes'],
      distribution.map((sample, place) => [...sample, place === 0 ? noteCell : '']),
    ),
  };
  const tail = tailPlot(cumulative, `${name}: tail of latency`);
  return [
    {
      title: `${name}: latency`,
      subtitle: `of the requests sent ${each('p50')}`,
      y: latency,
      ...overTime(
        (['p50', 'p99'] as const).map((rank) => ({ name: rank, points: steps(rank) })),
        faults,
      ),
      notes,
      csv,
    },
    cumulative,
    ...(tail.lines.length > 0 ? [tail] : []),
    ...counts,
  ];
}

/** What stands beside the plot of a row's series. */
const beside = (row: SweepRow) => ({
  notes: footnotes([{ variables: {}, rows: [row] }], row.measures[0]!.name).notes,
  csv: seriesCsv([row]),
});

/** The axis spans the lines, in whole seconds. */
function overTime(lines: readonly Line[], faults: readonly Band[]): Pick<Plot, 'x' | 'lines' | 'faults'> {
  const times = lines.flatMap(({ points }) => points.map(([at]) => at));
  const start = Math.floor(Math.min(...times));
  const end = Math.max(start + 1, Math.ceil(Math.max(...times)));
  return {
    lines,
    x: { ...TIME_AXIS, range: [start, end] },
    faults: faults
      .map(({ from, until, label }) => ({ from: Math.max(from, start), until: Math.min(until, end), label }))
      .filter(({ from, until }) => from <= until),
  };
}
