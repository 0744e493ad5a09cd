// A table as people and spreadsheets save it: with any usual separator, a title above it, and decimal commas.

import { CsvError, parse } from 'csv-parse/sync';
import { type Spelled, plainSpelling } from '../spelling.js';

/** A mistake in a file of `underlay`. `line` counts from 1. */
export class TableError extends Error {
  constructor(
    message: string,
    readonly line?: number,
  ) {
    super(message);
  }

  /** The message, with its place in front. */
  within(file: string): string {
    return `${file}${this.line === undefined ? '' : `:${this.line}`}: ${this.message}`;
  }
}

/** A text that may be too long to hold. */
export interface Text {
  readonly size: number;
  /** Enough of its beginning to tell its format. */
  readonly head: string;
  /** Each ends with a line. Each call begins anew. */
  pieces(): Iterable<string>;
}

export const textOf = (text: string): Text => ({ size: text.length, head: text.slice(0, 1 << 16), pieces: () => [text] });

export interface Row {
  readonly line: number;
  readonly cells: readonly string[];
}

export const ROWS_MAX = 100_000;
/** The header is among so many rows at the top. */
const TOP_ROWS = 30;
/** A spreadsheet's error, such as #REF!, is none. */
const COMMENT = /^(?:#(?![A-Z/0#]+[!?]?$)|```)/;
const DELIMITERS = [',', ';', '\t', '|', ' '];
/** Numbers whose comma, or whose point, can only begin decimals. */
const DECIMAL_COMMA = /^\+?(?:0,\d+|[\d.]+,(?:\d\d?|\d{4,})|(?:\d{4,}|\d+\.\d{3}),\d+)(?![\d,.])/;
const DECIMAL_POINT = /^\+?(?:0?\.\d+|[\d,]+\.(?:\d\d?|\d{4,})|(?:\d{4,}|\d+,\d{3})\.\d+)(?![\d,.])/;
/** Digits in groups of three, and the sign that parts the groups. */
const GROUPED = /^\+?[1-9]\d{0,2}([.,'’ ])\d{3}(?:\1\d{3})*(?!\d)/;

export class Table {
  private readonly hasDecimalCommas: boolean;
  private readonly hasDecimalPoints: boolean;

  /** The header is the first row with the most cells that `isHeading` knows. Undefined if none has `least`. */
  static read(text: string, isHeading: (cell: string) => boolean, least: number): Table | undefined {
    let best: { header: Row; delimiter: string; count: number } | undefined;
    for (const delimiter of DELIMITERS) {
      // Spaces also part the words of a title.
      if (delimiter === ' ' && best !== undefined) break;
      for (const header of rowsOf(text, delimiter, true)) {
        const count = header.cells.filter(isHeading).length;
        if (header.cells.length > 1 && count > (best?.count ?? least - 1)) best = { header, delimiter, count };
      }
    }
    if (best === undefined) return undefined;
    const { header, delimiter } = best;
    const rows = rowsOf(text, delimiter, false).filter(
      ({ line, cells }) => line > header.line && !COMMENT.test(cells[0]!) && cells.join() !== header.cells.join(),
    );
    if (rows.length > ROWS_MAX) throw new TableError(`a table has at most ${ROWS_MAX} rows`);
    const wide = rows.find(({ cells }) => cells.slice(header.cells.length).some((cell) => cell !== ''));
    if (wide !== undefined) {
      const advice = delimiter === ',' ? '; write numbers with a decimal point, and no thousands separator' : '';
      throw new TableError(`this row has more cells than the header in line ${header.line}${advice}`, wide.line);
    }
    return new Table(header, rows, delimiter);
  }

  private constructor(
    readonly header: Row,
    readonly rows: readonly Row[],
    private readonly delimiter: string,
  ) {
    const has = (number: RegExp): boolean => rows.some(({ cells }) => cells.some((cell) => number.test(cell)));
    this.hasDecimalCommas = has(DECIMAL_COMMA);
    this.hasDecimalPoints = has(DECIMAL_POINT);
  }

  /** The quantity in a cell. `unit` applies if the cell has none. */
  quantity({ line, cells }: Row, column: number, unit: string, read: (text: string) => Spelled): number {
    const cell = cells[column] ?? '';
    const wrong = (problem: string) =>
      new TableError(`column ${JSON.stringify(this.header.cells[column])}: ${problem}`, line);
    const [grouped = '', sign = ''] = GROUPED.exec(cell) ?? [];
    const rest = cell.slice(grouped.length);
    const whole = grouped.replaceAll(sign, '');
    // A single point or comma may begin decimals.
    const isSingle = /^\+?\d+[.,]\d+$/.test(grouped) && !/^[.,]/.test(rest);
    if (isSingle && this.isAmbiguous(grouped)) {
      const decimal = `${grouped.replace(',', '.')}0`.replace(/\.?0+$/, '').replace(/\.\d{3}$/, '$&0');
      throw wrong(`${JSON.stringify(cell)} is ambiguous; write ${whole}${rest} or ${decimal}${rest}`);
    }
    const plain = isSingle || rest.startsWith(sign) ? cell : `${whole}${rest}`;
    const [, digits, ownUnit] = /^\+?((?:\d+(?:[.,]\d*)?|\.\d+)(?:e[-+]?\d+)?) ?([a-z%/]*)$/i.exec(plain) ?? [];
    if (digits === undefined) throw wrong(`expected a number of 0 or more, not ${JSON.stringify(cell)}`);
    const number = Number(digits.replace(',', '.'));
    if (number === 0) return 0;
    if (!ownUnit && !unit)
      throw wrong(`${cell} has no unit; name one as in time (s), rate (Mbit/s), delay (ms), loss (%)`);
    const value = read(`${number.toFixed(9).replace(/\.?0+$/, '')}${ownUnit || unit}`);
    if (typeof value !== 'number') throw wrong(value.problem);
    return value;
  }

  /** Whether the point of `8.000`, or the comma of `8,000`, may part thousands. */
  private isAmbiguous(number: string): boolean {
    if (number.includes(',')) return !this.hasDecimalCommas;
    if (this.hasDecimalCommas || this.hasDecimalPoints) return this.hasDecimalCommas;
    // Spreadsheets use semicolons where the comma begins decimals. Tabs also come from programs that print 12.345.
    return this.delimiter === ';' || (this.delimiter === '\t' && number.endsWith('00'));
  }
}

/** Parts `rate (Mbit/s)` or `delay_ms` into a name in lower case and the rest, which may be a unit. */
export function headingOf(cell: string): { readonly name: string; readonly unit: string } {
  const words = cell.replace(/^(?:# ?|@)?(?:packet|one.way)?[ _-]?/i, '').replace(/^round.?trip(?:.time)?/i, 'rtt');
  const [, name = '', rest = ''] = /^([A-Z]?[a-z]+|[A-Z]+)(.*)$/.exec(words) ?? [];
  const unit = rest
    .replace(/[()[\]_]/g, ' ')
    .replace(/^[ ,/-]*(?:in )?/, '')
    .trim();
  return { name: name.toLowerCase(), unit: unit.replace(/ (?:per )?s$/i, '/s').replace(/^pct$/i, '%') };
}

function rowsOf(text: string, delimiter: string, isTop: boolean): Row[] {
  const rows: Row[] = [];
  try {
    parse(delimiter === ' ' ? text.replace(/[ \t]+/g, ' ').replace(/^# /gm, '') : text, {
      delimiter,
      record_delimiter: ['\r\n', '\n', '\r'],
      relax_column_count: true,
      relax_quotes: true,
      skip_records_with_empty_values: true,
      to: isTop ? TOP_ROWS : 2 * ROWS_MAX,
      on_record: (cells, { lines }) => {
        rows.push({ line: lines, cells: cells.map((cell) => plainSpelling(cell).replace(/^"(.*)"$/, '$1')) });
        return cells;
      },
    });
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    // At the top, the delimiter is only a guess.
    if (!isTop) throw new TableError(error.message);
  }
  return rows;
}
