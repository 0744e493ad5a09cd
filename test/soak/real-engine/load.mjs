// Steady requests in real time, each on its own connection, as a workload sends them. Times are in seconds.

import { get } from 'node:http';
import { setTimeout as delay } from 'node:timers/promises';

export const INTERVAL = 0.2;
export const TIMEOUT = 1;

export const now = () => Date.now() / 1000;
export const sleepUntil = (moment) => delay(Math.max(0, moment - now()) * 1000);

export class Load {
  /** When each failed request was due. */
  failures = new Set();
  began = now();
  isPaused = false;
  isStopped = false;

  constructor(url) {
    this.ended = this.#send(url);
  }

  /** The moment from which no request has failed. */
  get goodSince() {
    return Math.max(this.began, ...this.failures) + INTERVAL;
  }

  /** When the first request after a moment is due. */
  nextDue(moment) {
    return this.began + Math.ceil((moment - this.began) / INTERVAL) * INTERVAL;
  }

  async #send(url) {
    for (let count = 0; !this.isStopped; count++) {
      const due = this.began + count * INTERVAL;
      await sleepUntil(due);
      if (this.isPaused) continue;
      const fail = () => this.failures.add(due);
      get(url, { agent: false, signal: AbortSignal.timeout(TIMEOUT * 1000) }, (answer) => {
        if (answer.statusCode >= 400) fail();
        answer.resume().on('error', fail);
      }).on('error', fail);
    }
  }
}
