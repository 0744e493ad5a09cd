// Round trips between regions, as a matrix or as rows of from, to and rtt. Regions that the lab lacks are left out.

import { type Row, Table, TableError, headingOf } from '@netreel/network-history';
import { choices, readDuration } from '@netreel/text';

export interface OneWayDelay {
  readonly from: string;
  readonly to: string;
  readonly latencyNs: number;
}

interface Cell {
  readonly from: string | undefined;
  readonly to: string | undefined;
  readonly row: Row;
  readonly column: number;
  /** The heading that may name its unit. */
  readonly heading: string;
}

type NameOf = (label: string | undefined) => string | undefined;

const LIST_COLUMNS = [
  ['from', 'source', 'src'],
  ['to', 'destination', 'dst', 'target'],
  ['rtt', 'ping', 'latency'],
];
const EMPTY = /^(?:|-+|—|x|#?n\/?a|nan|null)$/i;

const listColumnOf = (cell: string): number => LIST_COLUMNS.findIndex((names) => names.includes(headingOf(cell).name));
const keyOf = (label: string): string => label.toLowerCase().replace(/[ _-]/g, '');

/** Each direction takes half of its own cell, or else of the opposite one. Throws a TableError. */
export function readRoundTrips(text: string, names: readonly string[]): OneWayDelay[] {
  const known = new Map(names.map((name) => [keyOf(name), name]));
  // A label may hold a region's code, as in "EU (Ireland) eu-west-1".
  const nameOf: NameOf = (label = '') =>
    known.get(keyOf(label)) ?? known.get(keyOf(/\b\w+(?:-\w+)+/.exec(label)?.[0] ?? ''));
  const list = Table.read(text, (cell) => listColumnOf(cell) >= 0 && !/[,;|]/.test(cell), LIST_COLUMNS.length);
  const listed = list ? listCells(list, nameOf).filter(({ from, to }) => from && to) : [];
  const table = listed.length > 0 ? list : Table.read(text, (cell) => nameOf(cell) !== undefined, 1);
  const delays = table ? delaysOf(table, listed.length > 0 ? listed : matrixCells(table, nameOf)) : [];
  if (delays.length > 0) return delays;
  throw new TableError(`expected a matrix whose first row and column name networks or hosts: ${choices(names)}`);
}

function listCells({ header, rows }: Table, nameOf: NameOf): Cell[] {
  const [from, to, column] = LIST_COLUMNS.map((_, kind) =>
    header.cells.findIndex((cell) => listColumnOf(cell) === kind),
  );
  const heading = `(${headingOf(header.cells[column!] ?? '').unit})`;
  return rows.map((row) => ({
    from: nameOf(row.cells[from!]),
    to: nameOf(row.cells[to!]),
    row,
    column: column!,
    heading,
  }));
}

function matrixCells({ header, rows }: Table, nameOf: NameOf): Cell[] {
  const targets = header.cells.map(nameOf);
  const heading = header.cells.find((cell) => cell !== '')!;
  return rows.flatMap((row) => {
    const from = row.cells.map(nameOf).find((name, column) => name !== undefined && targets[column] === undefined);
    return targets.map((to, column) => ({ from, to, row, column, heading }));
  });
}

function delaysOf(table: Table, cells: readonly Cell[]): OneWayDelay[] {
  const given = new Map<string, number>();
  for (const { from, to, row, column, heading } of cells) {
    if (from === undefined || to === undefined || EMPTY.test(row.cells[column] ?? '')) continue;
    const unit = /(?:[([_]|\bin )([un]?s|u?sec|(?:micro)?seconds)[)\]]?$/.exec(heading)?.[1] ?? 'ms';
    const ns = table.quantity(row, column, unit, readDuration);
    if ((given.get(`${from}\n${to}`) ?? ns) !== ns)
      throw new TableError(`a second round trip from ${from} to ${to}`, row.line);
    if (ns > 0) given.set(`${from}\n${to}`, ns);
  }
  const regions = [...new Set(cells.flatMap(({ from, to }) => [from ?? [], to ?? []].flat()))].sort();
  return regions.flatMap((from) =>
    regions.flatMap((to) => {
      const ns = given.get(`${from}\n${to}`) ?? given.get(`${to}\n${from}`);
      if (ns === undefined && from !== to) throw new TableError(`no round trip between ${from} and ${to}`);
      return ns === undefined ? [] : [{ from, to, latencyNs: Math.ceil(ns / 2) }];
    }),
  );
}
