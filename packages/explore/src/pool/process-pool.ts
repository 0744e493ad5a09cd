// Processes that make the runs of a search, one for each core, where a process can be copied.

import { type ChildProcess, spawn } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import type { Writable } from 'node:stream';
import { filesForThreads } from '@netreel/share';
import { systemCalls } from '@netreel/native';
import type { LabSpec, SimTime } from '@netreel/sim';
import type { Job, Report } from '../job.js';
import { FrameReader, framed } from './frames.js';
import { firstMomentOf, pastNameOf } from './shared-past.js';
import { type WorkerPool, threadPool } from './worker-pool.js';

/** Runs that wait for each process: the more there are, the longer one goes ahead before it has to turn back. */
const WAITING = 40;

interface Waiting {
  readonly job: Job;
  readonly past: string;
  readonly at: SimTime;
  readonly isWanted: () => boolean;
  readonly resolve: (report: Report | undefined) => void;
  readonly reject: (error: Error) => void;
}

/**
 * The fastest for this lab. Copies of a process pay where users' programs are started, which costs seconds; simulated
 * ones start sooner than a copy is made, and threads compile and collect beside their work.
 */
export function fastPool({ sharedFolders = [] }: LabSpec, size = availableParallelism()): WorkerPool {
  return sharedFolders.length === 0 || systemCalls() === undefined ? threadPool(size) : processPool(size);
}

function processPool(size: number): WorkerPool {
  const queue: Waiting[] = [];
  const files = filesForThreads();
  const next = (): void => { for (const worker of workers) if (worker.isFree) worker.take(queue); };
  const workers = Array.from({ length: size }, () => new SearchProcess(files, next));
  return {
    size, waiting: size * WAITING,
    run: (job, isWanted = () => true) => new Promise((resolve, reject) => {
      queue.push({ job, past: pastNameOf(job), at: firstMomentOf(job) ?? 0, isWanted, resolve, reject });
      next();
    }),
    close: async () => { await Promise.all(workers.map((worker) => worker.end())); },
  };
}

class SearchProcess {
  private readonly child: ChildProcess;
  private readonly ended: Promise<void>;
  private busy: Waiting | undefined;
  /** Which past it shares, and how far it is there. */
  private last: { readonly past: string; readonly at: SimTime } = { past: '', at: 0 };

  constructor(files: ReturnType<typeof filesForThreads>, private readonly free: () => void) {
    // A process that is copied has one thread that matters; each copy has pages of its own for what it makes anew.
    this.child = spawn(process.execPath, ['--single-threaded', '--always-sparkplug', '--max-semi-space-size=8',
      join(__dirname, 'search-process.js')],
    // Ctrl-C is for the search: it lets the runs that have begun come to their end.
    { stdio: ['pipe', 'inherit', 'inherit', 'pipe'], detached: true });
    const reader = new FrameReader((text) => {
      const { busy } = this;
      this.busy = undefined;
      busy?.resolve(JSON.parse(text) as Report);
      this.free();
    });
    this.child.stdio[3]!.on('data', (piece: Buffer) => reader.take(piece));
    this.ended = new Promise((resolve) => {
      this.child.on('close', (code, signal) => {
        this.busy?.reject(new Error(`a process of the search has ended (${signal ?? code})`));
        resolve();
      });
    });
    this.input.on('error', () => undefined);
    for (const [digest, bytes] of files) {
      this.input.write(framed(Buffer.from(digest)));
      this.input.write(framed(bytes));
    }
    this.input.write(framed(new Uint8Array()));
  }

  get isFree(): boolean {
    return this.busy === undefined;
  }

  /** The next that it comes by on its way, else the one that begins first. */
  take(queue: Waiting[]): void {
    const { last } = this;
    const isAhead = ({ past, at }: Waiting): boolean => past === last.past && at >= last.at;
    let best: Waiting | undefined;
    for (let place = queue.length - 1; place >= 0; place--) {
      const each = queue[place]!;
      if (!each.isWanted()) {
        queue.splice(place, 1);
        each.resolve(undefined);
      } else if (best === undefined || (isAhead(each) && !isAhead(best))
        || (isAhead(each) === isAhead(best) && each.at <= best.at)) best = each;
    }
    if (best === undefined) return;
    queue.splice(queue.indexOf(best), 1);
    this.busy = best;
    this.last = best;
    this.input.write(framed(Buffer.from(JSON.stringify(best.job))));
  }

  async end(): Promise<void> {
    this.child.kill('SIGKILL');
    await this.ended;
  }

  private get input(): Writable {
    return this.child.stdin!;
  }
}
