// The inspector for debuggers of simulated programs. A separate thread serves them.

import { once } from 'node:events';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';
import { SIMULATOR } from '@netreel/nodejs';
import { EXIT, UserError } from '@netreel/errors';
import type { FromThread, ThreadSettings, ToThread } from './inspector-messages.js';

/** The port of Node's own inspector, which debuggers try first. */
const USUAL_PORT = 9229;

/** Scripts that no debugger steps into. */
export const SKIPPED = ['^node:', `^${RegExp.escape(pathToFileURL(SIMULATOR).href)}`];

export class Inspector {
  private constructor(
    private readonly thread: Worker,
    readonly url: string,
  ) {}

  /** Without `port` it listens on `USUAL_PORT` if that is free, and on any port otherwise. */
  static async open(title: string, port?: number): Promise<Inspector> {
    const workerData: ThreadSettings = {
      title,
      ports: port === undefined ? [USUAL_PORT, 0] : [port],
      skipped: SKIPPED,
    };
    const thread = new Worker(join(__dirname, 'inspector-thread.js'), { workerData, execArgv: [], env: {} });
    const [message] = (await once(thread, 'message')) as [FromThread];
    if (message.type === 'listening') return new Inspector(thread, message.url);
    await thread.terminate();
    const code = message.type === 'refused' ? message.code : '';
    throw new UserError(
      EXIT.unreachable,
      code === 'EADDRINUSE'
        ? `port ${port} is taken; omit --port to get a free one`
        : `no debugger can connect: ${code}`,
    );
  }

  get port(): number {
    return Number(new URL(this.url).port);
  }

  /** Resolves when a debugger has set its breakpoints. */
  async ready(): Promise<void> {
    for (;;) {
      const [message] = (await once(this.thread, 'message')) as [FromThread];
      if (message.type === 'ready') return;
    }
  }

  printed(text: string, isError: boolean): void {
    this.tell({ type: 'printed', text, isError });
  }

  /** Only this error will pause the program. */
  awaitError(text: string): void {
    this.tell({ type: 'await-error', text });
  }

  private isClosed = false;

  /** Disconnects all debuggers. */
  async close(): Promise<void> {
    if (this.isClosed) return;
    this.isClosed = true;
    const ended = once(this.thread, 'exit');
    this.tell({ type: 'close' });
    await ended;
  }

  private tell(message: ToThread): void {
    this.thread.postMessage(message);
  }
}
