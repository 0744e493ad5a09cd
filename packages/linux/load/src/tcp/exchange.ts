// Sends bytes on a connection, and awaits the expected answers.

import type { TcpSocket } from '@netreel/kernel';
import { type Match, unlessGivenUp } from '@netreel/patterns';
import type { Sys } from '@netreel/process';
import { type ReadFailure, receiveSome } from '@netreel/programs';
import type { Operation } from '@netreel/sim';
import type { Deadline } from '../deadline.js';
import { inWords } from '../reasons.js';
import { type Turn, expressionOf, unescapedBytes } from './plan.js';

const ANSWER_BYTES_MAX = 65_536;
const SHOWN_LENGTH_MAX = 100;

/** Why the exchange failed. */
export function* exchange(
  sys: Sys,
  socket: TcpSocket,
  turns: readonly Turn[],
  deadline: Deadline,
): Operation<string | undefined> {
  let unread = '';
  let unsent: ReadFailure | undefined;
  for (const { send, expect } of turns) {
    if (send !== undefined) {
      unsent ??= yield* deadline.send(sys, socket, unescapedBytes(send));
      // The rest of an earlier answer is no answer to this message.
      unread = '';
    }
    // A server may close the connection before the client's farewell.
    if (expect === undefined) continue;
    if (unsent !== undefined) return inWords(unsent);
    const search = (text: string) =>
      unlessGivenUp<Match | string | undefined>(() => expressionOf(expect).find(text), String);
    let match = search(unread);
    for (; match === undefined; match = search(unread)) {
      if (unread.length >= ANSWER_BYTES_MAX) return unexpected(unread);
      const piece = yield* receiveSome(sys, socket, deadline.at);
      if (typeof piece === 'string' || piece.length === 0) {
        return unread === '' ? inWords(typeof piece === 'string' ? piece : 'cut') : unexpected(unread);
      }
      for (const byte of piece) unread += String.fromCharCode(byte);
    }
    if (typeof match === 'string') return match;
    unread = unread.slice(match.to);
  }
  return undefined;
}

const unexpected = (answer: string): string =>
  `Unexpected answer: ${
    answer
      .replace(/[^!-~]+/g, ' ')
      .trim()
      .slice(0, SHOWN_LENGTH_MAX) || 'no text'
  }`;
