// A table as people and spreadsheets save it: with any usual separator, a title above it, and decimal commas.

import { type Spelled, plainSpelling } from '@netreel/text';
import { CsvError, parse } from 'csv-parse/sync';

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

/** A cell with two meanings. The other cells of its column may have been misread, so it refuses the whole file. */
export class Ambiguity extends TableError {}

/** A text that may be too long to hold. */
export interface Text {
  readonly size: number;
  /** Enough of its beginning to tell its format. */
  readonly head: string;
  /** Each ends with a line. Each call begins anew. */
  pieces(): Iterable<string>;
}

export const textOf = (text: string): Text => ({
  size: text.length,
  head: text.slice(0, 1 << 16),
  pieces: () => [text],
});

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

const PLAIN = /^\d{1,15}(?:\.\d+)?$/;
const KNOWN_CELLS_MAX = 10_000;
/** A piece with any of these needs the full parser. */
const NOT_SIMPLE = /[^\t\n\r !#-~]| {2}|\r(?!\n)/;

export class Table {
  private allRows: Row[] | undefined;
  private decimals: { hasCommas: boolean; hasPoints: boolean } | undefined;

  /** The header is the first row with the most cells that `isHeading` knows. Undefined if none has `least`. */
  static read(given: string | Text, isHeading: (cell: string) => boolean, least: number): Table | undefined {
    const text = typeof given === 'string' ? textOf(given) : given;
    let best: { header: Row; delimiter: string; count: number } | undefined;
    for (const delimiter of DELIMITERS) {
      // Spaces also part the words of a title.
      if (delimiter === ' ' && best !== undefined) break;
      for (const header of parsedRows(text.head, delimiter, 0, TOP_ROWS)) {
        const count = header.cells.filter(isHeading).length;
        if (header.cells.length > 1 && count > (best?.count ?? least - 1)) best = { header, delimiter, count };
      }
    }
    return best && new Table(best.header, text, best.delimiter);
  }

  private constructor(
    readonly header: Row,
    private readonly text: Text,
    private readonly delimiter: string,
  ) {}

  /** Of a table that is small enough to hold. Throws a TableError. */
  get rows(): readonly Row[] {
    if (this.allRows !== undefined) return this.allRows;
    const rows: Row[] = [];
    for (const row of this.eachRow())
      if (rows.push(row) > ROWS_MAX) throw new TableError(`a table has at most ${ROWS_MAX} rows`);
    return (this.allRows = rows);
  }

  /** Throws a TableError. */
  *eachRow(): Generator<Row, void> {
    for (const row of this.anyRows()) yield this.checked(row);
  }

  /** With those that do not fit the header. Throws a TableError. */
  *anyRows(): Generator<Row, void> {
    const { header, delimiter } = this;
    for (const rows of rowsByPiece(this.text, delimiter)) {
      for (const row of rows) {
        const { line, cells } = row;
        if (line <= header.line || COMMENT.test(cells[0]!)) continue;
        if (cells[0] === header.cells[0] && cells.join() === header.cells.join()) continue;
        yield row;
      }
    }
  }

  /** Throws a TableError. */
  checked(row: Row): Row {
    const { header, delimiter } = this;
    if (row.cells.findLastIndex((cell) => cell !== '') < header.cells.length) return row;
    const advice = delimiter === ',' ? '; write numbers with a decimal point, and no thousands separator' : '';
    throw new TableError(`this row has more cells than the header in line ${header.line}${advice}`, row.line);
  }

  /** As `quantity`, for a column of many rows, in which most cells repeat. */
  quantities(column: number, unit: string, read: (text: string) => Spelled): (row: Row) => number {
    const known = new Map<string, number>();
    const perUnit = read(`1${unit}`);
    return (row) => {
      const cell = row.cells[column] ?? '';
      let value = known.get(cell);
      if (value !== undefined) return value;
      // Times and raw values do not repeat, but most are plain numbers. A share has a limit to check.
      if (known.size >= KNOWN_CELLS_MAX && typeof perUnit === 'number' && unit !== '%' && PLAIN.test(cell))
        if (!(GROUPED.test(cell) && this.isAmbiguous(cell))) return Math.round(Number(cell) * perUnit);
      value = this.quantity(row, column, unit, read);
      if (known.size < KNOWN_CELLS_MAX) known.set(cell, value);
      return value;
    };
  }

  /** The quantity in a cell. `unit` applies if the cell has none. */
  quantity({ line, cells }: Row, column: number, unit: string, read: (text: string) => Spelled): number {
    const cell = cells[column] ?? '';
    const wrong = (problem: string, Kind = TableError) =>
      new Kind(`column ${JSON.stringify(this.header.cells[column])}: ${problem}`, line);
    const [grouped = '', sign = ''] = GROUPED.exec(cell) ?? [];
    const rest = cell.slice(grouped.length);
    const whole = grouped.replaceAll(sign, '');
    // A single point or comma may begin decimals.
    const isSingle = /^\+?\d+[.,]\d+$/.test(grouped) && !/^[.,]/.test(rest);
    if (isSingle && this.isAmbiguous(grouped)) {
      const decimal = `${grouped.replace(',', '.')}0`.replace(/\.?0+$/, '').replace(/\.\d{3}$/, '$&0');
      throw wrong(`${JSON.stringify(cell)} is ambiguous; write ${whole}${rest} or ${decimal}${rest}`, Ambiguity);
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
    const { hasCommas, hasPoints } = (this.decimals ??= this.decimalSigns());
    if (number.includes(',')) return !hasCommas;
    if (hasCommas || hasPoints) return hasCommas;
    // Spreadsheets use semicolons where the comma begins decimals. Tabs also come from programs that print 12.345.
    return this.delimiter === ';' || (this.delimiter === '\t' && number.endsWith('00'));
  }

  private decimalSigns(): { hasCommas: boolean; hasPoints: boolean } {
    const signs = { hasCommas: false, hasPoints: false };
    for (const { line, cells } of this.anyRows()) {
      if (line > ROWS_MAX) break;
      signs.hasCommas ||= cells.some((cell) => DECIMAL_COMMA.test(cell));
      signs.hasPoints ||= cells.some((cell) => DECIMAL_POINT.test(cell));
    }
    return signs;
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

function* rowsByPiece(text: Text, delimiter: string): Generator<Row[], void> {
  let [linesBefore, open] = [0, ''];
  for (const piece of text.pieces()) {
    const whole = open + piece;
    // A quoted cell may go on in the next piece.
    open = open === '' && piece.includes('"') && piece.split('"').length % 2 === 0 ? piece : '';
    if (open !== '') continue;
    const lines = whole.split(whole.includes('\r') ? /\r\n?|\n/ : '\n');
    const isSimple = delimiter !== ' ' && !NOT_SIMPLE.test(whole);
    yield isSimple ? splitRows(lines, delimiter, linesBefore) : parsedRows(whole, delimiter, linesBefore);
    linesBefore += lines.length - 1;
  }
  yield parsedRows(open, delimiter, linesBefore);
}

/** Ten times as fast as the parser. */
function splitRows(lines: readonly string[], delimiter: string, linesBefore: number): Row[] {
  return lines
    .map((text, place) => ({ line: linesBefore + place + 1, cells: text.split(delimiter).map((cell) => cell.trim()) }))
    .filter(({ cells }) => cells.some((cell) => cell !== ''));
}

/** `most` is given for the top of a file, where the delimiter is only a guess. */
function parsedRows(text: string, delimiter: string, linesBefore: number, most?: number): Row[] {
  const rows: Row[] = [];
  const plain = (cell: string): string =>
    /^[!#-~]*$/.test(cell) ? cell : plainSpelling(cell).replace(/^"(.*)"$/, '$1');
  try {
    parse(delimiter === ' ' ? text.replace(/[ \t]+/g, ' ').replace(/^# /gm, '') : text, {
      delimiter,
      record_delimiter: ['\r\n', '\n', '\r'],
      relax_column_count: true,
      relax_quotes: true,
      skip_records_with_empty_values: true,
      ...(most !== undefined && { to: most }),
      on_record: (cells, { lines }) => {
        rows.push({ line: linesBefore + lines, cells: cells.map(plain) });
        return cells;
      },
    });
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    const message = error.message.replace(/(?<=line )\d+/, (line) => `${linesBefore + Number(line)}`);
    if (most === undefined) throw new TableError(message);
  }
  return rows;
}
