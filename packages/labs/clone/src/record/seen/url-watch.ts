// Requests each watched URL once a second, whether or not its earlier requests have ended.

import { Lookups } from './lookups.js';
import { requestOnce } from './request.js';
import type { SeenFrame, Witness } from './seen.js';
import { type Target, targetsOf } from './targets.js';
import { UrlTrack } from './url-track.js';

const INTERVAL_MS = 1_000;
/** Less than a request's time limits, so that a recorder that stood still does not blame the server. */
const PAUSE_MS = 2_200;

export class UrlWatch implements Witness {
  private readonly tracks = new Map<Target, UrlTrack>();
  private readonly requests = new Set<Promise<void>>();
  private readonly lookups = new Lookups();
  private readonly timer: NodeJS.Timeout;
  private awakeMs = Date.now();
  private isStopping = false;

  /** `openUrls`: the names of those that have answered an earlier recorder without a login. */
  constructor(urls: readonly string[], openUrls: ReadonlySet<string>, notice: (text: string) => void) {
    for (const target of targetsOf(urls)) {
      this.tracks.set(target, new UrlTrack(target.address, openUrls.has(target.address.name), notice));
    }
    this.timer = setInterval(() => this.requestAll(), INTERVAL_MS);
    this.requestAll();
  }

  take(isWhole: boolean): SeenFrame {
    const watched = [...this.tracks.values()].flatMap((track) => track.take(isWhole) ?? []);
    return watched.length === 0 ? {} : { watched };
  }

  async stop(): Promise<void> {
    this.isStopping = true;
    this.lookups.close();
    await Promise.all(this.requests);
    this.notePause();
    clearInterval(this.timer);
  }

  private requestAll(): void {
    this.notePause();
    if (this.isStopping) return;
    for (const [target, track] of this.tracks) {
      const request = this.request(target, track).finally(() => this.requests.delete(request));
      this.requests.add(request);
    }
  }

  private async request(target: Target, track: UrlTrack): Promise<void> {
    const answer = this.lookups.latest(target.address.host);
    if (answer === undefined) return;
    const atMs = Date.now();
    const finish = track.begin(atMs);
    if (typeof answer === 'string') return finish({ atMs, kind: 'unknown-name', code: answer });
    const reply = await requestOnce(target, answer);
    this.notePause();
    finish(reply);
  }

  private notePause(): void {
    const nowMs = Date.now();
    if (nowMs - this.awakeMs > PAUSE_MS) for (const track of this.tracks.values()) track.interrupt(this.awakeMs);
    this.awakeMs = nowMs;
  }
}
