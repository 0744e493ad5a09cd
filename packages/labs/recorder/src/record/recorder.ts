// Follows a cluster, and stores each of its states.

import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  type ApiInfo,
  type Cluster,
  ClusterReader,
  type EngineReader,
  type HostOptions,
  type RemoteEngine,
  namesIn,
  redact,
} from '@netreel/clone';
import { EXIT, UserError, isDiskFull, pathError } from '@netreel/errors';
import { RecorderClock, stepText } from './clock.js';
import { Edits } from './edits.js';
import { Follower, RETRY_MS, type Recording } from './follower.js';
import { lastRecorded } from './frames.js';
import type { HostWatch } from './host-watch.js';
import { lockFolder } from './lock.js';
import { PathLog } from './paths/path-log.js';
import type { Witness } from './seen/seen.js';
import type { UrlWatch } from './seen/url-watch.js';
import { HEARTBEAT_MS, SegmentWriter } from './segments.js';

export interface RecorderOptions extends Omit<HostOptions, 'hostState'> {
  readonly folder: string;
  readonly ringMs?: number | undefined;
  /** How long it is going to record, and so how long it waits for space. */
  readonly forMs?: number | undefined;
  /** The URLs to request, and perhaps the word `published`. */
  readonly watch?: readonly string[];
  readonly withLogs?: boolean;
  readonly notice: (text: string) => void;
}

/** Tasks have no events, and a manager hears of them a little later than their host. */
const TASK_DELAYS_MS = [300, 1_200];
/** A heartbeat is dated back by this, since a change that is still being read cannot be dated before it. */
const READING_MS = 3_000;

export class ClusterRecorder {
  private readonly past: ReturnType<typeof lastRecorded>;
  private readonly clock: RecorderClock;
  private readonly reader: ClusterReader;
  private readonly writer: SegmentWriter;
  private readonly followers = new Map<RemoteEngine, Follower>();
  private readonly hosts = new Map<RemoteEngine, HostWatch>();
  private readonly witnesses: Witness[] = [];
  private readonly paths: PathLog;
  private urlWatch: UrlWatch | undefined;
  private readonly edits = new Edits();
  private withHosts = (cluster: Cluster): Cluster => cluster;
  /** Those at the start. Otherwise a value would seem to change when the container that it names comes or goes. */
  private names: ReadonlySet<string> = new Set();
  private stored: Cluster | undefined;
  private absence: UserError | undefined;
  private missed = 0;
  private isStarting = true;
  private cannotWrite = false;
  private isOver = (): boolean => false;

  private constructor(
    private readonly remotes: readonly RemoteEngine[],
    private readonly options: RecorderOptions,
    private readonly unlock: () => void,
  ) {
    this.past = lastRecorded(options.folder);
    this.clock = new RecorderClock(this.past, (byMs) => {
      options.notice(`this machine's clock was ${stepText(byMs)}; the recording keeps its pace`);
      // An engine may have the same clock.
      for (const follower of this.followers.values()) follower.noteEngineChange(this.clock.now());
    });
    this.reader = new ClusterReader(this.past.cluster, this.clock.now);
    this.paths = new PathLog(this.clock.now);
    this.witnesses.push(this.paths);
    this.writer = new SegmentWriter(options.folder, options.ringMs, this.witnesses);
  }

  /** Stores the first state. Without a ring, one of the engines has to answer now, and the disk needs space. */
  static async start(remotes: readonly RemoteEngine[], options: RecorderOptions): Promise<ClusterRecorder> {
    const unlock = await lockOnceThereIsSpace(options);
    let recorder: ClusterRecorder | undefined;
    try {
      recorder = new ClusterRecorder(remotes, options, unlock);
      await recorder.open();
      return recorder;
    } catch (error) {
      await (recorder?.close() ?? unlock());
      throw error;
    }
  }

  /** Returns when it began, by the wall clock as that is set at the end. */
  async run(isOver: () => boolean): Promise<number> {
    const beganMs = this.clock.now();
    this.isOver = isOver;
    const heartbeat = setInterval(() => this.write(this.clock.now() - READING_MS), HEARTBEAT_MS);
    try {
      await Promise.all(this.remotes.map(async (remote) => (await this.followerOf(remote))?.run()));
      if (this.stored === undefined) throw this.absence!;
      const endMs = this.clock.now();
      clearInterval(heartbeat);
      await Promise.all(this.witnesses.map((witness) => witness.stop()));
      this.write(endMs, true);
      return beganMs + (this.clock.setting?.offsetMs ?? 0);
    } finally {
      clearInterval(heartbeat);
      await this.close();
    }
  }

  private async open(): Promise<void> {
    const { remotes, options, reader } = this;
    if (options.withHost === true) await this.watchHosts();
    await this.startWitnesses();
    const infos = await Promise.all(remotes.map((remote) => unlessAway(remote.get<ApiInfo>('/info'))));
    if (options.ringMs === undefined && infos.every((info) => info instanceof UserError)) throw infos[0]!;
    for (const [place, remote] of remotes.entries()) {
      const info = infos[place]!;
      const engine = info instanceof UserError ? info : await unlessAway(reader.join(remote, info));
      if (engine instanceof UserError) {
        this.absence = engine;
        options.notice(`waiting for ${engine.message}`);
      }
      const known = engine instanceof UserError ? reader.resume(remote, this.past.sources[keyOf(remote)]) : engine;
      if (known !== undefined) this.follow(remote, known);
    }
    await Promise.all([...this.followers.values()].map((follower) => follower.start()));
    // The terminal takes one question at a time.
    for (const [remote, host] of this.hosts) {
      if (options.askSecret && (await host.askPassword(options.askSecret))) await this.followers.get(remote)!.start();
    }
    this.isStarting = false;
    if (this.followers.size === 0) return;
    this.names = namesIn(reader.cluster());
    this.stored = this.redacted(this.clock.now());
    this.urlWatch?.updateTargets();
    try {
      this.writer.write(this.clock.now(), this.stored, { clock: this.clock.setting });
    } catch (error) {
      if (options.ringMs === undefined || !isDiskFull(error)) throw error;
      this.noteFailure(error);
    }
  }

