// Finds replaced fields that may be a program's own placeholders, such as Spring's `${server.address}`.
// Releases before 0.8.0 left every reference with a dot as it was.

import { flawOfLine } from '@netreel/host';
import type { Place } from './written.js';

export interface ReplacedField {
  /** As written, such as `${server.address}`. */
  readonly reference: string;
  /** The part before the first dot. */
  readonly name: string;
  readonly source: 'host' | 'mapping' | 'other';
  readonly text: string;
  readonly at: Place;
  /** Whether the text is data for a program, such as a file. */
  readonly isContent: boolean;
  /** Whether the text keeps another field of that name, such as `${server.port}`. */
  readonly hasUnknownSibling: boolean;
}

/** One warning for each reference. `usedWhole` has the variables that are some key's whole value. */
export function ambiguousFields(fields: readonly ReplacedField[], usedWhole: ReadonlySet<string>): string[] {
  // Programs rarely number their settings, and a mapping without another use is there for its fields.
  const mayCollide = ({ source, name }: ReplacedField): boolean =>
    source === 'host' ? !/\d$/.test(name) : source === 'mapping' && usedWhole.has(name);
  const areIntended = fields.some((field) => !mayCollide(field) || !worksUnreplaced(field));
  const warnings = new Map<string, string>();
  for (const { reference, name, source, at, hasUnknownSibling } of fields) {
    if (warnings.has(reference) || (areIntended && !hasUnknownSibling)) continue;
    const value = source === 'host' ? `the address of the host ${name}` : `a value from the variable ${name}`;
    const place = `${at.file.name}:${at.file.lineOf(at.offset)}`;
    warnings.set(reference, `${place}: ${reference} is replaced by ${value}; ${escapeAdvice(reference)}`);
  }
  return [...warnings.values()];
}

/** A variable's value is not expanded again, so this escape means the same in every release. */
export const escapeAdvice = (reference: string): string =>
  `to keep it for your program, write \${dollar}${reference.slice(1)} with vars: { dollar: $ }`;

/** Neither a setting nor a shell takes a name with a dot, unless it is quoted. */
function worksUnreplaced({ text, isContent }: ReplacedField): boolean {
  const scripts = [...text.matchAll(/\b(?:ba)?sh -c '([^']*)'/g)].map(([, script]) => script!);
  return isContent || [text, ...scripts].every((line) => flawOfLine(line) === undefined);
}
