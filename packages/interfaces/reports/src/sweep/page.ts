// The report of a sweep as one page: its plots, its points and its runs.

import { counted } from '@netreel/text';
import { summariseCaveats, writeQuantity } from '@netreel/views';
import {
  SAME_SEEDS,
  type SweepPoint,
  type SweepResults,
  type SweepRow,
  assignments,
  decidedReasonOf,
  measurementOf,
  passedCountIn,
} from '@netreel/requests';
import { caveatSection } from '../caveats.js';
import { cell, certaintyRemark, htmlTable, measurementCell } from '../html-table.js';
import { escaped, withCode } from '../markup.js';
import {
  LOWER_BOUND_REASON,
  figureText,
  intervalText,
  labelOfMeasure,
  leftOutRemark,
  openEndKey,
} from '../measure-notes.js';
import { undecidedRemark } from '../outcome.js';
import { figures } from '../plot/figures.js';
import { reportPage } from '../report-page.js';
import { waySection } from '../way-lines.js';
import { caveatTexts } from './notes.js';
import { sweepPlots } from './plots.js';
import { type RunState, stateOfRun, stateOfRuns } from './states.js';

const CAVEATS_MAX = 20;
const WAYS_MAX = 2000;

/** What a sweep's search for a limit has found. */
export interface SearchSummary {
  readonly lines: readonly string[];
  /** No run has failed but those above a limit. */
  readonly hasPassed: boolean;
}

export async function sweepPage(results: SweepResults, search?: SearchSummary, cause = ''): Promise<string> {
  const { name, points, unfinished } = results;
  const rows = points.flatMap((point) => point.rows);
  const failed = rows.filter((row) => stateOfRun(row) === 'failed');
  const undecided = rows.filter((row) => stateOfRun(row) === 'undecided');
  const { plots, notes } = sweepPlots(results);
  if (results.measures.length + plots.length === 0) notes.push('There is no measure to plot.');
  const runs = counted(rows.length, 'run');
  const where = search?.hasPassed ? ' above the limit' : '';
  const remark = undecidedRemark(rows.filter((row) => row.undecided).length);
  const verdicts: Record<RunState, string> = {
    held: `${runs} passed`,
    failed: `${failed.length + undecided.length} of ${runs} failed${where}${remark}`,
    undecided: `? ${undecided.length} of ${runs} undecided${where || ', so the sweep has failed'}`,
  };
  const state = stateOfRuns(rows);
  const caveats = caveatSection([], caveatsOf(rows));
  const section = (title: string, listed: readonly SweepRow[]): string =>
    listed.length === 0 ? '' : `<section><h2>${title}</h2>${runTable({ ...results, measures: [] }, listed)}</section>`;
  return reportPage(
    {
      kind: 'sweep',
      name,
      state: unfinished > 0 ? 'failed' : search?.hasPassed ? 'held' : state,
      verdict: unfinished === 0 ? verdicts[state] : `Interrupted: ${verdicts[state]}, ${unfinished} unfinished`,
      hasCaveats: caveats !== '',
      table: {
        swept: results.variables.join(', ') || 'seed',
        points: points.length,
        seeds: new Set(rows.map(({ seed }) => seed)).size,
      },
    },
    `${limitSection(search)}${search?.hasPassed ? '' : firstReason(failed[0] ?? undecided[0])}
${cause && `<section><h2>The cause</h2><pre class="command">${escaped(cause)}</pre></section>`}
<section><h2>Measures</h2>${await figures(plots)}${notes.map((note) => `<p>${escaped(note)}</p>`).join('')}</section>
${caveats}
<section><h2>Points</h2>
<p class="key">${withCode(keyOf(results))}</p>
${pointTable(results)}</section>
${waysOfPoints(results)}
${section('What failed', failed)}${section('What is undecided', undecided)}
<section><h2>Runs</h2>${runTable(results, rows)}</section>`,
  );
}

function firstReason(row: SweepRow | undefined): string {
  if (row?.reason === undefined) return '';
  const state = stateOfRun(row);
  const reason = state === 'undecided' ? withCode(row.reason) : escaped(row.reason);
  const point = assignments({ ...row.variables, seed: String(row.seed) });
  return `<p class="failure ${state}">${escaped(point)}: ${reason}</p>`;
}

