// The key `session` of a workload: a client program that keeps running, or the URL of a database.

import { flawOfLine } from '@netreel/host';
import { MARK_PLACEHOLDER, type SessionSource } from '@netreel/load';
import { z } from 'zod';
import { databaseLoginOf, isUrl } from './client-url.js';
import { word } from '../values.js';

/** A session outlives its operations, so it has none of their values. */
const OPERATION_VALUE = /\$\{?(key|value|old|from|to|amount|id)\b/;

/** Turns a reader, whose text says what is wrong, into a transform. */
const reading =
  <Given, Read extends object>(read: (given: Given) => Read | string) =>
  (given: Given, context: z.RefinementCtx): Read => {
    const found = read(given);
    if (typeof found !== 'string') return found;
    context.addIssue({ code: 'custom', message: found });
    return z.NEVER;
  };

export const databaseUrlShape = word.transform(reading(databaseLoginOf));

const programShape = z.strictObject({
  run: word.describe('The shell line that starts the program'),
  echo: word.optional().describe('For a program that Netreel does not know: a line that makes it print $mark'),
});

export const clientSessionShape = word.or(programShape).transform(reading(sessionSourceOf));

function sessionSourceOf(given: string | z.output<typeof programShape>): SessionSource | string {
  if (typeof given === 'string' && isUrl(given)) return databaseLoginOf(given);
  const { run, echo } = typeof given === 'string' ? { run: given, echo: undefined } : given;
  const stray = OPERATION_VALUE.exec(run)?.[1];
  if (stray !== undefined) return `$${stray} belongs to an operation; a session can use $target and $client`;
  if (echo?.includes(MARK_PLACEHOLDER) === false) return `echo must print ${MARK_PLACEHOLDER}`;
  return flawOfLine(run)?.problem ?? { kind: 'program', command: run.trim(), ...(echo !== undefined && { echo }) };
}
