// One Redis server for a data folder, however many processes use it. The server itself holds the folder's lock, and
// ends with the user that started it. Any other user then starts it again at the same address.
// Redis syncs each write before it answers, so its clients only see a pause.

import { readdirSync, rmSync, statfsSync } from 'node:fs';
import { join } from 'node:path';
import { type FileLock, tryLock } from '@netreel/errors';
import { wallClock } from '../clock.js';
import {
  type RunningServer,
  type ServerFailure,
  freePort,
  newPassword,
  probeRedis,
  serverUrl,
  startServer,
} from '../servers.js';
import { type Endpoint, UserRegistry } from './registry.js';

const POLL_MS = 200;
/** How long a user waits for a server that listens, but does not serve yet. */
const LOADING_MS = 300_000;
/** A server listens before it loads its data. */
const LISTEN_MS = 20_000;
/** Redis takes back a write that did not fit, so a disk that it has found full has this much room at most. */
const LARGEST_WRITE_BYTES = 64 << 20;

const failure = (message: string): ServerFailure => ({ ok: false, reason: 'failed', message });

export class SharedRedis {
  /** Gets the cause whenever a server that this user has started ends because it cannot write. */
  onWriteFailure: (why: string) => void = () => undefined;
  private endpoint!: Endpoint;
  /** The server that this user has started, while it runs. */
  private server: RunningServer | undefined;
  private isReleased = false;
  private standingBy: Promise<void> | undefined;
  private readonly users: UserRegistry;

  private constructor(private readonly dataDir: string) {
    this.users = new UserRegistry(dataDir);
  }

  /** Joins the folder's server, or starts it. */
  static async open(dataDir: string): Promise<{ readonly ok: true; readonly redis: SharedRedis } | ServerFailure> {
    const redis = new SharedRedis(dataDir);
    const failed = await redis.join().catch(async (error: unknown) => {
      await redis.release();
      throw error;
    });
    if (failed !== undefined) {
      await redis.release();
      return failed;
    }
    redis.standingBy = redis.standBy();
    return { ok: true, redis };
  }

  /** Holds the password. */
  get url(): string {
    return serverUrl('redis', this.endpoint.port, this.endpoint.password);
  }

  get hasOtherUsers(): boolean {
    return this.users.hasOthers();
  }

  /** Stops the server if this user runs it. */
  async release(): Promise<void> {
    this.isReleased = true;
    await this.server?.stop();
    await this.standingBy;
    // The last round may have started one.
    await this.server?.stop();
    this.users.leave();
  }

  private async join(): Promise<ServerFailure | undefined> {
    const { users, dataDir } = this;
    const startedMs = wallClock.nowMs();
    for (let heardMs = startedMs; wallClock.nowMs() < Math.min(heardMs + LISTEN_MS, startedMs + LOADING_MS);) {
      const lock = this.tryLock();
      if (lock !== undefined) return this.serveFirst(lock).finally(() => lock.close());
      const endpoint = users.endpoint();
      const state = endpoint === undefined ? 'absent' : await probeRedis(endpoint);
      if (state === 'serving' && (await this.adopt(endpoint!))) return undefined;
      if (state !== 'absent') heardMs = wallClock.nowMs();
      await wallClock.sleep(POLL_MS);
    }
    return failure(
      `another netreel command runs the Redis in ${dataDir}, which does not answer here, as when that command is in `
        + 'another container; wait for its end, or set NETREEL_HOME to another folder',
    );
  }

  /** The second probe ensures that whoever starts the next server finds this user, and so keeps the address. */
  private async adopt(endpoint: Endpoint): Promise<boolean> {
    this.endpoint = endpoint;
    this.users.enter();
    if ((await probeRedis(endpoint)) === 'serving') return true;
    this.users.leave();
    return false;
  }

  private async serveFirst(lock: FileLock): Promise<ServerFailure | undefined> {
    const expected = this.users.hasOthers() ? this.users.endpoint() : undefined;
    this.endpoint = expected ?? { port: await freePort(), password: newPassword() };
    this.users.enter();
    return this.serve(lock);
  }

  private async standBy(): Promise<void> {
    while (!this.isReleased) {
      await (this.server?.ended ?? wallClock.sleep(POLL_MS));
      if (this.isReleased || (await probeRedis(this.endpoint)) === 'serving') continue;
      try {
        const lock = this.tryLock();
        if (lock !== undefined) await this.serve(lock).finally(() => lock.close());
      } catch {
        // The clients of Redis report the outage, and the next round tries again.
      }
    }
  }

  private tryLock(): FileLock | undefined {
    return tryLock(join(this.dataDir, 'server.lock'));
  }

  private async serve(lock: FileLock): Promise<ServerFailure | undefined> {
    const { dataDir, endpoint } = this;
    // A rewrite of the append-only file that was cut short leaves its draft, which may fill the disk.
    for (const name of readdirSync(dataDir)) if (name.startsWith('temp-')) rmSync(join(dataDir, name), { force: true });
    this.users.publish(endpoint);
    const started = await startServer('redis', { dataDir, fsync: 'always', ...endpoint, lock });
    if (!started.ok) return started;
    this.server = started.server;
    void started.server.ended.then((exitCode) => {
      this.server = undefined;
      // With `appendfsync always`, Redis exits with 1 when a write or a sync fails.
      if (exitCode === 1) this.onWriteFailure(writeFailureIn(dataDir));
    });
    return undefined;
  }
}

function writeFailureIn(dataDir: string): string {
  try {
    const { bavail, bsize } = statfsSync(dataDir);
    if (bavail * bsize < LARGEST_WRITE_BYTES) return `Redis cannot write to ${dataDir}: the disk is full`;
  } catch {
    // The folder has been deleted.
  }
  return `Redis cannot write to ${dataDir}; see its log there`;
}
