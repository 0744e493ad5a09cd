// What a drill's cells and its verdict are called, in the terminal, the page and JUnit alike.

import { netreelLine, runWords } from '@netreel/lab';
import { DRILL_PROPERTIES } from '@netreel/scenario';
import { counted } from '@netreel/text';
import { describeImage } from '../facts/images.js';
import { totalOf } from '../facts/requests.js';
import { type TargetKind, isOfService, serviceOfRow } from '../facts/subject.js';
import { roughly } from '../judge/amounts.js';
import {
  type Cell,
  hasFailed,
  isDataUnknown,
  isUntested,
  longestStallOf,
  lostCountOf,
  shownRecoveryNs,
} from '../judge/cell-result.js';
import { coverageLines, testsWrites, uncheckedOf } from './coverage.js';
import { type DrillReport, failsStrictly, isBelowGate, isOpenWarning, testedNothing } from './report.js';
import { soakHeadlineOf, soakWords } from './soak-words.js';
import type { DrillTable } from './table.js';

/** A longer name of another service does not fit into a cell. */
const NAME_MAX = 9;
const HARM_WORDS = { missing: 'data lost', damaged: 'data broken', unfinished: 'job lost' } as const;

/** How a cell is coloured. */
export type Tone = 'good' | 'hurt' | 'bad' | 'accepted' | 'unknown' | 'none';

/** The sign of each tone, for those who see no colour. */
export const MARKS: Readonly<Record<Tone, string>> = {
  good: '✓',
  hurt: '~',
  bad: '✗',
  accepted: '○',
  unknown: '?',
  none: '·',
};

/** What each tone means. */
export const LEGEND: Readonly<Record<Tone, string>> = {
  good: 'no request failed',
  hurt: 'an outage, after which the system recovered',
  bad: 'the system did not recover, lost data or failed a check',
  accepted: 'failed, but you have accepted it',
  unknown: 'inconclusive',
  none: 'nothing to test',
};

/** A good result that says little is not shown as good. */
export function toneOf(cell: Cell): Tone {
  if (hasFailed(cell)) return cell.isAccepted ? 'accepted' : 'bad';
  if (cell.isNeedless) return 'none';
  if (isUntested(cell) || isDataUnknown(cell) || cell.state === 'unnoticed') return 'unknown';
  return cell.state === 'recovered' || lostCountOf(cell) > 0 ? 'hurt' : 'good';
}

/** A cell in two or three words. */
export function headlineOf(cell: Cell): string {
  if (cell.isOneWay) return 'one-way';
  const special = cell.groups?.find(({ failure }) => failure)?.failure ?? soakHeadlineOf(cell);
  if (special !== undefined) return special;
  if (!hasFailed(cell) && lostCountOf(cell) > 0) return 'writes lost';
  if (isDataUnknown(cell)) return 'data unknown';
  switch (cell.state) {
    case 'not-recovered':
      return troubleWords(cell);
    case 'check-failed':
      if (cell.repeatsWrites) return 'writes twice';
      if (cell.writeHarm) return HARM_WORDS[cell.writeHarm];
      if (cell.lostFolder !== undefined) return 'data lost';
      return cell.hasTwoWriters ? 'two writers' : 'check failed';
    case 'unfinished':
      return 'no result';
    case 'skipped':
      return cell.isNeedless ? '' : 'skipped';
    case 'recovered':
      if (cell.groups?.some(({ hasFailedOver }) => hasFailedOver)) return 'fails over';
      return shownRecoveryNs(cell) === 0 ? 'back at once' : `back in ${roughly(shownRecoveryNs(cell))}`;
    default:
      return cell.doubts.length > 0 ? 'not tested' : cell.state === 'unnoticed' ? 'not noticed' : 'no errors';
  }
}

