// The loads of a run's links and its calls, from a thread that re-executes it.

import type { Worker } from 'node:worker_threads';
import type { LabState } from '@netreel/lab';
import type { Calls, Links } from './api.js';
import type { LinkQuestion } from './link-answers.js';
import type { RunPlace } from './packet-thread.js';
import { packetThread } from './packets.js';

export class LinkSource {
  private readonly thread: Worker;
  /** The thread answers in the order of the questions. */
  private readonly waiting: ((answer: Links & Calls) => void)[] = [];
  private trouble = '';

  constructor(
    place: RunPlace,
    readonly lab: LabState | undefined,
  ) {
    this.thread = packetThread({ ...place, links: { lab } })
      .on('message', (answer: Links & Calls) => this.waiting.shift()!(answer))
      .on('error', ({ message }: Error) => {
        this.trouble = message;
      })
      .on('exit', () => {
        for (const resolve of this.waiting.splice(0)) resolve({ loads: null, edges: null, trouble: this.trouble });
      });
  }

  async ask(question: LinkQuestion): Promise<Links & Calls> {
    if (this.trouble !== '') return { loads: null, edges: null, trouble: this.trouble };
    this.thread.postMessage(question);
    return new Promise((resolve) => this.waiting.push(resolve));
  }

  close(): void {
    void this.thread.terminate();
  }
}
