// A drill in the terminal: the table, and below it what the table has no room for.

import type { Cell } from '@netreel/explore';
import { caveatLines } from '../caveats.js';
import { visible } from '../visible.js';
import { type DrillReport, LEGEND, MARKS, type Tone, changeOf, consoleLineOf, harmOf, headlineOf, storyOf, toneOf,
  unnoticedWords, verdictWords } from './words.js';

const COLOURS: Readonly<Record<Tone, number>> = { good: 32, hurt: 33, bad: 31, unknown: 2 };
const GAP = 2;
/** For each failed cell, so many lines of its story. */
const STORY_MAX = 4;

/** The table, with colours if asked. Columns that do not fit into `width` continue in a second table. */
export function tableLines(report: DrillReport, colour: boolean, width: number): string[] {
  const services = report.services.map(visible);
  const nameWidth = Math.max(...services.map(({ length }) => length)) + GAP;
  const columns = report.faults.map((fault) => {
    const cells = report.services.map((service) =>
      report.cells.find((cell) => cell.service === service && cell.fault === fault));
    const texts = cells.map((cell) => (cell === undefined ? ['-'] : cellLines(report, cell)));
    return { fault, cells, texts, width: Math.max(fault.length, ...texts.flat().map(({ length }) => length)) + GAP };
  });
  const groups: (typeof columns)[] = [];
  for (const column of columns) {
    const used = groups.at(-1)?.reduce((sum, each) => sum + each.width, nameWidth);
    if (used === undefined || used + column.width - GAP > width) groups.push([column]);
    else groups.at(-1)!.push(column);
  }
  const painted = (text: string, cell: Cell | undefined): string =>
    (colour && cell !== undefined ? text.replace(/^.*\S/, `\u001b[${COLOURS[toneOf(cell)]}m$&\u001b[0m`) : text);
  return groups.flatMap((group) => [
    ' '.repeat(nameWidth) + group.map((column) => column.fault.padEnd(column.width)).join(''),
    ...services.flatMap((service, row) =>
      Array.from({ length: Math.max(...group.map(({ texts }) => texts[row]!.length)) }, (_, line) =>
        (line === 0 ? service : '').padEnd(nameWidth) + group.map((column) => painted(
          (column.texts[row]![line] ?? '').padEnd(column.width), line === 0 ? column.cells[row] : undefined)).join(''))),
    '']).map((line) => line.trimEnd());
}

function cellLines(report: DrillReport, cell: Cell): string[] {
  const change = changeOf(report, cell)?.kind;
  return [`${MARKS[toneOf(cell)]} ${visible(headlineOf(cell))}`,
    ...[...harmOf(cell), ...(change === 'worse' || change === 'better' ? [`(${change})`] : [])].map((each) => `  ${each}`)];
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
    const open = consoleLineOf(cell);
    return [`✗ ${cell.action}`, ...[...(more > 1 ? [...story.slice(0, STORY_MAX), `and ${more} more, on the page`] : story),
      ...cell.notes, ...(open === undefined ? [] : [open])].map((line) => `    ${line.replaceAll('\n', '\n      ')}`)];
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