function troubleWords({ service, troubled, isStillFailing, silent, hasWrongAnswers }: Cell): string {
  if (hasWrongAnswers && troubled.length === 0 && !isStillFailing) return 'wrong response';
  if (silent !== undefined) {
    return silent[0]!.length <= NAME_MAX ? `${silent[0]!} silent` : 'one is silent';
  }
  const down = troubled.filter(({ staysDown }) => staysDown).map((each) => each.service);
  if (down.some((name) => isOwn(service, name))) return 'stays down';
  if (down.length > 0) {
    return down.length === 1 && down[0]!.length <= NAME_MAX ? `${down[0]!} down` : 'others down';
  }
  if (isStillFailing) return 'still fails';
  if (troubled.length === 0) return 'stuck';
  return troubled.some((each) => isOwn(service, each.service)) ? 'unhealthy' : 'other unhealthy';
}

const isOwn = (row: string, service: string): boolean => serviceOfRow(row) === service;

/** What callers saw, a few words for each kind of harm. */
export const harmOf = (cell: Cell): string[] => [
  ...(cell.impact && cell.state !== 'unfinished' ? [cell.impact] : []),
  ...figuresOf(cell),
  ...dataWordsOf(cell),
  ...(cell.isPartial ? ['tried in part'] : []),
];

/** The headline of an outage says nothing about the data. */
function dataWordsOf({ state, verdicts: { writes } }: Cell): string[] {
  if (state !== 'not-recovered') return [];
  return writes.state === 'failed' ? ['data harmed'] : writes.isBlocked ? ['data unknown'] : [];
}

/** Where nobody could read the writes, a count of 0 does not show that none is lost. */
const isLossUnknown = (cell: Cell): boolean => lostCountOf(cell) === 0 && cell.verdicts.writes.isBlocked === true;

function figuresOf(cell: Cell): string[] {
  if (cell.groups === undefined) return requestHarmOf(cell);
  const lost = isLossUnknown(cell) ? '?' : lostCountOf(cell);
  const figures = [`no writes: ${roughly(longestStallOf(cell))}`, `lost: ${lost}`];
  const hasMore = cell.requests.length > cell.groups.length || cell.variants?.some(hasFailed);
  return hasMore ? [...figures, ...requestHarmOf(cell)] : figures;
}

function requestHarmOf({ requests, variants = [], lateNs }: Cell): string[] {
  if (variants.some(hasFailed)) {
    return [`fails in ${variants.filter(hasFailed).length} of ${variants.length}`];
  }
  const { errors, hangs, slow, slowestNs } = totalOf(requests);
  const failed = [
    ...(errors > 0 ? [counted(errors, 'error')] : []),
    ...(hangs > 0 ? [`${hangs} hung`] : []),
    ...(lateNs ? [`late: ${roughly(lateNs)}`] : []),
  ];
  return failed.length === 0 && slow > 0 ? [`slow: ${roughly(slowestNs)}`] : failed;
}

/** What callers saw and whether the system recovered, as sentences without a full stop. */
export function storyOf(cell: Cell): string[] {
  const { state, recoveryNs, requests, problems, failedChecks } = cell;
  const { sent, errors, hangs, slow, slowestNs, outageNs } = totalOf(requests);
  const reasons = requests.flatMap((each) =>
    Object.entries(each.reasons)
      .sort(([, a], [, b]) => b - a)
      .map(([reason, count]) => `${count} × ${reason}${requests.length > 1 ? ` (${each.workload})` : ''}`),
  );
  const callers =
    errors + hangs > 0
      ? `${errors + hangs} of ${sent} requests failed, for ${roughly(outageNs)}: ${reasons.join(', ')}`
      : `none of ${sent} requests failed`;
  const recovery =
    recoveryNs === undefined || cell.soak !== undefined || (recoveryNs === 0 && errors + hangs === 0)
      ? []
      : [
          `it recovered by itself, ${
            shownRecoveryNs(cell) === 0
              ? 'as soon as the fault ended'
              : `${roughly(shownRecoveryNs(cell))} after the fault`
          }`,
          ...(cell.clientRecoveryNs === undefined
            ? []
            : [`the last container started ${roughly(recoveryNs)} after the fault`]),
        ];
  const checks = failedChecks.map(({ check, detail }) => `failed: ${check}: ${detail}`);
  // What makes the cell fail comes first.
  const [before, after] = problems.length === 0 ? [checks, []] : [problems, checks];
  return [
    ...before,
    ...(requests.length === 0 ? [] : [callers]),
    ...(cell.groups ?? []).map(
      ({ name, noWritesNs, lost, acknowledged }) =>
        `${name} took no write for ${roughly(noWritesNs)}, and `
        + (isLossUnknown(cell) ? `its ${acknowledged} writes are unchecked` : `lost ${lost} of ${acknowledged}`),
    ),
    ...after,
    ...(slow > 0 ? [`${counted(slow, 'request')} answered slowly, in up to ${roughly(slowestNs)}`] : []),
    ...(cell.lateNs ? [`writes arrived late, up to ${roughly(cell.lateNs)} after their response`] : []),
    ...recovery,
    ...(state === 'unnoticed' && cell.doubts.length === 0 ? [unnoticedWords(cell)] : []),
  ];
}

