// What shaped the figures of a plot, as footnotes: failed runs, missing values, caveats and failed requests.

import { caveatsOfMeasure, mergeCaveats, summariseCaveats } from '@netreel/views';
import {
  SAME_SEEDS,
  type SweepPoint,
  type SweepRow,
  decidedReasonOf,
  measurementOf,
  pointsOf,
} from '@netreel/requests';
import { LOWER_BOUND_REASON, failedCount, leftOutRemark } from '../measure-notes.js';
import { lineName } from './shared-plots.js';

/** The runs behind a dot or a line. */
type Runs = readonly SweepRow[];
type Group = Pick<SweepPoint, 'variables' | 'rows'>;

export interface Footnotes {
  readonly notes: readonly string[];
  /** For each group of runs, such as `a,c`. A note that concerns all groups has no letter. */
  readonly marks: readonly string[];
}

const LETTERS = 'abcdefghijkl';
const SUBJECTS_MAX = 3;
const LEFT_OUT = 'left out';
const LOWER_BOUND = `at least so long: ${LOWER_BOUND_REASON}`;

/** Why a run has failed is left to the page or the terminal, since it would be the same under every plot. */
export function footnotes(groups: readonly Group[], measure: string): Footnotes {
  const concerned = new Map<string, Set<number>>();
  const texts = new Map<string, Note[1]>();
  for (const [place, { rows }] of groups.entries()) {
    for (const [key, text] of notesOf(rows, measure, false)) {
      concerned.set(key, (concerned.get(key) ?? new Set<number>()).add(place));
      texts.set(key, text);
    }
  }
  const all = [...concerned].map(([key, places]) => {
    const noted = [...places].map((place) => groups[place]!);
    const rows = noted.flatMap((group) => group.rows);
    return { places, text: key === LEFT_OUT ? leftOutText(noted, measure) : texts.get(key)!(rows) };
  });
  const shared = all.filter(({ places }) => places.size === groups.length).map(({ text }) => text);
  const own = all.filter(({ places }) => places.size < groups.length);
  const rest = own.length > LETTERS.length ? own.splice(LETTERS.length - 1) : [];
  if (rest.length > 0)
    own.push({ places: new Set(rest.flatMap(({ places }) => [...places])), text: further(rest.length) });
  const general = [
    ...shared.slice(0, LETTERS.length),
    ...(shared.length > LETTERS.length ? [further(shared.length - LETTERS.length)] : []),
  ];
  return {
    notes: [
      ...own.map(({ text }, place) => `[${LETTERS[place]!}] ${text}`),
      ...general.map((text) => `${groups.length > 1 ? 'All points' : 'Note'}: ${text}`),
    ],
    marks: groups.map((_, group) =>
      own.flatMap(({ places }, place) => (places.has(group) ? LETTERS[place]! : [])).join(),
    ),
  };
}

/** A sum would hide the point that has lost most of its requests, whose latency looks the better for it. */
function leftOutText(groups: readonly Group[], measure: string): string {
  const parts = groups.map(({ variables, rows }) => {
    const found = measurementsIn(rows, measure);
    const failed = found.reduce((sum, { leftOut = 0 }) => sum + leftOut, 0);
    return { name: lineName(Object.keys(variables), variables), count: failedCount(found)!, failed };
  });
  if (parts.every(({ count }) => count === parts[0]!.count)) return leftOutOf(groups[0]!.rows, measure);
  const worstFirst = parts.sort((a, b) => b.failed - a.failed).map(({ name, count }) => `${count} at ${name}`);
  return `without the requests that failed: ${worstFirst.join('; ')}`;
}

const leftOutOf = (rows: Runs, measure: string): string =>
  `${leftOutRemark(...measurementsIn(rows, measure))!}${runCount(rows) > 1 ? ` in ${runCount(rows)} runs` : ''}`;

export const measurementsIn = (rows: Runs, measure: string) => rows.flatMap((row) => measurementOf(row, measure) ?? []);

/** The same notes for one group, without letters, and with the reasons of its failed runs. */
export const noteTexts = (rows: Runs, measure: string): string[] =>
  notesOf(rows, measure, true).map(([, text]) => text(rows));

export const caveatTexts = (rows: Runs, subjectsMax?: number): string[] =>
  summariseCaveats(mergeCaveats(rows.flatMap(({ caveats }) => caveats)), subjectsMax);

const runCount = (rows: Runs): number => new Set(rows.map((row) => row.copyOf ?? row)).size;

const further = (count: number): string => `${count} more, which --csv lists`;

/** Groups share a note of the same key. Its text is written for the runs of all of them. */
type Note = readonly [key: string, text: (rows: Runs) => string];

const areSeedsSame = (rows: Runs, measure: string): boolean =>
  rows.length > 1 && pointsOf(rows).every(({ spreads }) => spreads.get(measure)?.isSameInAllSeeds);

function notesOf(own: Runs, measure: string, withReasons: boolean): Note[] {
  const measurements = measurementsIn(own, measure);
  const failure = (row: SweepRow) =>
    decidedReasonOf(row) === undefined
      ? undefined
      : { what: row.verdict === 'error' ? 'no result' : 'a check failed', why: withReasons ? row.reason : undefined };
  const doubt = ({ undecided }: SweepRow) =>
    undecided === undefined
      ? undefined
      : { what: 'a check is undecided', why: withReasons ? undecided.replaceAll('`', '') : undefined };
  const absence = (row: SweepRow) => {
    const why = measurementOf(row, measure)?.missing;
    return why === undefined ? undefined : { what: 'no value', why };
  };
  const troubles = [failure, doubt, absence].flatMap((troubleOf) => {
    const keyOf = (row: SweepRow): string | undefined => {
      const trouble = troubleOf(row);
      return trouble && `${trouble.what} ${trouble.why?.replace(/[\d.]+/g, '') ?? ''}`;
    };
    return [...new Set(own.flatMap((row) => keyOf(row) ?? []))].map((key): Note => [
      key,
      (rows) => {
        const troubled = rows.filter((row) => keyOf(row) === key);
        const found = troubled.map((row) => troubleOf(row)!);
        const { what, why } = found[0]!;
        const count = runCount(rows) > 1 ? ` in ${runCount(troubled)} of ${runCount(rows)} runs` : '';
        if (why === undefined) return what + count;
        return `${what}${count}${found.some((each) => each.why !== why) ? ', such as' : ''}: ${why}`;
      },
    ]);
  });
  const leftOut: Note = [LEFT_OUT, (rows) => leftOutOf(rows, measure)];
  // A copy has only the caveats of its own measure already.
  const narrowed = own.map((row) => (row.copyOf ? row : { ...row, caveats: caveatsOfMeasure(row.caveats, measure) }));
  return [
    ...caveatTexts(narrowed, SUBJECTS_MAX).map((text): Note => [text, () => text]),
    ...troubles,
    ...(areSeedsSame(own, measure) ? [[SAME_SEEDS, () => SAME_SEEDS] as const] : []),
    ...(measurements.some((each) => each.isLowerBound) ? [[LOWER_BOUND, () => LOWER_BOUND] as const] : []),
    ...(measurements.some((each) => each.leftOut) ? [leftOut] : []),
  ];
}