  private async watchHosts(): Promise<void> {
    // The readers of hosts load the simulation, which would double the size of every recorder.
    const { HostWatch } = await import('./host-watch.js');
    const cluster = (): Cluster => this.stored ?? this.cluster();
    const around = { paths: this.paths, roundTrips: new Map(), cluster, now: this.clock.now };
    for (const remote of this.remotes) {
      const onChange = (atMs: number): void => this.followers.get(remote)?.noteChange(atMs);
      this.hosts.set(remote, new HostWatch(remote, this.options, { ...around, onChange }));
    }
    this.withHosts = (engines) => HostWatch.joined(engines, [...this.hosts.values()]);
  }

  private async startWitnesses(): Promise<void> {
    const { watch, withLogs, notice } = this.options;
    if (withLogs === true) {
      const { LogWatch } = await import('./seen/log-watch.js');
      this.witnesses.push(
        new LogWatch({
          sources: () => this.followers.values(),
          redacted: () => this.stored,
          unredacted: () => this.reader.cluster(),
          now: this.clock.now,
          notice,
        }),
      );
    }
    if (watch !== undefined) {
      const { startWatch } = await import('./seen/start-watch.js');
      this.urlWatch = await startWatch(watch, {
        followers: this.followers,
        remotes: this.remotes,
        paths: this.paths,
        memories: this.past.urls,
        cluster: () => this.stored,
        now: this.clock.now,
        notice,
      });
      this.witnesses.push(this.urlWatch);
    }
  }

  /** An engine that the folder does not know joins the recording when it first answers. */
  private async followerOf(remote: RemoteEngine): Promise<Follower | undefined> {
    while (!this.followers.has(remote) && !this.isOver()) {
      remote.disconnect();
      await sleep(RETRY_MS);
      const engine = await unlessAway(remote.get<ApiInfo>('/info').then((info) => this.reader.join(remote, info!)));
      if (engine instanceof UserError) continue;
      this.options.notice(`${engine.host} answers`);
      this.names = new Set([...this.names, ...namesIn(this.reader.cluster())]);
      this.follow(remote, engine);
    }
    return this.followers.get(remote);
  }

  private follow(remote: RemoteEngine, engine: EngineReader): void {
    const recording: Recording = {
      reader: this.reader,
      notice: this.options.notice,
      isOver: () => this.isOver(),
      now: this.clock.now,
      store: (atMs) => this.store(atMs),
      onMissed: () => void this.missed++,
      onSwarmChange: () => {
        const managers = [...this.followers.values()].filter((each) => this.reader.isManager(each.engine));
        for (const delayMs of TASK_DELAYS_MS) {
          setTimeout(() => managers.forEach((each) => each.noteEngineChange(this.clock.now())), delayMs).unref();
        }
      },
    };
    this.hosts.get(remote)?.resume(engine.host, this.past.cluster);
    this.writer.nameSource(keyOf(remote), engine.host);
    this.followers.set(remote, new Follower(recording, remote, engine, this.hosts.get(remote)));
  }

  private cluster(): Cluster {
    return this.withHosts(this.reader.cluster());
  }

  private redacted(atMs: number): Cluster {
    const real = this.cluster();
    return this.edits.marked(real, redact(real, this.names), atMs);
  }

  private store(atMs: number): void {
    if (this.isStarting) return;
    this.stored = this.redacted(atMs);
    this.write(atMs);
  }

  /** A full disk makes a gap; it does not end the recording. */
  private write(atMs: number, isLast = false): void {
    if (this.stored === undefined) return;
    try {
      this.writer.write(atMs, this.stored, { missed: this.missed, isLast, clock: this.clock.setting });
      [this.missed, this.cannotWrite] = [0, false];
    } catch (error) {
      this.noteFailure(error);
    }
  }

  private noteFailure(error: unknown): void {
    if (!this.cannotWrite) this.options.notice(retryNotice(error));
    this.cannotWrite = true;
  }

  private async close(): Promise<void> {
    this.isOver = () => true;
    await Promise.all(this.witnesses.map((witness) => witness.stop()));
    await Promise.all([...this.hosts.values()].map((host) => host.close()));
    this.unlock();
  }
}

/** On a full disk, even the folder may be impossible to create. */
async function lockOnceThereIsSpace({ folder, ringMs, forMs = Infinity, notice }: RecorderOptions) {
  const endMs = performance.now() + forMs;
  for (let attempt = 0; ; attempt++) {
    try {
      return lockFolder(folder);
    } catch (error) {
      if (ringMs === undefined || !isDiskFull(error)) throw error;
      if (performance.now() >= endMs) throw new UserError(EXIT.unreachable, `nothing was recorded into ${folder}`);
      if (attempt === 0) notice(retryNotice(error));
    }
    await sleep(RETRY_MS);
  }
}

const retryNotice = (error: unknown): string =>
  `cannot write the recording, retrying: ${(pathError(error, 'written') ?? (error as Error)).message}`;

/** A URL may name a user. */
const keyOf = ({ url }: RemoteEngine): string => createHash('sha256').update(url).digest('hex').slice(0, 16);

const unlessAway = <T>(request: Promise<T>): Promise<T | UserError> =>
  request.catch((error: unknown) => {
    if (error instanceof UserError && error.exit === EXIT.unreachable) return error;
    throw error;
  });