/** Empty for a cell without a judged run. */
export const propertyRows = ({ state, verdicts }: Cell): [property: string, state: string, reason: string][] =>
  state === 'skipped' || state === 'unfinished'
    ? []
    : DRILL_PROPERTIES.map((name) => {
        const { state: own, reason, action } = verdicts[name];
        return [name, own, action === undefined ? reason : `${reason} (when ${action})`];
      });

/** Why the cells of a service that no caller missed are no plain pass. */
export const unnoticedWords = ({ service, fault }: Cell): string =>
  fault === 'disk'
    ? `no caller noticed the full disk of ${service}: it needed no more room, or its callers do without it`
    : `no fault of ${service} alone reached a caller: no request depends on it, or its callers do without it`;

/** The command that opens a cell's run; undefined for a cell without one. */
export function consoleLineOf({ run, file }: Pick<Cell, 'run' | 'file'>): string | undefined {
  return run !== undefined ? netreelLine('console', ...runWords(run)) : file && netreelLine('console', file);
}

export function verdictToneOf(report: DrillReport): Tone {
  if (report.verdict === 'failed') return 'bad';
  const isDataUnchecked =
    uncheckedOf(report.coverage).length > 0 || report.cells.some(({ verdicts }) => verdicts.writes.isBlocked);
  if (testedNothing(report) || isDataUnchecked) return 'unknown';
  return report.cells.some((cell) => isBelowGate(report, cell)) ? 'hurt' : 'good';
}

/** The colour of a cell. A minor failure keeps its mark, and is not red. */
export const colourOf = (cell: Cell): Tone =>
  toneOf(cell) === 'bad' && cell.impact === 'minor' ? 'hurt' : toneOf(cell);

/** The verdict in one line. */
export function verdictWords(report: DrillReport): string {
  const { cells, changes, findings, interrupted, isOutOfTime, untried } = report;
  const count = (tone: Tone): number => cells.filter((cell) => toneOf(cell) === tone).length;
  const worse = changes?.filter(({ kind }) => kind === 'worse').length;
  const counts = [
    `${count('good') + count('hurt')} passed`,
    `${count('bad')} failed`,
    ...(count('accepted') > 0 ? [`${count('accepted')} accepted`] : []),
    ...(count('unknown') > 0 ? [`${count('unknown')} inconclusive`] : []),
  ].join(', ');
  const isRefused = report.strict && (cells.some(failsStrictly) || report.caveats.length > 0);
  const warnings = findings.filter(isOpenWarning).length;
  const accepted = findings.filter((each) => each.severity === 'warning' && each.accepted !== undefined).length;
  const unchecked = uncheckedOf(report.coverage);
  return [
    testedNothing(report) && !interrupted ? 'Nothing was tested' : counts,
    worse !== undefined && `${worse === 0 ? 'none' : worse} got worse than the baseline`,
    gateWords(report),
    warnings > 0 && counted(warnings, 'warning'),
    accepted > 0 && counted(accepted, 'accepted warning'),
    report.undecided && `${counted(report.undecided.length, 'check')} of the scenario undecided`,
    isRefused && '--strict refuses what is untested',
    !isRefused && changes === undefined && cells.some(isDataUnknown) && 'unknown data fails the drill',
    untried && `${isOutOfTime ? 'out of time' : 'interrupted'} with ${untried.length} to go`,
    soakWords(cells),
    unknownWords(report),
    unchecked.length > 0
      ? `the data of ${unchecked.join(', ')} was not checked`
      : !testsWrites(report.coverage) && 'no write was tested',
  ]
    .filter(Boolean)
    .join('; ');
}

