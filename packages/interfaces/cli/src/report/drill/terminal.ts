// A drill in the terminal: the table, and below it what the table has no room for.

import {
  type Cell,
  type DrillReport,
  LEGEND,
  MARKS,
  type ShownFinding,
  type Tone,
  briefWords,
  changeOf,
  colourOf,
  findingParts,
  harmOf,
  hasFailed,
  headlineOf,
  imitationWords,
  isBrief,
  joinedFindings,
  markOf,
  scopeLines,
  sectionsOf,
  toneOf,
  unnoticedWords,
  untoldNotesOf,
  verdictWords,
  verdictToneOf,
  worstFindingWords,
} from '@netreel/drill';
import { visible, wrapWords } from '@netreel/text';
import { caveatLines } from '@netreel/reports';
import { type Style, paint } from '../paint.js';

const COLOURS: Readonly<Record<Tone, Style>> = {
  good: 'green',
  hurt: 'yellow',
  bad: 'red',
  accepted: 'magenta',
  unknown: 'dim',
  none: 'dim',
};
const GAP = 2;
const WIDTH_MAX = 120;
const LABEL_WIDTH = 12;
/** A command stays on one line, for pasting, and a step's output keeps its lines. */
const UNWRAPPED = ['open', 'output', 'plot', 'run'];

/** The cells of one fault, each as its lines. A cell that an interrupted drill did not reach has no tone. */
interface Column {
  readonly fault: string;
  readonly cells: readonly { readonly lines: readonly string[]; readonly tone?: Tone }[];
  readonly width: number;
}

/** What a reader has to know before the table. */
export function headLines(report: DrillReport): string[] {
  const imitations = imitationWords(report);
  const findings = report.findings.filter((each) => !isBrief(report, each));
  return [imitations && `! ${imitations}`, worstFindingWords({ findings })].flatMap((words) =>
    words === undefined ? [] : [...wrapWords(visible(words).split(' '), WIDTH_MAX), ''],
  );
}

/** The table, with colours if asked. Columns that do not fit into `width` continue in a second table. */
export function tableLines(report: DrillReport, colour: boolean, width: number): string[] {
  return sectionsOf(report).flatMap(({ names, faults }) =>
    sectionLines(
      report,
      names,
      faults.map((fault) => columnOf(report, names, fault)),
      colour,
      Math.min(width, WIDTH_MAX),
    ),
  );
}

function sectionLines(
  { rows }: DrillReport,
  names: readonly string[],
  all: readonly Column[],
  colour: boolean,
  width: number,
): string[] {
  const services = names.map(visible);
  const nameWidth = Math.max(...rows.map(({ name }) => visible(name).length)) + GAP;
  const groups: Column[][] = [];
  for (const column of all) {
    const used = groups.at(-1)?.reduce((sum, each) => sum + each.width, nameWidth);
    if (used === undefined || used + column.width - GAP > width) groups.push([column]);
    else groups.at(-1)!.push(column);
  }
  return groups
    .flatMap((columns) => [
      ' '.repeat(nameWidth) + columns.map((column) => column.fault.padEnd(column.width)).join(''),
      ...services.flatMap((service, row) =>
        rowLines(columns, row, colour).map((line, place) => (place === 0 ? service : '').padEnd(nameWidth) + line),
      ),
      '',
    ])
    .map((line) => line.trimEnd());
}

function columnOf(report: DrillReport, names: readonly string[], fault: string): Column {
  const cells = names.map((service) => {
    const cell = report.cells.find((each) => each.service === service && each.fault === fault);
    if (cell === undefined) return { lines: ['-'] };
    const change = changeOf(report, cell)?.kind;
    // A quick drill sends too few requests for their counts to add anything to the length of an outage.
    const harm = harmOf(report.quick && cell.state === 'recovered' ? { ...cell, requests: [] } : cell);
    const below = [...harm, ...(change === 'worse' || change === 'better' ? [`(${change})`] : [])];
    const headline = `${MARKS[toneOf(cell)]} ${visible(headlineOf(cell))}`;
    return { tone: colourOf(cell), lines: [headline, ...below.map((line) => `  ${line}`)] };
  });
  const widths = cells.flatMap(({ lines }) => lines.map(({ length }) => length));
  return { fault, cells, width: Math.max(fault.length, ...widths) + GAP };
}

