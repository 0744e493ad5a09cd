// Identifies the code of this process. Jobs go only to workers of the submitter's build.

import { CODE_VERSION } from '@netreel/lab';
import { buildHash } from '@netreel/runtime';

/** Set by the bundler: a hash of all sources. `buildHash` leaves out checks and searches, which decide results too. */
declare const NETREEL_SOURCES: string | undefined;

export function buildName(): string {
  return `${CODE_VERSION}-${typeof NETREEL_SOURCES === 'undefined' ? `${buildHash()}-unbundled` : NETREEL_SOURCES}`;
}
