// The table of a search's properties, for a terminal and for a page.

import type { PropertySummary } from '@netreel/explore';
import { counted, visible } from '@netreel/text';
import { columns } from './table.js';
import { escaped } from './markup.js';

const ROWS_MAX = { terminal: 20, page: 1000 } as const;
const MARKS = { 'failed': '✗', 'never reached': '!', 'passed': '✓' } as const;

/** `properties` are sorted, the worst first. */
export function propertyLines(properties: readonly PropertySummary[]): string[] {
  if (properties.length === 0) return [];
  const rows = properties.slice(0, ROWS_MAX.terminal).map((each) => ['', ...cellsOf(each)]);
  return [
    `Properties: ${tally(properties)}`,
    ...columns(rows).trimEnd().split('\n'),
    ...restOf(properties, ROWS_MAX.terminal).map((line) => `  ${line}`),
  ];
}

export function propertySection(properties: readonly PropertySummary[] = []): string {
  if (properties.length === 0) return '';
  const row = (tag: string, cells: readonly string[]): string =>
    `<tr>${cells.map((cell) => `<${tag}>${escaped(cell)}</${tag}>`).join('')}</tr>`;
  const rows = properties.slice(0, ROWS_MAX.page).map((each) => row('td', cellsOf(each)));
  const table = `<table>${row('th', ['Status', 'Reached in', 'Kind', 'Name'])}${rows.join('')}</table>`;
  const notes = [tally(properties), ...restOf(properties, ROWS_MAX.page)].join('; ');
  return `<section><h2>Properties</h2><p>${notes}</p><div class="table">${table}</div></section>`;
}

function cellsOf({ name, kind, status, runs }: PropertySummary): string[] {
  return [`${MARKS[status]} ${status}`, counted(runs, 'run'), kind, visible(name).replaceAll('\n', ' ')];
}

function tally(properties: readonly PropertySummary[]): string {
  return Object.keys(MARKS)
    .flatMap((status) => {
      const { length } = properties.filter((each) => each.status === status);
      return length === 0 ? [] : `${length} ${status}`;
    })
    .join(', ');
}

function restOf({ length }: readonly PropertySummary[], shown: number): string[] {
  return length > shown ? [`${length - shown} more are in the output of --json`] : [];
}
