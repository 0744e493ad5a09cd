// Reading an engine's answers without trusting them: what is missing or of another kind reads as empty.

import type { Json } from '@netreel/sim';

export type JsonRecord = { readonly [key: string]: Json | undefined };

export function recordOf(value: Json | undefined): JsonRecord {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as JsonRecord) : {};
}

export function listOf(value: Json | undefined): readonly Json[] {
  return Array.isArray(value) ? value : [];
}

export function textOf(value: Json | undefined): string {
  return typeof value === 'string' ? value : '';
}

export function numberOf(value: Json | undefined): number {
  return typeof value === 'number' ? value : 0;
}

/** Follows the names into nested objects. */
export function dig(value: Json | undefined, ...names: readonly string[]): Json | undefined {
  let found = value;
  for (const name of names) found = recordOf(found)[name];
  return found;
}

/** A JSON object of these entries; a later one of the same name wins. */
export function jsonRecord(entries: Iterable<readonly [string, Json]>): JsonRecord {
  return Object.fromEntries(entries);
}
