// Traces the connections of one run in threads, since a trace of a large lab computes for seconds.

import { once } from 'node:events';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { UserError } from '@netreel/errors';
import type { Target } from '@netreel/reach';
import type { Trace } from './api.js';
import type { RunPlace } from './packet-thread.js';

export interface TraceQuestion {
  readonly at: number;
  readonly from: string;
  readonly target: Target;
}

/** An error loses its class between threads, so a `UserError` travels as its fields. */
export type TraceReply = { readonly trace: Trace } | Pick<UserError, 'exit' | 'message'>;

export class Tracer {
  /** A thread takes longer to start than most traces, so one is kept for the next question. */
  private idle: Worker | undefined;
  private isClosed = false;

  constructor(private readonly place: RunPlace) {}

  /** The work ends when `signal` is aborted. */
  async trace(question: TraceQuestion, signal: AbortSignal): Promise<Trace> {
    signal.throwIfAborted();
    const thread = this.idle ?? this.start();
    this.idle = undefined;
    thread.postMessage(question);
    const [reply] = (await once(thread, 'message', { signal }).catch((error: unknown) => {
      void thread.terminate();
      throw error;
    })) as [TraceReply];
    this.keep(thread);
    if ('trace' in reply) return reply.trace;
    throw new UserError(reply.exit, reply.message);
  }

  close(): void {
    this.isClosed = true;
    void this.idle?.terminate();
    this.idle = undefined;
  }

  private start(): Worker {
    const thread = new Worker(join(__dirname, 'trace-thread.js'), { workerData: this.place });
    // An error event without a listener would end the server.
    thread.on('error', () => {
      if (this.idle === thread) this.idle = undefined;
    });
    thread.unref();
    return thread;
  }

  private keep(thread: Worker): void {
    if (this.isClosed || this.idle !== undefined) void thread.terminate();
    else this.idle = thread;
  }
}
