// The answer of trace without a connection: the causes first, then what works.

import type { Observed } from '@netreel/lab';
import { type DiagnosedConnection, type Diagnosis, type Finding, isClone, listOf } from '@netreel/reach';
import type { LabSpec } from '@netreel/sim';
import { columns } from '@netreel/reports';
import { learnMoreLine } from './clone-notes.js';
import { timeOfDay } from './time-of-day.js';
import { type Row, fixRows, signRows, withRows, wordRows } from './trace.js';
import { noteLines } from './tried.js';

const OPEN_SHOWN = 10;
const TARGETS_SHOWN = 4;
const MARKS = { broken: '✗', unknown: '?', warning: '!' } as const;
const SOURCES: Readonly<Record<DiagnosedConnection['source'], string>> = {
  'log': 'in its log',
  'kernel': 'seen by the kernel',
  'health-check': 'health check',
  'attempt': 'attempt',
  'setting': 'setting',
  'depends-on': 'depends_on',
  'link': 'link',
  'label': 'label',
  'published': 'published',
  'way-out': 'stands for the internet',
};

const originOf = ({ source, setting, publisher }: DiagnosedConnection): string =>
  setting ?? (publisher === undefined ? SOURCES[source] : `port of ${publisher}`);

/** `listsAll`: no list is cut short. */
export function diagnosisText(diagnosis: Diagnosis, lab: LabSpec, listsAll: boolean): string {
  const { findings, connections, caveats } = diagnosis;
  const services = new Map(Object.entries(diagnosis.services));
  const short = (text: string): string => text.replace(/\w[\w.-]*\w/g, (word) => services.get(word) ?? word);
  const open = connections.filter(({ state }) => state === 'open');
  const isCut = !listsAll && open.length > OPEN_SHOWN;
  const rows = open
    .filter(({ fromOutside = 'open' }) => !isCut || fromOutside !== 'open')
    .slice(0, listsAll ? undefined : OPEN_SHOWN)
    .map((each) => [
      `${each.verdict === 'working' ? '✓' : '○'} ${short(each.from)}`,
      each.target,
      short(originOf(each)),
      [each.fromOutside && `${each.fromOutside} for outside`, each.success].filter(Boolean).join('; '),
    ]);
  return [
    ...findings.map((finding) => findingText(finding, connections, short, listsAll)),
    ...(diagnosis.hints.length === 0 ? [] : [hintsText(diagnosis, short, listsAll)]),
    `${rows.length === 0 ? '' : columns(rows)}${summaryOf(diagnosis, isClone(lab), isCut)}\n`
      + (isClone(lab) ? uncheckedLine(diagnosis) : '')
      + (findings.some(({ level }) => level === 'unknown') ? learnMoreLine(lab, 'trace one connection') : '')
      + noteLines(caveats),
  ].join('\n');
}

/** What the recorder of a replay saw at that moment. */
export function observedText(all: readonly Observed[]): string {
  const rowsOf = ({ fromMs, untilMs, change, isReproduced }: Observed): Row[] => [
    ['seen', `from ${timeOfDay(fromMs)}${untilMs === null ? ' on' : ` to ${timeOfDay(untilMs, [fromMs])}`}`],
    ['change', change],
    ...(isReproduced ? [] : [['note', 'the lab does not reproduce it, so the lines below may not show it'] as const]),
  ];
  return all
    .map((each) => `${withRows(`${each.kind === 'broken' ? '✗' : '?'} ${each.text}`, rowsOf(each))}\n`)
    .join('');
}

function findingText(
  finding: Finding,
  all: readonly DiagnosedConnection[],
  short: (text: string) => string,
  listsAll: boolean,
): string {
  const { level, cause, symptoms, fixes } = finding;
  const affected = finding.connections.map((index) => all[index]!);
  const most = (count: number): number => (listsAll ? Infinity : count);
  const targets = [...new Set(affected.map(({ target }) => target))].map((target) => {
    const own = affected.filter((each) => each.target === target);
    return `${listOf(
      own.map(({ from }) => short(from)),
      most(5),
    )} → ${target} (${short(listOf(own.map(originOf), 2))})`;
  });
  const cut = (label: string, lines: readonly string[]): Row[] => [
    ...lines.slice(0, most(TARGETS_SHOWN)).map((line, place): Row => [place === 0 ? label : '', line]),
    ...(lines.length > most(TARGETS_SHOWN) ? [['', `and ${lines.length - TARGETS_SHOWN} more`] as const] : []),
  ];
  // Alternatives stand in the trace of one connection.
  const chain = fixes.filter(({ after }, place) => after === place);
  const sender = short(affected[0]?.from ?? '');
  return withRows(`${MARKS[level]} ${short(cause.text)}`, [
    ...cut(level === 'broken' ? 'breaks' : 'for', targets),
    ...cut('seen', symptoms.map(short)),
    ...signRows(
      affected.flatMap(({ signs }) => signs),
      cause,
    ).map(([label, text]): Row => [label, label === 'look' ? text : short(text)]),
    ...chain.flatMap((fix) => (fix.tried === null ? wordRows('advice', fix) : fixRows(sender, fix, []))),
  ]);
}

function hintsText({ hints }: Diagnosis, short: (text: string) => string, listsAll: boolean): string {
  const shown = listsAll ? hints : hints.slice(0, TARGETS_SHOWN);
  const sites = listOf(hints.flatMap(({ serves = [] }) => serves));
  return withRows(`! ${sites === '' ? 'some requests' : `requests for ${sites}`} may not be served`, [
    ...shown.map(({ text }): Row => ['hint', short(text)]),
    ...(shown.length < hints.length ? [['', `and ${hints.length - shown.length} more`] as const] : []),
  ]);
}

/** A diagnosis without a failure is no proof that the server works. */
function uncheckedLine({ connections, findings }: Diagnosis): string {
  const isProved = connections.length > 0 && connections.every(({ verdict }) => verdict === 'working');
  if (isProved || findings.some(({ level }) => level !== 'warning')) return '';
  return 'Only the network was checked. A program that refuses requests or is set up wrongly shows with --probe.\n';
}

function summaryOf({ connections, findings }: Diagnosis, isReal: boolean, isCut: boolean): string {
  if (connections.length === 0) return 'No connection is declared or seen, and no port is published.';
  const count = (wanted: Finding['level']): number =>
    findings.flatMap(({ level, connections: own }) => (level === wanted ? own : [])).length;
  const [working, unconfirmed] = ['working', 'unconfirmed'].map(
    (wanted) => connections.filter(({ verdict }) => verdict === wanted).length,
  ) as [number, number];
  const isAllTold = findings.every(
    ({ level, connections: own }) => level === 'warning' || (level === 'broken' && own.length > 0),
  );
  const failing = `${count('broken')} broken, ${count('unknown')} unknown`;
  const ofLab = isAllTold
    ? `${working} of ${working + count('broken')} connections work`
    : `Connections: ${working} working, ${failing}`;
  const counts = isReal
    ? `Connections: ${working} seen working, ${unconfirmed} open only in the clone, ${failing}`
    : ofLab;
  const others = findings.filter(({ connections: own }) => own.length === 0).length;
  return `${counts}${others === 0 ? '' : `; containers in trouble: ${others}`}${isCut ? '; --all lists them' : ''}`;
}
