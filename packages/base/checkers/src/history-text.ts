// A history as it is recorded: one line of JSON. Each read of a set or a list repeats the earlier values, so a list is
// delta-encoded against the last one from the same key and target. Order and duplicates are kept.
//
// After the result [1, 2, …, 40], the result [1, …, 20, 77, 21, …, 40] is the difference [[0, 20], 77, [20, 40]].

import type { ClientHistory, ClientOperation, Json } from './history.js';

/** A value, or a slice of the earlier list. */
type Piece = null | boolean | number | string | readonly [start: number, end: number];

interface StoredOperation extends ClientOperation {
  /** In place of `result`. Releases up to 0.8.0 wrote none. */
  readonly difference?: readonly Piece[];
}

/** A shorter list stays whole, and so readable in the records. */
const LIST_LENGTH_MIN = 32;
/** A slice of fewer values could take more characters than they do. */
const SLICE_LENGTH_MIN = 8;
/** So many scans of a list cost about as much as an index of it. */
const SCANS_MAX = 32;

export function encodeHistory(history: ClientHistory): string {
  const differences = new ReadDifferences();
  return `${JSON.stringify({ ...history, operations: history.operations.map((each) => differences.encode(each)) })}\n`;
}

export function decodeHistory(text: string): ClientHistory {
  const history = JSON.parse(text) as ClientHistory;
  if (!hasDifferences(text)) return history;
  const differences = new ReadDifferences();
  return { ...history, operations: history.operations.map((each) => differences.decode(each)) };
}

export const isHistoryText = (output: string): boolean => output.startsWith('{"data":') && output.endsWith('}\n');

/** A workload's output as users get it. */
export function withWholeReads(output: string): string {
  return isHistoryText(output) && hasDifferences(output) ? `${JSON.stringify(decodeHistory(output))}\n` : output;
}

const hasDifferences = (text: string): boolean => text.includes('"difference":[');

/** Takes the operations of one history in their order. */
export class ReadDifferences {
  private readonly lastLists = new Map<string, readonly Json[]>();

  encode(operation: ClientOperation): StoredOperation {
    const { result } = operation;
    if (!isLongList(result)) return operation;
    const base = this.lastLists.get(sourceOf(operation));
    this.lastLists.set(sourceOf(operation), result);
    const difference = base && differenceOf(result, base);
    return difference ? withFieldReplaced(operation, 'result', ['difference', difference]) : operation;
  }

  decode(stored: StoredOperation): ClientOperation {
    const list = stored.difference && listOf(stored.difference, this.lastLists.get(sourceOf(stored))!);
    const operation = list ? withFieldReplaced(stored, 'difference', ['result', list]) : stored;
    if (isLongList(operation.result)) this.lastLists.set(sourceOf(operation), operation.result);
    return operation;
  }
}

const sourceOf = ({ key, target }: ClientOperation): string => JSON.stringify([key, target]);

const isLongList = (result: Json | undefined): result is readonly Json[] =>
  Array.isArray(result) && result.length >= LIST_LENGTH_MIN;

/** The fields keep their order. */
function withFieldReplaced(operation: StoredOperation, name: string, field: [string, Json]): StoredOperation {
  const fields = Object.entries(operation).map((each) => (each[0] === name ? field : each));
  return Object.fromEntries(fields) as unknown as StoredOperation;
}

/** The pieces of `list`, found greedily; undefined if it has rows, or shares no slice with `base`. */
function differenceOf(list: readonly Json[], base: readonly Json[]): Piece[] | undefined {
  const placeOf = searchIn(base);
  const pieces: Piece[] = [];
  for (let at = 0, lastEnd = 0; at < list.length;) {
    const item = list[at] as Json;
    if (typeof item === 'object' && item !== null) return undefined;
    const start = base[lastEnd] === item ? lastEnd : placeOf(item);
    let length = 0;
    while (start >= 0 && at + length < list.length && list[at + length] === base[start + length]) length++;
    if (length < SLICE_LENGTH_MIN) {
      pieces.push(item);
      at++;
    } else {
      lastEnd = start + length;
      pieces.push([start, lastEnd]);
      at += length;
    }
  }
  return pieces.length < list.length ? pieces : undefined;
}

/** The function gives a place of an item in the list, or -1. */
function searchIn(list: readonly Json[]): (item: Json) => number {
  let scans = 0;
  let places: Map<Json, number> | undefined;
  return (item) => {
    scans++;
    if (scans <= SCANS_MAX) return list.indexOf(item);
    places ??= new Map(list.map((each, place) => [each, place]));
    return places.get(item) ?? -1;
  };
}

function listOf(difference: readonly Piece[], base: readonly Json[]): Json[] {
  const list: Json[] = [];
  for (const piece of difference) {
    if (typeof piece !== 'object' || piece === null) list.push(piece);
    else for (let at = piece[0]; at < piece[1] && at < base.length; at++) list.push(base[at] as Json);
  }
  return list;
}