function rowLines(columns: readonly Column[], row: number, colour: boolean): string[] {
  const height = Math.max(...columns.map(({ cells }) => cells[row]!.lines.length));
  return Array.from({ length: height }, (_, line) =>
    columns
      .map(({ cells, width }) => {
        const { lines, tone } = cells[row]!;
        const text = lines[line] ?? '';
        const shown = line === 0 && tone !== undefined ? paint(colour, COLOURS[tone], text) : text;
        return shown + ' '.repeat(width - text.length);
      })
      .join(''),
  );
}

/** The legend, the findings, what the table does not show, and the changes. None of it needs a recording. */
export function explanationLines(report: DrillReport, { showsAll = false } = {}): string[] {
  const { cells, changes = [], overrideFile } = report;
  const tones = (Object.keys(MARKS) as Tone[]).filter((tone) => cells.some((cell) => toneOf(cell) === tone));
  const brief = showsAll ? [] : report.findings.filter((each) => isBrief(report, each));
  const findings = report.findings.filter((each) => !brief.includes(each));
  const blocks = [
    wrapWords(['Legend:', ...tones.map((tone) => `${MARKS[tone]} ${LEGEND[tone]}`)], WIDTH_MAX, '   '),
    ...joinedFindings({ findings }).map(findingLines),
    [...new Set(brief.map(briefWords))],
    overrideFile === undefined || findings.length === 0
      ? []
      : [`The fixes that helped are in ${overrideFile}. Your files are unchanged.`],
    [
      ...remarks('?', cells, (cell) => [
        ...cell.doubts,
        ...(cell.verdicts.writes.isBlocked ? [cell.verdicts.writes.reason] : []),
        ...(cell.state === 'skipped' && !cell.isNeedless ? cell.problems : []),
        ...(cell.state === 'unnoticed' && cell.doubts.length === 0 ? [unnoticedWords(cell)] : []),
      ]),
      ...remarks(
        '!',
        cells.filter((cell) => !hasFailed(cell)),
        (cell) => untoldNotesOf(report, cell),
      ),
      ...new Set(report.notes.map((note) => `! ${note}`)),
      ...caveatLines(report.caveats),
    ],
    scopeLines(report).flatMap((line) => wrapWords(line.split(' '), WIDTH_MAX)),
    changes.map(({ service, fault, kind, detail }) => `${kind.padEnd(8)} ${service}, ${fault}: ${detail}`),
  ];
  if (report.quick && findings.length === 0) return blocks.flat();
  return blocks.filter(({ length }) => length > 0).flatMap((lines) => [...lines, '']);
}

export const verdictLine = (report: DrillReport): string =>
  `${MARKS[verdictToneOf(report)]} ${verdictWords(report)} (${(report.wallMs / 1000).toFixed(1)} s)`;

export function findingLines(finding: ShownFinding): string[] {
  const parts = findingParts(finding).flatMap(([label, texts]) =>
    texts
      .flatMap((text) => text.split('\n'))
      .flatMap((text) => (UNWRAPPED.includes(label) ? [text] : wrapWords(text.split(' '), WIDTH_MAX - LABEL_WIDTH)))
      .map((line, index) => (index === 0 ? `    ${label}` : '').padEnd(LABEL_WIDTH) + line),
  );
  return [`${markOf(finding)} ${finding.title}`, ...parts];
}

/** Each remark once, with the cells that it is about. */
function remarks(mark: string, cells: readonly Cell[], remarksOf: (cell: Cell) => readonly string[]): string[] {
  return [...new Set(cells.flatMap(remarksOf))].map((remark) => {
    const about = cells.filter((cell) => remarksOf(cell).includes(remark));
    const [services, faults] = [about.map(({ service }) => service), about.map(({ fault }) => fault)].map((names) =>
      [...new Set(names)].join(', '),
    );
    return `${mark} ${services} (${faults}): ${remark}`;
  });
}
