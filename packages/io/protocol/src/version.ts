// Which schema a history was written with. The first part changes when old readers can no longer read; the second
// whenever any record changes at all.

import { createHash } from 'node:crypto';
import { controlMessages } from './control.js';
import { protoFiles } from './proto-text.js';
import { rooms } from './rooms.js';

/** The history formats that this code reads. It writes the last one. */
export const SCHEMA_GENERATIONS: readonly string[] = ['v1', 'v2', 'v3', 'v4', 'v5', 'v6', 'v7', 'v8', 'v9', 'v10',
  'v11'];

/** Put in by the bundler, which saves each run the writing of the schema. */
declare const NETREEL_SCHEMA: string | undefined;

/** `v11-` and eight digits that depend on every table. */
export function schemaVersion(): string {
  if (typeof NETREEL_SCHEMA !== 'undefined') return NETREEL_SCHEMA;
  const hash = createHash('sha256');
  // What the conductor says is no history.
  const files = [...protoFiles(rooms, controlMessages)].filter(([name]) => !name.endsWith('control.proto'));
  for (const [name, text] of files.sort(([a], [b]) => (a < b ? -1 : 1))) hash.update(name).update(text);
  return `${SCHEMA_GENERATIONS.at(-1)!}-${hash.digest('hex').slice(0, 8)}`;
}

/** Whether this code can read what was written with `version`. */
export function readsSchema(version: string): boolean {
  return SCHEMA_GENERATIONS.includes(version.split('-')[0]!);
}
