// A drill in the terminal: the table, and below it what the table has no room for.

import { type Cell, type DrillReport, LEGEND, MARKS, type Tone, changeOf, consoleLineOf, harmOf, headlineOf,
  storyOf, toneOf, unnoticedWords, verdictWords, imitationWords } from '@netreel/project';
import { caveatLines } from '../caveats.js';
import { visible } from '../visible.js';

const COLOURS: Readonly<Record<Tone, number>> = { good: 32, hurt: 33, bad: 31, unknown: 2 };
const GAP = 2;
/** For each failed cell, so many lines of its story. */
const STORY_MAX = 4;

/** The cells of one fault, each as its lines. A cell that an interrupted drill did not reach has no tone. */
interface Column {
  readonly fault: string;
  readonly cells: readonly { readonly lines: readonly string[]; readonly tone?: Tone }[];
  readonly width: number;
}

/** What a reader has to know before the table. */
export function headLines(report: DrillReport): string[] {
  const imitations = imitationWords(report);
  return imitations === undefined ? [] : [`! ${visible(imitations)}`, ''];
}

/** The table, with colours if asked. Columns that do not fit into `width` continue in a second table. */
export function tableLines(report: DrillReport, colour: boolean, width: number): string[] {
  const services = report.services.map(visible);
  const nameWidth = Math.max(...services.map(({ length }) => length)) + GAP;
  const groups: Column[][] = [];
  for (const column of report.faults.map((fault) => columnOf(report, fault))) {
    const used = groups.at(-1)?.reduce((sum, each) => sum + each.width, nameWidth);
    if (used === undefined || used + column.width - GAP > width) groups.push([column]);
    else groups.at(-1)!.push(column);
  }
  return groups.flatMap((columns) => [
    ' '.repeat(nameWidth) + columns.map((column) => column.fault.padEnd(column.width)).join(''),
    ...services.flatMap((service, row) => rowLines(columns, row, colour)
      .map((line, place) => (place === 0 ? service : '').padEnd(nameWidth) + line)),
    '',
  ]).map((line) => line.trimEnd());
}

function columnOf(report: DrillReport, fault: string): Column {
  const cells = report.services.map((service) => {
    const cell = report.cells.find((each) => each.service === service && each.fault === fault);
    if (cell === undefined) return { lines: ['-'] };
    const tone = toneOf(cell);
    const change = changeOf(report, cell)?.kind;
    const below = [...harmOf(cell), ...(change === 'worse' || change === 'better' ? [`(${change})`] : [])];
    return { tone, lines: [`${MARKS[tone]} ${visible(headlineOf(cell))}`, ...below.map((line) => `  ${line}`)] };
  });
  const widths = cells.flatMap(({ lines }) => lines.map(({ length }) => length));
  return { fault, cells, width: Math.max(fault.length, ...widths) + GAP };
}

function rowLines(columns: readonly Column[], row: number, colour: boolean): string[] {
  const height = Math.max(...columns.map(({ cells }) => cells[row]!.lines.length));
  return Array.from({ length: height }, (_, line) => columns.map(({ cells, width }) => {
    const { lines, tone } = cells[row]!;
    const text = lines[line] ?? '';
    const shown = colour && line === 0 && tone !== undefined ? `\u001b[${COLOURS[tone]}m${text}\u001b[0m` : text;
    return shown + ' '.repeat(width - text.length);
  }).join(''));
}

/** The legend, the failed cells, what the table does not show, the changes, and the verdict. */
export function explanationLines(report: DrillReport): string[] {
  const { cells, changes = [] } = report;
  const tones = (Object.keys(MARKS) as Tone[]).filter((tone) => cells.some((cell) => toneOf(cell) === tone));
  const blocks = [
    tones.length === 0 ? [] : [tones.map((tone) => `${MARKS[tone]} ${LEGEND[tone]}`).join('   ')],
    ...failureBlocks(cells.filter((cell) => toneOf(cell) === 'bad')),
    [...remarks('?', cells, (cell) => [...cell.doubts, ...(cell.state === 'skipped' ? cell.problems : []),
      ...(cell.state === 'unnoticed' && cell.doubts.length === 0 ? [unnoticedWords(cell.service)] : [])]),
    ...remarks('!', cells.filter((cell) => toneOf(cell) !== 'bad'), ({ notes }) => notes),
    ...report.notes.map((note) => `! ${note}`), ...caveatLines(report.caveats)],
    changes.map(({ service, fault, kind, detail }) => `${kind.padEnd(8)} ${service}, ${fault}: ${detail}`),
    [`${report.verdict === 'held' ? '✓' : '✗'} ${verdictWords(report)} (${(report.wallMs / 1000).toFixed(1)} s)`]];
  return blocks.filter(({ length }) => length > 0).flatMap((lines, place) => (place === 0 ? lines : ['', ...lines]));
}

/** Cells that share a run, as those of one host's power loss do, are explained once. */
function failureBlocks(failed: readonly Cell[]): string[][] {
  return failed.filter((cell) => failed.find(({ action }) => action === cell.action) === cell).map((cell) => {
    const story = storyOf(cell);
    const more = story.length - STORY_MAX;
    const shown = more > 1 ? [...story.slice(0, STORY_MAX), `and ${more} more, on the page`] : story;
    const lines = [...shown, ...cell.notes, consoleLineOf(cell) ?? []].flat();
    const services = failed.filter(({ action }) => action === cell.action).map(({ service }) => service);
    return [`✗ ${services.join(', ')} (${cell.fault}): ${cell.action}`,
      ...lines.map((line) => `    ${line.replaceAll('\n', '\n      ')}`)];
  });
}

/** Each remark once, with the cells that it is about. */
function remarks(mark: string, cells: readonly Cell[], remarksOf: (cell: Cell) => readonly string[]): string[] {
  return [...new Set(cells.flatMap(remarksOf))].map((remark) => {
    const about = cells.filter((cell) => remarksOf(cell).includes(remark));
    const [services, faults] = [about.map(({ service }) => service), about.map(({ fault }) => fault)]
      .map((names) => [...new Set(names)].join(', '));
    return `${mark} ${services} (${faults}): ${remark}`;
  });
}
