// The JSON of a control message. Each host sends each table entry dozens of times, so its bytes are made only once.

import type { TableEntry } from '@netreel/networkdb';
import { gossipMessages } from '@netreel/networkdb/records';
import { bytesOf } from '@netreel/process';
import { type AnyRecord, type RecordNamed, isRecord } from '@netreel/sim';
import { concatBytes } from '@netreel/wire';
import type { AddressedMessage } from './message.js';

type WithEntries = Pick<RecordNamed<typeof gossipMessages, 'TableEntriesSent'>, 'entries'>;

/** A JSON string has no bare quote, so only a key can match. */
const ENTRIES_START = '"entries":[';

/** Each begins with a comma. */
const entryBytes = new WeakMap<TableEntry, Uint8Array>();

/** The bytes of `prefix` and `JSON.stringify([from, to, body])`. */
export function messageJson(prefix: string, { from, to, body }: AddressedMessage): Uint8Array {
  const lists: (readonly TableEntry[])[] = [];
  const text = prefix + JSON.stringify([from, to, withoutEntries(body, lists)]);
  if (lists.length === 0) return bytesOf(text);
  const frame = text.split(ENTRIES_START);
  const pieces: Uint8Array[] = [];
  for (const [place, entries] of lists.entries()) {
    pieces.push(bytesOf(frame[place]! + ENTRIES_START));
    entries.forEach((entry, at) => pieces.push(at === 0 ? bytesOfEntry(entry).subarray(1) : bytesOfEntry(entry)));
  }
  pieces.push(bytesOf(frame.at(-1)!));
  return concatBytes(pieces);
}

/** Empties each list of table entries in a copy of `body`, and adds that list to `lists`. */
function withoutEntries(body: AnyRecord, lists: (readonly TableEntry[])[]): object {
  const emptied = (holder: WithEntries): WithEntries => {
    lists.push(holder.entries as unknown as readonly TableEntry[]);
    return { ...holder, entries: [] };
  };
  if (isRecord(gossipMessages, body, 'TableEntriesSent')) return emptied(body);
  if (isRecord(gossipMessages, body, 'TableSyncAnswered') || isRecord(gossipMessages, body, 'TableSyncReturned')) {
    return { ...body, tables: (body.tables as readonly WithEntries[]).map(emptied) };
  }
  return body;
}

function bytesOfEntry(entry: TableEntry): Uint8Array {
  let bytes = entryBytes.get(entry);
  if (bytes === undefined) entryBytes.set(entry, (bytes = bytesOf(`,${JSON.stringify(entry)}`)));
  return bytes;
}
