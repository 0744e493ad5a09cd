// Sends the requests of a HAR file once in the lab. That gives whole responses, which browsers often do not save.

import { writeDraft } from '../../http/draft.js';
import { isWrite } from '../../http/exchange.js';
import type { LabClient, Visited } from '../../http/lab-client.js';
import { withPasswordFields } from '../../http/password-fields.js';
import { Replay, type Replayed } from '../../http/replay.js';
import { Secrets } from '../../http/secrets.js';
import { keyOf } from '../../http/sequence.js';
import { describeAnswer, isAccepted, statusOf } from '../../http/status.js';
import { slotsOf } from '../../http/template.js';
import { type Trace, describeRequest } from '../../http/trace.js';
import { isPassword } from '../../http/values.js';
import type { LabScript } from '../../script/trial-lab.js';
import type { Recording } from './recording.js';

export interface Played {
  readonly trace: Trace;
  /** For each write that the lab refuses, such as `POST /notes got the status 409`. */
  readonly refusals: readonly string[];
  /** The same for the first request of any kind. */
  readonly firstRefusal: string | undefined;
}

const REQUESTS_MAX = 1000;
/** An installer may restart its server. */
const RETRY = { seconds: 2, times: 15 } as const;

export function* play(client: LabClient, recording: Recording): LabScript<Played> {
  const { sites } = recording;
  const exchanges = recording.exchanges.slice(0, REQUESTS_MAX);
  const slots = exchanges.flatMap(({ request }) => slotsOf(request));
  const secrets = new Secrets(exchanges, new Map());
  const { requests } = writeDraft(
    { requests: exchanges, followed: slots.map(keyOf), isRecording: true },
    sites,
    secrets,
  );
  const session = new Replay(client, sites, new Map(secrets.used));
  const accepted: Visited[] = [];
  const refusals: { readonly isWrite: boolean; readonly words: string }[] = [];
  let retries = RETRY.times as number;
  for (const { request, exchange } of requests) {
    // A value that the lab's response lacks stays as it was recorded.
    session.recall(request, exchange, false);
    session.values.set('uuid', `b0b0b0b0-0000-4000-8000-${String(client.count).padStart(12, '0')}`);
    let replayed = yield* session.send(request, !isWrite(exchange));
    while (isDown(replayed) && retries-- > 0) {
      yield* client.pause(RETRY.seconds);
      replayed = yield* session.send(request, !isWrite(exchange));
    }
    const got = replayed?.exchange;
    if (got && isAccepted(got)) accepted.push({ ...got, resourceType: exchange.resourceType });
    else if (got) refusals.push({ isWrite: isWrite(got), words: `${describeRequest(got)} got ${describeAnswer(got)}` });
  }
  const passwords = slots.filter(isPassword).map(({ value }) => value);
  return {
    trace: { source: 'har', sites, exchanges: withPasswordFields(accepted, accepted, passwords) },
    refusals: [...new Set(refusals.filter((each) => each.isWrite).map(({ words }) => words))],
    firstRefusal: refusals[0]?.words,
  };
}

const isDown = (replayed: Replayed | undefined): boolean =>
  replayed !== undefined && [0, 502, 503].includes(statusOf(replayed.exchange));
