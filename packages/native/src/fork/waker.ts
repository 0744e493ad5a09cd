// Whoever starts a process listens here for the copies that it leaves behind, and wakes the newest when it died.

import { rmSync } from 'node:fs';
import { type Server, type Socket, createServer } from 'node:net';
import { createInterface } from 'node:readline';
import type { SleeperNews } from './sleepers.js';

/** A copy that was woken, and lives. */
export interface Woken {
  readonly pid: number;
  /** Its status; undefined when it was killed. */
  readonly ended: Promise<number | undefined>;
}

/** The newest, and one in case that it does not wake up or dies as well. */
const KEPT = 2;
/** A machine that is very busy takes a while. */
const WAKES_WITHIN_MS = 15_000;

class Sleeper implements Woken {
  pid = 0;
  readonly ended: Promise<number | undefined>;
  awake: () => void = () => undefined;

  constructor(readonly line: Socket, asleep: (sleeper: Sleeper) => void) {
    let status: number | undefined;
    createInterface({ input: line }).on('line', (text) => {
      const news = JSON.parse(text) as SleeperNews;
      if ('sleeps' in news) {
        this.pid = news.sleeps;
        asleep(this);
      } else if ('ended' in news) status = news.ended;
      else this.awake();
    }).on('error', () => undefined);
    this.ended = new Promise((resolve) => { line.on('error', () => undefined).on('close', () => resolve(status)); });
  }
}

export class Waker {
  /** Oldest first. */
  private asleep: Sleeper[] = [];
  private readonly lines = new Set<Socket>();
  private readonly server: Server;
  private onSleeper: (() => void) | undefined;

  /** `path`: a socket that processes are told as NETREEL_SLEEPERS. */
  constructor(readonly path: string) {
    rmSync(path, { force: true });
    this.server = createServer((line) => {
      this.lines.add(line);
      const sleeper = new Sleeper(line, () => this.keep(sleeper));
      void sleeper.ended.then(() => {
        this.lines.delete(line);
        this.asleep = this.asleep.filter((each) => each !== sleeper);
      });
    }).listen(path);
  }

  /** Ids of those that sleep. */
  get pids(): readonly number[] {
    return this.asleep.map(({ pid }) => pid);
  }

  /** Resolves when a copy is asleep, or when none has come in time. */
  async nextSleeper(): Promise<void> {
    if (this.asleep.length > 0) return;
    await new Promise<void>((resolve) => {
      this.onSleeper = resolve;
      setTimeout(resolve, WAKES_WITHIN_MS).unref();
    });
  }

  /** The newest copy that wakes up, with `settings` added to its environment; undefined when there is none. */
  async wake(settings: Readonly<Record<string, string>> = {}): Promise<Woken | undefined> {
    for (;;) {
      const sleeper = this.asleep.pop();
      if (sleeper === undefined) return undefined;
      const wakes = new Promise<true>((resolve) => { sleeper.awake = () => resolve(true); });
      sleeper.line.write(`${JSON.stringify(settings)}\n`);
      let timer: NodeJS.Timeout | undefined;
      const late = new Promise<false>((resolve) => { timer = setTimeout(() => resolve(false), WAKES_WITHIN_MS); });
      const isAwake = await Promise.race([wakes, late, sleeper.ended.then(() => false)]);
      clearTimeout(timer);
      if (isAwake) return sleeper;
      end(sleeper);
    }
  }

  /** All copies end, also the one that lives. */
  close(): void {
    this.server.close();
    for (const line of this.lines) line.destroy();
  }

  private keep(sleeper: Sleeper): void {
    this.asleep.push(sleeper);
    this.onSleeper?.();
    while (this.asleep.length > KEPT) this.asleep.shift()!.line.destroy();
  }
}

/** Whoever does not wake up would not notice that nobody waits for it either. */
function end({ pid, line }: Sleeper): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // Gone already.
  }
  line.destroy();
}
