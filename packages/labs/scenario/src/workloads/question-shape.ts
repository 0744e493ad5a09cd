// The keys by which a workload asks a server that speaks no HTTP.

import { flawOfLine } from '@netreel/host';
import { z } from 'zod';
import { type Question, flawOfTurns, wordsOfTurns } from '@netreel/load';
import type { Mistake } from './session-plan.js';
import { text, whole, word } from '../values.js';

const TURNS_MAX = 20;

const turn = z.strictObject({
  send: text.optional().describe(String.raw`Bytes to send: a text with the escapes \xHH, \0, \t, \n, \r and \\`),
  expect: text.optional().describe('A regular expression that the bytes of the response must match'),
});

export const questionKeys = {
  'exchange': z
    .array(turn)
    .min(1)
    .max(TURNS_MAX)
    .optional()
    .describe('For tcp: what is sent and expected on each connection, in this order'),
  'run': word.optional().describe('For tcp: a shell line that probes the server, and must exit with 0'),
  'local-port': whole(1, 65_535)
    .optional()
    .describe('For run: a port of localhost that leads to the server, which must answer there'),
};

type Written = z.output<z.ZodObject<typeof questionKeys>> & { readonly [key in 'send' | 'via']?: unknown } & {
  readonly secrets?: readonly string[] | undefined;
};

export function questionOf(written: Written, to: string, mistake: Mistake): Question | undefined {
  const { exchange, run, 'local-port': localPort, secrets, via } = written;
  const [key, other] = (['exchange', 'run', 'send'] as const).filter((each) => written[each] !== undefined);
  if (localPort !== undefined && run === undefined) {
    throw mistake(['local-port'], 'local-port belongs to run');
  }
  if (key === undefined || key === 'send') return undefined;
  if (other !== undefined) throw mistake([other], 'give only one of exchange, run and send');
  if (!to.startsWith('tcp:')) throw mistake([key], `${key} belongs to tcp://`);
  if (run !== undefined && via !== undefined && localPort === undefined) {
    throw mistake(['via'], 'with run, via needs local-port');
  }
  const flaw = exchange ? flawOfTurns(exchange) : flawOfLine(run!)?.problem;
  if (flaw !== undefined) throw mistake([key], flaw);
  return exchange ?? { run: run!, localPort, secrets };
}

/** The last words of the command line of `load`. */
export const wordsOfQuestion = (question: Question): string[] =>
  'run' in question ? ['--ask', JSON.stringify(question)] : ['--', ...wordsOfTurns(question)];
