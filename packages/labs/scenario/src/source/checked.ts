// A value of a scenario checked by its shape: every mistake is told where it stands, in the words of the file.

import { didYouMean } from '@netreel/text';
import { ZodArray, ZodObject, ZodRecord, ZodUnion, type z } from 'zod';
import { EXIT, UserError } from '@netreel/errors';
import { adviceOnOtherWord } from './other-words.js';
import type { ScenarioSource } from './position.js';

export type Path = readonly PropertyKey[];

export function checked<T extends z.ZodType>(source: Pick<ScenarioSource, 'error'>, path: Path, shape: T,
  value: unknown): z.output<T> {
  const read = shape.safeParse(value);
  if (read.success) return read.data;
  throw new UserError(EXIT.wrong, problemsOf(read.error.issues, shape, value)
    .map(({ at, problem }) => source.error([...path, ...at], problem).message).join('\n'));
}

interface Problem {
  readonly at: Path;
  readonly problem: string;
}

/** What is wrong with `value`, which does not have this shape. `under`: from where the issues count their paths. */
export function problemsOf(issues: readonly z.core.$ZodIssue[], shape: z.ZodType, value: unknown,
  under: Path = []): readonly Problem[] {
  return issues.flatMap((issue): readonly Problem[] => {
    const at = [...under, ...issue.path];
    if (issue.code === 'unrecognized_keys') {
      const known = keysAt(shape, at);
      return issue.keys.map((key) => ({ at: [...at, key],
        problem: `unrecognized key: "${key}"${adviceOnOtherWord(key, known) ?? didYouMean(key, known)}` }));
    }
    if (issue.code === 'invalid_union' && isOwn(issue.message) && valueAt(value, at) !== undefined) {
      const inner = nearest(issue.errors);
      if (inner !== undefined) return problemsOf(inner, shape, value, at);
    }
    return [{ at, problem: problemOf(issue, at, valueAt(value, at)) }];
  });
}

/** Whether a message is the library's, and not one of a shape. */
const isOwn = (message: string): boolean => /^(Invalid|Too (small|big)|Unrecognized)/.test(message);

/** Of a value that may be several things, the one that it comes nearest to: where the mistake lies deepest. */
function nearest(forms: readonly (readonly z.core.$ZodIssue[])[]): readonly z.core.$ZodIssue[] | undefined {
  const rank = ([first]: readonly z.core.$ZodIssue[]): number => (first === undefined ? -1
    : first.path.length * 10 + (first.code === 'unrecognized_keys' ? 10 : 0) + (isOwn(first.message) ? 0 : 5)
      + (first.code === 'invalid_type' ? 0 : 1));
  return forms.filter((issues) => issues.length > 0).sort((a, b) => rank(b) - rank(a))[0];
}

function problemOf(issue: z.core.$ZodIssue, at: Path, value: unknown): string {
  const key = at.filter((part) => typeof part === 'string').at(-1);
  const name = key === undefined ? 'a value' : String(key);
  if (!isOwn(issue.message)) return issue.message.charAt(0).toLowerCase() + issue.message.slice(1);
  if (value === undefined) return `${name} is missing`;
  if (value === null) return `${name} is empty`;
  switch (issue.code) {
    case 'invalid_type': return `expected ${KINDS[issue.expected] ?? issue.expected}, not ${shown(value)}`;
    case 'invalid_value': return `${shown(value)} is not one of ${issue.values.join(', ')}${
      didYouMean(String(value), issue.values.map(String))}`;
    case 'too_small': return `expected ${unitOf(issue.origin)}${String(issue.minimum)} or more, not ${shown(value)}`;
    case 'too_big': return `expected ${unitOf(issue.origin)}${String(issue.maximum)} or less, not ${shown(value)}`;
    case 'invalid_union': return `${shown(value)} is not allowed here`;
    default: return issue.message.charAt(0).toLowerCase() + issue.message.slice(1);
  }
}

const KINDS: Readonly<Record<string, string>> = { string: 'a text', number: 'a number', int: 'a whole number',
  boolean: 'true or false', array: 'a list, with a dash in front of each item or as [a, b]',
  object: 'a mapping, such as { key: value }', record: 'a mapping, such as { key: value }', tuple: 'a list of two' };

const unitOf = (origin: string): string => (origin === 'array' ? 'a list of ' : '');

function shown(value: unknown): string {
  if (Array.isArray(value)) return value.length === 0 ? 'an empty list' : 'a list';
  if (typeof value === 'object' && value !== null) return 'a mapping';
  const text = JSON.stringify(value) ?? 'nothing';
  return text.length > 80 ? `${text.slice(0, 80)}…` : text;
}

function valueAt(value: unknown, path: Path): unknown {
  return path.reduce<unknown>((inner, part) => (inner as Record<PropertyKey, unknown> | undefined | null)?.[part],
    value);
}

/** Names that may stand in the mapping under a path. */
function keysAt(shape: z.ZodType, path: Path): readonly string[] {
  let forms = formsOf(shape);
  for (const part of path) {
    forms = forms.flatMap((form) => {
      const inner = form instanceof ZodObject ? (form.shape as Record<string, z.ZodType>)[String(part)]
        : form instanceof ZodArray ? form.element as z.ZodType
          : form instanceof ZodRecord ? form.valueType as z.ZodType : undefined;
      return inner === undefined ? [] : formsOf(inner);
    });
  }
  return forms.flatMap((form) => (form instanceof ZodObject ? Object.keys(form.shape as object) : []));
}

/** What may be written for a shape: without what only says that it may be left out, or what becomes of it. */
function formsOf(shape: z.ZodType): readonly z.ZodType[] {
  const { innerType, in: input } = shape.def as unknown as { innerType?: z.ZodType; in?: z.ZodType };
  const inner = innerType ?? input;
  if (inner !== undefined) return formsOf(inner);
  return shape instanceof ZodUnion ? (shape.options as readonly z.ZodType[]).flatMap(formsOf) : [shape];
}

/** Keys without a value are left out, as the exact types want it. */
export function withoutUndefined<T extends object>(value: T): { [K in keyof T]: Exclude<T[K], undefined> } {
  return Object.fromEntries(Object.entries(value)
    .filter(([, each]) => each !== undefined)) as { [K in keyof T]: Exclude<T[K], undefined> };
}
