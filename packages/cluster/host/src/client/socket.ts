// /var/run/docker.sock of a host, as the programs on that host see it: calls go to its own engine and are no inputs of
// the node, because they follow from what was typed.

import type { ApiRequest } from '@netreel/docker-api';
import { type AnyRecord, isRecordIn, recordOf } from '@netreel/sim';
import { type ApiHandler, ApiSide } from '../api-side.js';
import { hostEvents } from '../records.js';

/** Told of each ApiBegun, ApiStreamed and ApiAnswered of a call. */
export type Listener = (event: AnyRecord) => void;

export class DockerSocket {
  /** Wraps the engine's first step for each request. */
  around = (_request: ApiRequest, handle: () => void): void => handle();
  private readonly listeners = new Map<number, Listener>();
  private readonly side: ApiSide;
  private lastCall = 0;

  /** `answers`: whether the daemon is there to hear anybody. */
  constructor(
    api: ApiHandler,
    private readonly answers: () => boolean,
  ) {
    this.side = new ApiSide(api, (event) => this.tell(event));
  }

  /** Makes a call; its number. */
  send(request: ApiRequest, listener: Listener): number {
    const call = ++this.lastCall;
    this.listeners.set(call, listener);
    if (this.answers()) this.around(request, () => this.side.called(call, request));
    else this.tell(unanswered(call));
    return call;
  }

  given(call: number, text: string): void {
    this.side.given(call, text);
  }

  inputEnded(call: number): void {
    this.side.inputEnded(call);
  }

  /** The client went away. */
  abandon(call: number): void {
    if (this.listeners.delete(call)) this.side.abandoned(call);
  }

  /** The daemon went away: whoever waits for an answer will get none. */
  hangUp(): void {
    for (const call of [...this.listeners.keys()]) this.tell(unanswered(call));
  }

  private tell(event: AnyRecord): void {
    if (!isRecordIn(hostEvents, event) || !('call' in event)) return;
    const { call } = event;
    const listener = this.listeners.get(call);
    if (event.type === 'ApiAnswered') this.listeners.delete(call);
    listener?.(event);
  }
}

function unanswered(call: number): AnyRecord {
  const message = 'Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?';
  return recordOf(hostEvents, {
    type: 'ApiAnswered',
    call,
    status: 0,
    body: { message },
    output: [],
    content: null,
    headers: null,
  });
}
