// The constructor and the guards of records. The compiler checks names and fields against a table of `defineRecords`.
// None of them copies a record or inspects its fields at run time.

import type { AnyRecord, FieldValues, Json, RecordOf, RecordTable } from './schema.js';

/** The records of a table that have one of these names. */
export type RecordNamed<T extends RecordTable, Name extends keyof T> = Extract<RecordOf<T>, { readonly type: Name }>;

/** A `json` field takes any object, because no interface is assignable to `Json`. */
type GivenValues = Omit<FieldValues, 'json'> & { json: Json | object };

type GivenRecord<T extends RecordTable> = {
  [Name in keyof T]: { readonly type: Name } & {
    readonly [Field in keyof T[Name]['fields']]: GivenValues[T[Name]['fields'][Field]];
  };
}[keyof T];

/** Returns `record` itself, as a record of the table. The compiler does not see surplus fields within a spread. */
export function recordOf<T extends RecordTable>(_table: T, record: GivenRecord<NoInfer<T>>): RecordOf<T> {
  return record as unknown as RecordOf<T>;
}

/** Whether `body` is the table's record of this name. */
export function isRecord<T extends RecordTable, Name extends keyof T & string>(
  _table: T,
  body: AnyRecord,
  name: Name,
): body is RecordNamed<T, Name> {
  return body.type === name;
}

/** Whether `body` is any record of the table. Comparisons of its `type` then narrow it. */
export function isRecordIn<T extends RecordTable>(table: T, body: AnyRecord): body is RecordOf<T> {
  return Object.hasOwn(table, body.type);
}
