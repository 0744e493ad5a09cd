// The key by which a workload holds a WebSocket or an event stream.

import { z } from 'zod';
import type { StreamPlan } from '@netreel/load';
import { headers, patterns } from './request-shape.js';
import type { Mistake, SessionReader } from './session-plan.js';
import { duration, text, word } from '../values.js';

const TURNS_MAX = 20;

const turn = z.strictObject({
  send: text
    .or(z.record(z.string(), z.unknown()))
    .or(z.array(z.unknown()))
    .transform((given) => (typeof given === 'string' ? given : JSON.stringify(given)))
    .optional()
    .describe('A message to send: a text, or a mapping that is sent as JSON'),
  expect: patterns
    .refine(
      (all) => all.length > 0 && !all.some((each) => 'status' in each),
      'expected a text or a /regular expression/; put a number in quotes',
    )
    .optional()
    .describe('A text or an /expression/ that a message must have'),
});

export const streamShape = turn.extend({
  'websocket': word.optional().describe('The path or URL of a WebSocket (default: to, if it has ws:// or wss://)'),
  'events': word.optional().describe('The path or URL of server-sent events, in place of websocket'),
  'headers': headers.optional().describe('More headers, such as Sec-WebSocket-Protocol'),
  'subscribe': z
    .array(turn)
    .max(TURNS_MAX)
    .optional()
    .describe('What is sent and expected at the start of each connection'),
  'replies': z
    .record(z.string(), text)
    .optional()
    .describe("The replies to the server's heartbeats, by their whole texts"),
  'reconnect-after': duration
    .refine((ns) => ns > 0, 'expected a positive time, such as 30s')
    .optional()
    .describe('A connection that is silent for so long is replaced (default: never)'),
});

export const isWebSocketUrl = (url: string): boolean => /^wss?:\/\//.test(url);

/** A WebSocket begins as a request to this URL. */
export const httpUrlOf = (url: string): string => url.replace(/^ws(?=s?:\/\/)/, 'http');

/** `saved`: the names of the values that the workload's requests save. */
export function streamPlanOf(
  written: z.output<typeof streamShape>,
  to: string,
  sessions: SessionReader,
  saved: readonly string[],
  mistake: Mistake,
): StreamPlan {
  const { events, websocket = isWebSocketUrl(to) ? to : undefined, send, expect, subscribe = [] } = written;
  const replies = Object.entries(written.replies ?? {});
  const url = httpUrlOf(events ?? websocket ?? '');
  if ((events !== undefined && websocket !== undefined) || !/^(?:https?:\/\/|[/$])\S*$/.test(url)) {
    throw mistake(['stream'], 'give one of websocket and events, with a path such as /live or a URL');
  }
  const sends = replies.length > 0 || [written, ...subscribe].some((each) => each.send !== undefined);
  if (events !== undefined && sends) {
    throw mistake(['stream'], 'only the server sends on an event stream; use requests');
  }
  const [request] = sessions.sequence(['stream'], [{ http: url, headers: written.headers }]);
  sessions.checkTexts(['stream', 'subscribe'], subscribe.flatMap(textsOf), []);
  sessions.checkTexts(['stream'], textsOf(written), saved);
  return {
    kind: events === undefined ? 'websocket' : 'events',
    request: request!,
    subscribe,
    replies,
    send,
    expect,
    silenceNs: written['reconnect-after'],
  };
}

const textsOf = ({ send = '', expect = [] }: z.output<typeof turn>): string[] => [
  send,
  ...expect.flatMap((each) => ('text' in each ? each.text : [])),
];
