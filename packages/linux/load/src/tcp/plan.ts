// What a workload asks a server that speaks no HTTP.

import { type JavaScriptExpression, javascriptExpression } from '@netreel/patterns';
import { bytesOf } from '@netreel/process';

export interface Turn {
  /** A text with the escapes of `unescapedBytes`. */
  readonly send?: string | undefined;
  /** A regular expression, in which each character stands for one byte. */
  readonly expect?: string | undefined;
}

export interface CommandQuestion {
  readonly run: string;
  /** A port of localhost that leads to the target. */
  readonly localPort?: number | undefined;
  readonly secrets?: readonly string[] | undefined;
}

export type Question = readonly Turn[] | CommandQuestion;

const ESCAPES: Readonly<Record<string, number>> = { 0: 0, 't': 9, 'n': 10, 'r': 13, '\\': 92 };

/** Reads words such as `send PING expect PONG`. A string says what is wrong. */
export function readTurns(words: readonly string[]): readonly Turn[] | string {
  const turns: Turn[] = [];
  for (let place = 0; place < words.length; place += 2) {
    const [verb, text] = words.slice(place, place + 2);
    if ((verb !== 'send' && verb !== 'expect') || text === undefined) {
      return 'send BYTES or expect EXPRESSION is wanted after the address';
    }
    turns.push({ [verb]: text });
  }
  return flawOfTurns(turns) ?? turns;
}

/** The words that `readTurns` reads. */
export const wordsOfTurns = (turns: readonly Turn[]): string[] =>
  turns.flatMap((turn) =>
    (['send', 'expect'] as const).flatMap((verb) => (turn[verb] === undefined ? [] : [verb, turn[verb]])),
  );

/** Reads the value of `--ask`. A string says what is wrong. */
export function readCommandQuestion(json: string | undefined): CommandQuestion | string | undefined {
  if (json === undefined) return undefined;
  const flaw = '--ask takes the plan that a workload of a scenario makes';
  try {
    const question = JSON.parse(json) as CommandQuestion;
    return typeof question.run === 'string' ? question : flaw;
  } catch {
    return flaw;
  }
}

export function flawOfTurns(turns: readonly Turn[]): string | undefined {
  for (const { send = '', expect } of turns) {
    if (/\\/.test(send.replace(/\\(x[\da-fA-F]{2}|[0tnr\\])/g, ''))) {
      return String.raw`send has the escapes \xHH, \0, \t, \n, \r and \\, and no others`;
    }
    try {
      if (expect !== undefined && expressionOf(expect).matches('')) {
        return `${expect} matches silence too`;
      }
    } catch (error) {
      return (error as Error).message;
    }
  }
  return turns.some(({ expect }) => expect !== undefined) ? undefined : 'an exchange needs expect';
}

export const expressionOf = (expect: string): JavaScriptExpression => javascriptExpression(expect, 's');

export function unescapedBytes(text: string): Uint8Array {
  return Uint8Array.from(
    text
      .split(/\\(x..|.)/)
      .flatMap((part, place) =>
        place % 2 === 0 ? [...bytesOf(part)] : (ESCAPES[part] ?? parseInt(part.slice(1), 16)),
      ),
  );
}
