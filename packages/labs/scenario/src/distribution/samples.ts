// Measured times: a list, a file with one in each line, or a column of a table.

import { Table, TableError } from '@netreel/network-history';
import { plainSpelling, readDuration } from '@netreel/text';
import type { Path } from '../source/checked.js';
import type { ScenarioSource } from '../source/position.js';
import type { WrittenDistribution } from './shape.js';

const NEEDS_COLUMN = 'this line may have several values; name the heading of the times by column';
/** The labels of the rows that spreadsheets and load testers put below their data. */
const SUMMARY = /^(?:(?:grand |sub)?totals?|sum|average|mean|aggregated):?$/i;

/** In nanoseconds and rising order, so that one draw picks the same rank from two sets of samples. */
export function readSamples(
  source: ScenarioSource,
  path: Path,
  samples: string | readonly string[],
  { column, unit }: WrittenDistribution,
): number[] {
  if (unit !== undefined && !isUnit(unit)) throw source.error([...path, 'unit'], 'expected a unit such as s, ms or us');
  if (typeof samples !== 'string') {
    const times = samples.map((sample, place) => {
      const ns = readDuration(/\d$/.test(sample) ? sample + (unit ?? '') : sample);
      if (typeof ns !== 'number') throw source.error([...path, 'samples', place], ns.problem);
      return ns;
    });
    return times.sort((a, b) => a - b);
  }
  const text = source.textOf(samples);
  if (text === undefined) throw source.error([...path, 'samples'], `there is no file ${samples}`);
  try {
    return (column === undefined ? timesOfLines(text, unit) : timesOfColumn(text, column, unit)).sort((a, b) => a - b);
  } catch (error) {
    if (!(error instanceof TableError)) throw error;
    throw source.error([...path, 'samples'], `${samples}${error.line ? `:${error.line}` : ''}: ${error.message}`);
  }
}

/** The lines are read as the first column of a table, whose header is added above them. */
function timesOfLines(text: string, unit: string | undefined): number[] {
  const lines = text.split(/\r\n?|\n/).map((line) => line.trim().replace(/^#(?![A-Z/0]+[!?]?$).*|[,;]$/, ''));
  const first = lines.findIndex((line) => line !== '');
  const heading = /^"?\p{L}/u.test(lines[first] ?? '') ? lines[first]! : '';
  // Only a single heading shows that a comma begins decimals.
  const wide = lines.findIndex((line, place) => (heading && place > first ? /[;|\t]/ : /[,;|\t]/).test(line));
  if (wide >= 0) throw new TableError(NEEDS_COLUMN, wide + 1);
  const rows = lines.map((line) => (line === heading ? '' : line));
  try {
    return timesOfColumn(['time|', ...rows].join('\n'), 'time', unit ?? unitIn(heading));
  } catch (error) {
    if (!(error instanceof TableError)) throw error;
    throw new TableError(error.message.replace('column "time": ', ''), error.line && error.line - 1);
  }
}

function timesOfColumn(text: string, heading: string, unit = unitIn(heading)): number[] {
  const isWanted = (cell: string): boolean => cell.toLowerCase() === plainSpelling(heading).toLowerCase();
  const table = Table.read(text, isWanted, 1);
  if (table === undefined) throw new TableError(`expected several columns, one with the heading "${heading}"`);
  if (table.rows.length === 0) throw new TableError('it has no times');
  const last = table.rows.at(-1)!;
  const label = last.cells.find((cell) => SUMMARY.test(cell));
  if (label !== undefined) throw new TableError(`the row "${label}" would count as a sample; remove it`, last.line);
  const column = table.header.cells.findIndex(isWanted);
  return table.rows.map((row) => {
    if (unit === undefined && /^(?=.*[1-9])[\d.,]+$/.test(row.cells[column] ?? '')) {
      throw new TableError('this time has no unit; add one beside samples, such as unit: ms', row.line);
    }
    return table.quantity(row, column, unit ?? '', readDuration);
  });
}

/** The unit that ends a heading such as `latency (ms)`. In `latency_min`, min is no unit. */
const unitIn = (heading: string): string | undefined =>
  /(?:^|[ _([/])([mun]?s|(?:milli|micro|nano)?seconds)[)\]"]*$/i.exec(plainSpelling(heading))?.[1];

const isUnit = (name: string): boolean => /^\p{L}+$/u.test(name) && typeof readDuration(`1${name}`) === 'number';
