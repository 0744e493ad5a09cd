// Requests each watched URL once a second, whether or not its earlier requests have ended.

import type { Cluster } from '@netreel/clone';
import { hostsByAddress } from '../paths/host-addresses.js';
import { type PathLog, RECORDER } from '../paths/path-log.js';
import { RequestPath } from '../paths/request-path.js';
import { Lookups } from './lookups.js';
import type { PublishedTargets } from './published-targets.js';
import { REQUEST_MS, requestOnce } from './request.js';
import type { SeenFrame, UrlMemory, Witness } from './seen.js';
import type { Target } from './targets.js';
import { UrlTrack } from './url-track.js';

export interface UrlSurroundings {
  readonly named: readonly Target[];
  readonly published: Pick<PublishedTargets, 'current' | 'request'> | undefined;
  /** What the folder's last recorder knew, by name. */
  readonly memories: ReadonlyMap<string, UrlMemory>;
  readonly paths: PathLog;
  cluster(): Cluster | undefined;
  now(): number;
  notice(text: string): void;
}

const INTERVAL_MS = 1_000;
/** Less than a request's time limits, so that a recorder that stood still does not blame the server. */
const PAUSE_MS = 2_200;

export class UrlWatch implements Witness {
  private readonly tracks = new Map<Target, UrlTrack>();
  /** Those whose last outcomes have yet to be written. */
  private ended: UrlTrack[] = [];
  private readonly memories: Map<string, UrlMemory>;
  private readonly requests = new Set<Promise<void>>();
  private readonly lookups = new Lookups();
  private readonly timer: NodeJS.Timeout;
  private awakeMs: number;
  private isStopping = false;

  constructor(private readonly around: UrlSurroundings) {
    this.memories = new Map(around.memories);
    this.awakeMs = around.now();
    this.timer = setInterval(() => this.requestAll(), INTERVAL_MS);
    this.requestAll();
  }

  take(isWhole: boolean): SeenFrame {
    const watched = [...this.ended, ...this.tracks.values()].flatMap((track) => track.take(isWhole) ?? []);
    this.ended = [];
    return watched.length === 0 ? {} : { watched };
  }

  async stop(): Promise<void> {
    this.isStopping = true;
    this.lookups.close();
    await Promise.all(this.requests);
    this.notePause();
    clearInterval(this.timer);
    for (const track of this.tracks.values()) track.close();
  }

  /** Follows the cluster's published ports. */
  updateTargets(): void {
    const { named, published, now, notice } = this.around;
    const targets = [...named, ...(published?.current(now()) ?? [])];
    for (const target of this.tracks.keys()) if (!targets.includes(target)) this.end(target);
    for (const target of targets.filter((each) => !this.tracks.has(each))) {
      const { name } = target.address;
      this.tracks.set(target, new UrlTrack(target, this.memories.get(name) ?? {}, notice, this.pathTo(target)));
      this.memories.delete(name);
    }
  }

  private pathTo({ via, address: { name, host } }: Target): RequestPath {
    // A host may lose its address in an outage.
    const owners = new Map<string, string | undefined>();
    return new RequestPath((measurement, address) => {
      const cluster = this.around.cluster();
      if (cluster === undefined) return;
      owners.set(address, hostsByAddress(cluster).get(address) ?? owners.get(address));
      this.around.paths.add({ from: RECORDER, to: owners.get(address) ?? via ?? host, url: name }, measurement);
    });
  }

  private end(target: Target): void {
    const track = this.tracks.get(target);
    if (track === undefined) return;
    track.end(this.around.now());
    this.tracks.delete(target);
    this.ended.push(track);
  }

  private requestAll(): void {
    this.notePause();
    if (this.isStopping) return;
    this.updateTargets();
    for (const [target, track] of this.tracks) {
      const request = this.request(target, track).finally(() => this.requests.delete(request));
      this.requests.add(request);
    }
  }

  private async request(target: Target, track: UrlTrack): Promise<void> {
    const { now, published } = this.around;
    const answer = this.lookups.latest(target.via ?? target.address.host);
    const atMs = now();
    if (answer === undefined || !track.isDue(atMs)) return;
    const finish = track.begin(atMs);
    if (typeof answer === 'string') return finish({ atMs, kind: 'unknown-name', code: answer });
    const limitMs = track.greeting.isExpected ? REQUEST_MS : undefined;
    const request = (asked: Target) => requestOnce(asked, answer, now, limitMs);
    const reply = await (target.isFound ? published!.request(target, request) : request(target));
    this.notePause();
    if (reply === undefined) this.end(target);
    else finish(reply);
  }

  private notePause(): void {
    const nowMs = this.around.now();
    if (nowMs - this.awakeMs > PAUSE_MS) for (const track of this.tracks.values()) track.interrupt(this.awakeMs);
    this.awakeMs = nowMs;
  }
}
