// One call of a client on a host, while it waits for the answer.

import type { ApiAnswer, ApiRequest, OutputChunk } from '@netreel/docker-api';
import type { Streams } from '@netreel/docker-cli';
import { type AnyRecord, isRecord } from '@netreel/sim';
import { hostEvents } from '../records.js';
import { answerOf, chunkOf } from './answer-events.js';

export class Exchange {
  onReadable: (() => void) | undefined = undefined;
  /** Its number at the socket. */
  call = 0;
  answer: ApiAnswer | undefined = undefined;
  private hasNews = false;
  private pieces: OutputChunk[] = [];

  constructor(
    private readonly request: ApiRequest,
    private readonly streams: Streams | undefined,
  ) {}

  /** Whether all that it does is to show what happens, for as long as anybody looks. */
  get follows(): boolean {
    return this.request.method === 'GET' && this.streams !== undefined;
  }

  /** Whether something came since {@link take}. */
  readable(): boolean {
    return this.hasNews;
  }

  hear(event: AnyRecord): void {
    if (isRecord(hostEvents, event, 'ApiStreamed')) {
      this.pieces.push(chunkOf(event));
    } else if (isRecord(hostEvents, event, 'ApiAnswered')) {
      this.answer = { output: [], ...answerOf(event) };
    } else {
      return;
    }
    this.hasNews = true;
    this.onReadable?.();
  }

  /** Hands on what came; a command that asked for no pieces finds them in the answer. */
  take(): void {
    this.hasNews = false;
    if (this.streams !== undefined) {
      for (const piece of this.pieces.splice(0)) this.streams.piece(piece);
    } else if (this.answer !== undefined && this.pieces.length > 0) {
      this.answer = { ...this.answer, output: this.pieces.concat(this.answer.output ?? []) };
      this.pieces = [];
    }
  }
}
