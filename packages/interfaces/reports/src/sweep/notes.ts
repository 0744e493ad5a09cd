// What shaped the figures of a plot, as footnotes: failed runs, missing values, caveats and failed requests.

import { caveatsOfMeasure, mergeCaveats, summariseCaveats } from '@netreel/views';
import { SAME_SEEDS, type SweepRow, decidedReasonOf, measurementOf, pointsOf } from '@netreel/requests';
import { LOWER_BOUND_REASON, leftOutRemark } from '../measure-notes.js';

/** The runs behind a dot or a line. */
type Runs = readonly SweepRow[];

export interface Footnotes {
  readonly notes: readonly string[];
  /** For each group of runs, such as `a,c`. A note that concerns all groups has no letter. */
  readonly marks: readonly string[];
}

const LETTERS = 'abcdefghijkl';
const SUBJECTS_MAX = 3;
const LOWER_BOUND = `at least so long: ${LOWER_BOUND_REASON}`;

export function footnotes(groups: readonly Runs[], measure: string): Footnotes {
  const concerned = new Map<string, Set<number>>();
  const texts = new Map<string, (rows: Runs) => string>();
  for (const [place, rows] of groups.entries()) {
    for (const [key, text] of notesOf(rows, measure)) {
      concerned.set(key, (concerned.get(key) ?? new Set<number>()).add(place));
      texts.set(key, text);
    }
  }
  const all = [...concerned].map(([key, places]) => ({
    places,
    text: texts.get(key)!([...places].flatMap((place) => groups[place]!)),
  }));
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

/** The same notes for one group, without letters. */
export const noteTexts = (rows: Runs, measure: string): string[] =>
  notesOf(rows, measure).map(([, text]) => text(rows));

export const caveatTexts = (rows: Runs, subjectsMax?: number): string[] =>
  summariseCaveats(mergeCaveats(rows.flatMap(({ caveats }) => caveats)), subjectsMax);

const runCount = (rows: Runs): number => new Set(rows.map((row) => row.copyOf ?? row)).size;

const further = (count: number): string => `${count} more, which --csv lists`;

/** Groups share a note of the same key. Its text is written for the runs of all of them. */
type Note = readonly [key: string, text: (rows: Runs) => string];

const areSeedsSame = (rows: Runs, measure: string): boolean =>
  rows.length > 1 && pointsOf(rows).every(({ spreads }) => spreads.get(measure)?.isSameInAllSeeds);

function notesOf(own: Runs, measure: string): Note[] {
  const measurements = (rows: Runs) => rows.flatMap((row) => measurementOf(row, measure) ?? []);
  const failure = (row: SweepRow) =>
    decidedReasonOf(row) === undefined
      ? undefined
      : { what: row.verdict === 'error' ? 'no result' : 'a check failed', why: row.reason };
  const doubt = ({ undecided }: SweepRow) =>
    undecided === undefined ? undefined : { what: 'a check is undecided', why: undecided.replaceAll('`', '') };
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
        const { what, why = '' } = found[0]!;
        const count = runCount(rows) > 1 ? ` in ${runCount(troubled)} of ${runCount(rows)} runs` : '';
        return `${what}${count}${found.some((each) => each.why !== found[0]!.why) ? ', such as' : ''}: ${why}`;
      },
    ]);
  });
  const leftOut: Note = [
    'left out',
    (rows) => `${leftOutRemark(...measurements(rows))!}${runCount(rows) > 1 ? ` in ${runCount(rows)} runs` : ''}`,
  ];
  // A copy has only the caveats of its own measure already.
  const narrowed = own.map((row) => (row.copyOf ? row : { ...row, caveats: caveatsOfMeasure(row.caveats, measure) }));
  return [
    ...caveatTexts(narrowed, SUBJECTS_MAX).map((text): Note => [text, () => text]),
    ...troubles,
    ...(areSeedsSame(own, measure) ? [[SAME_SEEDS, () => SAME_SEEDS] as const] : []),
    ...(measurements(own).some((each) => each.isLowerBound) ? [[LOWER_BOUND, () => LOWER_BOUND] as const] : []),
    ...(measurements(own).some((each) => each.leftOut) ? [leftOut] : []),
  ];
}