/** Empty unless a cell has failed below the gate. */
function gateWords(report: DrillReport): string {
  const { length } = report.cells.filter((cell) => isBelowGate(report, cell));
  if (length === 0) return '';
  const below = `${length} ${length === 1 ? 'is' : 'are'} below fail-on ${report.failOn!}`;
  return report.strict
    ? `${below}, which --strict overrules`
    : `${below} and ${length === 1 ? 'does' : 'do'} not count`;
}

/** Such as `not checked: writes in 2 tests, responses in 3 tests`; empty if all is known. */
function unknownWords({ cells, coverage }: DrillTable): string {
  const tried = cells.filter(({ state }) => state !== 'skipped');
  const parts = DRILL_PROPERTIES.filter((property) => property !== 'writes' || testsWrites(coverage)).flatMap(
    (property) => {
      const { length } = tried.filter(({ verdicts }) => verdicts[property].state === 'unknown');
      return length === 0 ? [] : `${property} in ${counted(length, 'test')}`;
    },
  );
  return parts.length === 0 ? '' : `not checked: ${parts.join(', ')}`;
}

/** `a, b and c`. */
export const listed = (words: readonly string[]): string => new Intl.ListFormat('en-GB').format(words);

/** What the requests have reached, and all that the drill has not tried. */
export function scopeLines(report: DrillReport): string[] {
  const { coverage, gaps = [], untried = [] } = report;
  const label = untried.length > 0 ? 'Not planned' : 'Not tried';
  return [
    coverageLines(coverage),
    untriedLines(report),
    gaps.length > 0 ? `${label}: ${gaps.join('; ')}` : [],
    quickWords(report) ?? [],
  ].flat();
}

/** What a pass of a quick drill does not cover; undefined for any other. */
function quickWords({ quick }: DrillTable): string | undefined {
  if (quick === undefined) return undefined;
  const faults = [...quick.leftOut, 'slow starts', 'mid-write faults', 'steady load'];
  return `Only the whole drill tries ${listed(faults)}.`;
}

/** What an interrupted drill has left, row by row. */
export function untriedLines({ untried = [] }: DrillReport): string[] {
  const lineOf = (label: string, cells: typeof untried): string[] => {
    const rows = [...new Set(cells.map(({ service }) => service))].map((row) => {
      const faults = cells.filter(({ service }) => service === row).map(({ fault }) => fault);
      return `${row} (${faults.join(', ')})`;
    });
    return rows.length === 0 ? [] : [`${label}: ${rows.join(', ')}`];
  };
  return [
    ...lineOf(
      'Not tried',
      untried.filter(({ isPartial }) => !isPartial),
    ),
    ...lineOf(
      'Tried in part',
      untried.filter(({ isPartial }) => isPartial),
    ),
  ];
}

/** The sentence at the top of every report of a drill in which not all images were real. */
export function imitationWords({ images }: DrillTable): string | undefined {
  const unreal = images.filter(({ kind }) => kind !== 'real');
  if (unreal.length === 0) return undefined;
  return `Not the real images: ${unreal.map((each) => `${each.service} ran as ${describeImage(each)}`).join('; ')}`;
}

/** The rows of one kind, which have the same columns. Replicas stand among the services. */
export function sectionsOf({
  rows,
  faults,
}: DrillTable): { kind: TargetKind | 'member'; names: string[]; faults: DrillTable['faults'] }[] {
  const kindOf = (row: DrillTable['rows'][number]): TargetKind | 'member' => {
    if (row.kind === 'leader' || row.kind === 'follower') return 'member';
    return isOfService(row) ? 'service' : row.kind;
  };
  return [...new Set(rows.map(kindOf))].map((kind) => {
    const own = rows.filter((row) => kindOf(row) === kind);
    return {
      kind,
      faults: faults.filter((fault) => own.some((row) => row.faults.includes(fault))),
      names: own.map(({ name }) => name),
    };
  });
}