/** Explains what the table of points shows, and why a figure has no interval. */
function keyOf({ measures, points }: SweepResults): string {
  const spreads = points.flatMap((point) => [...point.spreads.values()]);
  const lacksInterval = (name: string): boolean =>
    points.some(({ rows, spreads: own }) => rows.length === 1 && own.has(name) && !own.get(name)!.interval);
  const unsure = measures.filter(({ name }) => lacksInterval(name)).map(labelOfMeasure);
  return [
    points.some(({ rows }) => rows.length > 1) && 'Each value is the median over the seeds.',
    spreads.some(({ interval, median }) => intervalText(interval, median, '')) && 'CI is a confidence interval.',
    openEndKey([...spreads, ...points.flatMap(({ rows }) => rows.flatMap((row) => row.measures))]),
    spreads.some(({ samples }) => samples !== undefined) && 'n counts the samples.',
    unsure.length > 0
      && `There is no confidence interval for ${unsure.join(', ')}, since a run gives only one value of each. `
        + 'To get one, add several seeds to the sweep, such as `seed: [1, 2, 3, 4, 5]`. '
        + 'They differ only where the scenario has chance, such as random arrivals.',
  ]
    .filter(Boolean)
    .join(' ');
}

const limitSection = (search: SearchSummary | undefined): string =>
  search === undefined
    ? ''
    : `<section><h2>Limit</h2>${search.lines.map((line) => `<p>${escaped(line)}</p>`).join('')}</section>`;

/** Those of each point's first run. */
function waysOfPoints({ variables, points }: SweepResults): string {
  const rows = points.flatMap(({ rows: [row] }) =>
    (row?.ways ?? []).map((way) => [[...variables.map((name) => row!.variables[name]!), `${row!.seed}`], way] as const),
  );
  return waySection([...variables, 'seed'], rows.slice(0, WAYS_MAX));
}

function caveatsOf(rows: readonly SweepRow[]): string[] {
  const counts = new Map<string, number>();
  for (const { caveats } of rows)
    for (const caveat of new Set(summariseCaveats(caveats))) counts.set(caveat, (counts.get(caveat) ?? 0) + 1);
  const lines = [...counts]
    .sort((a, b) => b[1] - a[1])
    .map(([caveat, count]) => `${caveat} (${counted(count, 'run')})`);
  const more = lines.length - CAVEATS_MAX;
  return more > 0 ? [...lines.slice(0, CAVEATS_MAX), `and ${more} more, which --csv lists`] : lines;
}

function pointTable({ variables, measures, points }: SweepResults): string {
  const numbers = measures.filter(({ isSeries }) => !isSeries);
  // The caveats of all points stand at the top of the page.
  const [first = [], ...others] = points.map(({ rows }) => caveatTexts(rows));
  const shared = new Set(first.filter((text) => others.every((texts) => texts.includes(text))));
  return htmlTable(
    [...variables, ...numbers.map(labelOfMeasure), 'runs passed'],
    points.map((point) => {
      return [
        ...variables.map((name) => cell(point.variables[name]!)),
        ...numbers.map(({ name, unit }) => spreadCell(point, name, unit)),
        point.rows.length === 0
          ? 'unfinished'
          : coloured(`${passedCountIn(point.rows)} of ${point.rows.length}`, point.rows)
            + cell('', ...caveatTexts(point.rows).filter((text) => !shared.has(text))),
      ];
    }),
  );
}

function spreadCell({ spreads, rows }: SweepPoint, name: string, unit: string): string {
  const measurements = rows.flatMap((row) => measurementOf(row, name) ?? []);
  const spread = spreads.get(name);
  if (spread === undefined) return measurementCell(measurements[0]);
  const [min, max] = [writeQuantity(spread.min, unit), writeQuantity(spread.max, unit)];
  return cell(
    figureText(spread.median, unit, spread.isLowerBound),
    spread.isLowerBound && LOWER_BOUND_REASON,
    certaintyRemark(spread, spread.median, unit),
    min !== max && `seeds: ${min} to ${max}`,
    spread.isSameInAllSeeds && SAME_SEEDS,
    spread.count < rows.length && `from ${spread.count} of ${rows.length} runs`,
    leftOutRemark(...measurements),
  );
}

function runTable({ variables, measures }: SweepResults, rows: readonly SweepRow[]): string {
  return htmlTable(
    [...variables, 'seed', ...measures.map(labelOfMeasure), 'verdict', 'run'],
    rows.map((row) => [
      ...variables.map((name) => cell(row.variables[name]!)),
      String(row.seed),
      ...measures.map(({ name }) => measurementCell(measurementOf(row, name))),
      coloured({ held: 'passed', undecided: '? undecided', failed: row.verdict }[stateOfRun(row)], [row])
        + cell('', decidedReasonOf(row), row.caveats.length > 0 && counted(row.caveats.length, 'caveat'))
        + (row.undecided ? `<small>${withCode(row.undecided)}</small>` : ''),
      `<code>${escaped(row.run ?? '')}</code>`,
    ]),
  );
}

const coloured = (text: string, rows: readonly SweepRow[]): string =>
  `<span class="${stateOfRuns(rows)}">${text}</span>`;
