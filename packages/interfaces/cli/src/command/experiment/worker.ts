// netreel worker: executes submitted jobs until it is told to stop.

import { isIP } from 'node:net';
import { availableParallelism, hostname } from 'node:os';
import { join } from 'node:path';
import { mustTakeRuns, EXIT, UserError } from '@netreel/errors';
import { QueueWorker, type WorkerSettings } from '@netreel/queue';
import { type LogLevel, createLog } from '@netreel/runtime';
import { RunStore } from '@netreel/run-store';
import { privateCredentials } from '@netreel/scenario';
import type { CommandContext } from '../context.js';

/** Durations are in milliseconds, sizes in bytes. */
export interface WorkerOptions {
  readonly redis: string;
  readonly parallel?: number;
  readonly name?: string;
  readonly store?: string;
  readonly maxAge?: number;
  readonly maxRuns?: number;
  readonly maxSize?: number;
  readonly metrics?: string;
  readonly log: LogLevel;
  readonly jobTimeout: number;
  readonly stallTimeout: number;
  readonly grace: number;
  readonly labs: number;
  readonly labHost?: string;
  readonly labListen?: string;
  readonly labPorts: readonly [number, number];
  readonly labTimeout: number;
}

const DEFAULT_STORE_BYTES = 2e9;

export async function workerCommand({ paths }: CommandContext, options: WorkerOptions): Promise<void> {
  const {
    name = hostname(),
    parallel = availableParallelism(),
    store,
    maxAge,
    maxRuns,
    maxSize = store === undefined ? DEFAULT_STORE_BYTES : undefined,
  } = options;
  if (parallel + options.labs === 0) throw new UserError(EXIT.wrong, '--parallel 0 needs --labs');
  mustTakeRuns(paths.home);
  const log = createLog('worker', options.log, { node: name });
  const worker = await QueueWorker.start({
    url: options.redis,
    name,
    paths,
    log,
    parallel,
    jobTimeoutMs: options.jobTimeout,
    stallTimeoutMs: options.stallTimeout,
    metrics: options.metrics || undefined,
    labs: labSettings(options),
    store: await RunStore.openForWriting(store ?? join(paths.home, 'store'), { mayBeFull: true }),
    retention: { maxAgeMs: maxAge, maxRuns, maxBytes: maxSize },
  });
  await nextSignal();
  log.info({ graceSeconds: options.grace / 1000 }, 'stopping; a second signal requeues running jobs at once');
  const deadline = new AbortController();
  setTimeout(() => deadline.abort(), options.grace);
  void nextSignal().then(() => deadline.abort());
  await worker.stop(deadline.signal);
  log.info('worker stopped');
  // If Redis or the store is unreachable, their clients are still retrying.
  process.exit(EXIT.held);
}

const nextSignal = (): Promise<unknown> =>
  new Promise((resolve) => process.on('SIGINT', resolve).on('SIGTERM', resolve));

function labSettings({
  labs,
  labHost = hostname(),
  labListen = isIP(labHost) === 0 ? '0.0.0.0' : labHost,
  labPorts,
  labTimeout,
}: WorkerOptions): WorkerSettings['labs'] {
  if (labs > 0 && isIP(labHost) === 0 && !/^[\w.-]{1,253}$/.test(labHost)) {
    throw new UserError(EXIT.wrong, `--lab-host ${labHost}: expected a host name or an address, without a port`);
  }
  if (isIP(labListen) === 0) throw new UserError(EXIT.wrong, `--lab-listen ${labListen}: expected an IP address`);
  return {
    max: labs,
    host: labHost,
    listen: labListen,
    ports: labPorts,
    lifetimeMaxMs: labTimeout,
    issue: privateCredentials,
  };
}
