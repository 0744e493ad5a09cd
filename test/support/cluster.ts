// Runs over processes for tests: real servers in a folder of their own, and what the journal holds in the end.

import { mkdirSync, readdirSync, statSync, truncateSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { type LabProcesses, type ProcessRunOptions, type RecordedRun, askForFreeWork, conductProcesses, createRun,
  readRun, runEmbedded } from '@netreel/lab';
import { readScenarioFile } from '@netreel/scenario';
import { type RunningServer, type ServerKind, findServer, memoryJournal, redisJournal,
  startServer } from '@netreel/runtime';
import type { StepResult } from '@netreel/world';
import { ROOT } from './command.js';
import { Relay } from './relay.js';

// Processes start slowly where many do at once.
jest.setTimeout(600_000);
// However long a test takes to bring a server back, its processes wait.
process.env['NETREEL_PATIENCE'] = 'forever';

/** Tests that need both servers; skipped, with a note, on a machine without them. */
export const describeWithServers: jest.Describe = hasServers() ? describe : describe.skip;

function hasServers(): boolean {
  const missing = (['redis', 'nats'] as const).filter((kind) => findServer(kind) === undefined);
  if (missing.length > 0) {
    process.stderr.write(`no ${missing.join(' and no ')} server here: tests over processes are skipped\n`);
  }
  return missing.length === 0;
}

/** A Redis and a NATS server. */
export class Cluster {
  private constructor(private readonly folder: string, private readonly servers: Map<ServerKind, RunningServer>,
    private readonly fsync: 'always' | 'everysec') {}

  static async start(folder: string, fsync: 'always' | 'everysec' = 'everysec'): Promise<Cluster> {
    const cluster = new Cluster(folder, new Map(), fsync);
    for (const kind of ['redis', 'nats'] as const) await cluster.begin(kind);
    return cluster;
  }

  url(kind: ServerKind): string {
    return this.servers.get(kind)!.url;
  }

  /** Starts a server that was killed again, on its port and with its data. */
  restart(kind: ServerKind): Promise<void> {
    return this.begin(kind, this.server(kind).port);
  }

  server(kind: ServerKind): RunningServer {
    return this.servers.get(kind)!;
  }

  /** A power cut after which the disk lacks the last `lostBytes` that Redis wrote. */
  async loseTail(lostBytes: number): Promise<void> {
    const { port } = this.servers.get('redis')!;
    await this.servers.get('redis')!.kill();
    const files = join(this.folder, 'redis', 'appendonlydir');
    const newest = readdirSync(files).filter((name) => name.endsWith('.incr.aof')).sort().pop()!;
    truncateSync(join(files, newest), Math.max(0, statSync(join(files, newest)).size - lostBytes));
    await this.begin('redis', port);
  }

  async kill(kind: ServerKind): Promise<void> {
    await this.servers.get(kind)!.kill();
  }

  async stop(): Promise<void> {
    for (const server of this.servers.values()) await server.stop();
  }

  private async begin(kind: ServerKind, port?: number): Promise<void> {
    const dataDir = join(this.folder, kind);
    mkdirSync(dataDir, { recursive: true });
    const started = await startServer(kind, { dataDir, fsync: this.fsync, ...(port === undefined ? {} : { port }) });
    if (!started.ok) throw new Error(started.message);
    this.servers.set(kind, started.server);
  }
}

export interface Processed {
  readonly run: RecordedRun;
  readonly results: readonly StepResult[];
  readonly notices: readonly string[];
  readonly ending: string;
  /** As the agents have reported it. */
  readonly freeWork: readonly unknown[] | undefined;
  /** By node: how many commits the journal has. */
  readonly commits: readonly number[];
}

/** One command to a Redis server, as typed; its answer as it came over the wire. */
export function tellRedis({ port }: Pick<RunningServer, 'port'>, command: string): Promise<string> {
  return new Promise((resolve, reject) => {
    const socket = connect(port, '127.0.0.1', () => socket.write(`${command}\r\n`));
    socket.once('error', reject);
    socket.once('data', (bytes) => {
      socket.destroy();
      resolve(bytes.toString());
    });
  });
}

export interface Disturbance {
  /** What its processes take for Redis; the cluster's if not given. */
  readonly redisUrl?: string;
  /** Called after every step. The bus is held until it settles, so the run cannot outpace a slow test. */
  readonly onStep?: (index: number, lab: LabProcesses) => unknown;
  readonly onNotice?: (notice: string) => void;
  readonly groups?: NonNullable<ProcessRunOptions['groups']>;
  readonly failAt?: NonNullable<ProcessRunOptions['failAt']>;
  readonly sleepersMs?: number;
}

/** A scenario over processes, to its end. */
export async function runProcesses(file: string, folder: string, cluster: Cluster,
  disturbance: Disturbance = {}): Promise<Processed> {
  const { scenario, text } = readScenarioFile(file);
  const journal = redisJournal(disturbance.redisUrl ?? cluster.url('redis'));
  const relay = disturbance.onStep === undefined ? undefined : await Relay.start(cluster.server('nats').port);
  const natsUrl = relay === undefined ? cluster.url('nats') : `nats://127.0.0.1:${relay.port}`;
  const actions: unknown[] = [];
  try {
    const manifest = await createRun(journal, scenario, text, 'processes', new Date(), askForFreeWork(scenario));
    const results: StepResult[] = [];
    const notices: string[] = [];
    let lab: LabProcesses | undefined;
    const { groups, failAt, sleepersMs } = disturbance;
    const conducted = await conductProcesses({
      scenario, manifest, redisUrl: disturbance.redisUrl ?? cluster.url('redis'), natsUrl,
        ...(groups === undefined ? {} : { groups }), ...(failAt === undefined ? {} : { failAt }),
        ...(sleepersMs === undefined ? {} : { sleepersMs }),
      paths: { root: ROOT, home: folder, runs: join(folder, 'runs'), redis: join(folder, 'redis'),
        seek: join(folder, 'seek') },
      onResult: (result) => {
        results.push(result);
        actions.push(relay?.holdDuring(() => disturbance.onStep!(result.index, lab!)));
      },
      onNotice: (notice) => {
        notices.push(notice);
        disturbance.onNotice?.(notice);
      },
    }, (processes) => { lab = processes; });
    await Promise.all(actions);
    const run = await readRun(journal, manifest.run);
    const { ending, freeWork } = conducted;
    return { run, results, notices, ending, freeWork, commits: run.histories.map((commits) => commits.length) };
  } finally {
    relay?.close();
    await journal.close();
  }
}

export interface Golden {
  readonly history: string;
  readonly commits: readonly number[];
  readonly records: number;
  readonly steps: number;
}

const goldens = new Map<string, Promise<Golden>>();

/** The same scenario in this one process, without any server. It runs once per file. */
export function golden(file: string): Promise<Golden> {
  if (!goldens.has(file)) goldens.set(file, runGolden(file));
  return goldens.get(file)!;
}

async function runGolden(file: string): Promise<Golden> {
  const { scenario, text } = readScenarioFile(file);
  const journal = memoryJournal();
  const { run } = await createRun(journal, scenario, text, 'embedded', new Date());
  const { records } = await runEmbedded(scenario, run, journal, () => undefined);
  const { history, histories } = await readRun(journal, run);
  return { history, commits: histories.map((commits) => commits.length), records, steps: scenario.steps.length };
}

/** As `sleepersMs`: more work than any process does in a test, so none leaves a copy that remembers its state. */
export const NO_COPIES = 1e9;
