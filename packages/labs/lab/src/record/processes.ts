// A scenario over real processes: one for each host, one for what spans hosts, one conductor; Redis keeps the history,
// NATS carries messages. Started, watched and ended from here. A process that dies is started again; it recovers from
// the journal.

import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { type Journal, type RunEnding, type RunManifest, type RunningServer, type SharedRedis, type WaitCause,
  keepServer, newPassword, redisJournal } from '@netreel/runtime';
import type { Json, LabSpec } from '@netreel/sim';
import type { Scenario, StepResult } from '@netreel/world';
import { EXIT, UserError } from '@netreel/errors';
import { socketFolder } from '../state-files.js';
import type { Paths } from '../paths.js';
import { AgentTemplate } from './agent-template.js';
import { keepBallast, openProjectRedis } from './project-redis.js';
import { ServiceProcess, serviceFile, useStandbyCopies } from './service-process.js';

/** What the conductor told of the end. */
export interface Conducted {
  readonly ending: RunEnding;
  readonly until: number;
  readonly windows: number;
  /** Round trips between conductor and nodes. */
  readonly grants: number;
  readonly records: number;
  readonly frames: number;
  /** Grants said again. */
  readonly repeats: number;
  /** The hosts' notes, if all have reported them. */
  readonly freeWork?: readonly Json[] | undefined;
}

/** The servers of one run: the project's Redis, and a NATS server of its own. */
export class RunServers {
  private constructor(readonly redis: SharedRedis, readonly nats: RunningServer, private readonly natsData: string) {}

  static async start(paths: Paths): Promise<RunServers> {
    keepBallast(paths.redis);
    const redis = await openProjectRedis(paths.redis);
    let natsData: string | undefined;
    try {
      natsData = mkdtempSync(join(paths.home, 'nats-'));
      const nats = await keepServer('nats', { dataDir: natsData, password: newPassword() });
      if (!nats.ok) throw new UserError(EXIT.unreachable, nats.message);
      return new RunServers(redis, nats.server, natsData);
    } catch (error) {
      await redis.release();
      // The message of a server that has failed points to its log.
      if (natsData !== undefined && !(error instanceof UserError)) rmSync(natsData, { recursive: true, force: true });
      throw error;
    }
  }

  async stop(): Promise<void> {
    await this.nats.stop();
    await this.redis.release();
    rmSync(this.natsData, { recursive: true, force: true });
  }
}

/** Nodes that share a process. */
export interface NodeGroup {
  readonly name: string;
  /** Folder under services/. */
  readonly service: string;
  readonly nodes: readonly string[];
}

export interface ProcessRunOptions {
  /** How nodes are spread over processes; one for each host if not given. It changes no byte of the history. */
  readonly groups?: readonly NodeGroup[];
  readonly scenario: Scenario;
  readonly manifest: RunManifest;
  readonly paths: Paths;
  readonly redisUrl: string;
  readonly natsUrl: string;
  /** Ends the run with the signal's reason, a `UserError`. */
  readonly signal?: AbortSignal;
  /** For tests: this process, in its first life, dies at that point (`packages/io/runtime/src/loop/fail-points.ts`). */
  readonly failAt?: { readonly process: string; readonly point: number };
  /** For tests: processes leave a copy of themselves behind after so much work, in milliseconds of a processor. */
  readonly sleepersMs?: number;
  readonly onResult: (result: StepResult) => void;
  /** Told of what is going on beside the steps: processes that came and went. */
  readonly onNotice: (notice: string) => void;
}

/** The processes of a run: for tests that end some of them. */
export interface LabProcesses {
  readonly byName: ReadonlyMap<string, ServiceProcess>;
}

/** Conducts the run to its end; the journal must hold its manifest. */
export function conductProcesses(options: ProcessRunOptions,
  watch: (lab: LabProcesses) => void = () => undefined): Promise<Conducted> {
  return new ProcessRun(options).conduct(watch);
}

/** A line of the conductor's. */
interface Said {
  readonly result?: Omit<StepResult, 'step'>;
  readonly ended?: Conducted;
  readonly waits?: string;
  readonly cause?: WaitCause;
  readonly anew?: string;
}

class ProcessRun {
  private readonly byName = new Map<string, ServiceProcess>();
  /** Steps whose end was told already: after a new conductor the first ones come once more. */
  private readonly told = new Set<number>();
  private conducted: Conducted | undefined;
  private template: AgentTemplate | undefined;
  private over = false;
  /** The cause of the wait that was announced last. */
  private announced: WaitCause | undefined;
  private toSay: NodeJS.Timeout | undefined;
  private settle: (conducted: Conducted | UserError) => void = () => undefined;
  private readonly interrupted = (): void => {
    this.finish(new UserError(EXIT.interrupted, 'interrupted; what was recorded so far is kept'));
  };

  /** Holds the sockets at which copies of processes wait to be woken. */
  private readonly sleepers: string;

  constructor(private readonly options: ProcessRunOptions) {
    this.sleepers = socketFolder(options.paths, `sleepers-${options.manifest.run}`);
  }

  conduct(watch: (lab: LabProcesses) => void): Promise<Conducted> {
    return new Promise((resolve, reject) => {
      this.settle = (result) => { if (result instanceof UserError) reject(result); else resolve(result); };
      for (const signal of INTERRUPTIONS) process.once(signal, this.interrupted);
      const { scenario, paths, failAt, groups = groupsOf(scenario.lab) } = this.options;
      const copies = useStandbyCopies(this.options.onNotice);
      const agents = groups.filter(({ service }) => service === 'host-agent').length;
      if (copies && agents >= FORKED_FROM && failAt === undefined) {
        this.template = new AgentTemplate(serviceFile(paths, 'host-agent'), join(this.sleepers, 't.sock'));
      }
      groups.forEach(({ name, service, nodes }, index) => {
        this.start(name, service, { NETREEL_NODES: nodes.join(',') },
          copies ? join(this.sleepers, `${index}.sock`) : undefined);
      });
      this.start('conductor', 'conductor',
        { NETREEL_VERDICT: '0', NETREEL_PATIENCE: process.env['NETREEL_PATIENCE'] || HUNG_AFTER });
      const { signal } = this.options;
      signal?.addEventListener('abort', () => this.finish(signal.reason as UserError));
      watch({ byName: this.byName });
    });
  }

  private start(name: string, service: string, more: Record<string, string>, sleepers?: string): void {
    const { manifest, paths, redisUrl, natsUrl, failAt, sleepersMs } = this.options;
    let lives = 0;
    const file = serviceFile(paths, service);
    const environment = (): Record<string, string> => ({
      NETREEL_RUN: manifest.run, NETREEL_REDIS: redisUrl, NETREEL_NATS: natsUrl, ...more,
      ...(sleepersMs === undefined ? {} : { NETREEL_SLEEPERS_MS: String(sleepersMs) }),
      ...(failAt?.process === name && ++lives === 1 ? { NETREEL_FAIL_AT: String(failAt.point) } : {}),
    });
    const isConductor = name === 'conductor';
    const child = new ServiceProcess(name, file, environment, {
      line: (line) => this.heard(line),
      notice: (notice) => { if (!this.over) this.options.onNotice(notice); },
      gaveUp: (why) => this.finish(new UserError(EXIT.unreachable, why)),
      ended: () => {
        if (isConductor) this.finish(this.conducted ?? new UserError(EXIT.unreachable,
          'the conductor was stopped before the run ended; what was recorded so far is kept'));
      },
    }, sleepers);
    this.byName.set(name, child);
    if (this.template !== undefined && service === 'host-agent') void child.startFrom(this.template);
    else child.start();
  }

  private heard(line: string): void {
    let said: Said;
    try {
      said = JSON.parse(line) as Said;
    } catch {
      this.finish(new UserError(EXIT.damaged, `the conductor printed an unexpected line: ${
        JSON.stringify(line.slice(0, 80))}; something else writes to its standard output`));
      return;
    }
    const { result, ended, waits, cause, anew } = said;
    if (waits !== undefined) this.waits(waits, cause);
    if (anew !== undefined) this.options.onNotice(`${anew}; the run is re-executed from its inputs`);
    if (ended !== undefined) this.conducted = ended;
    if (result === undefined || this.told.has(result.index)) return;
    this.told.add(result.index);
    const { steps, meanwhile = [] } = this.options.scenario;
    this.options.onResult({ ...result, step: steps[result.index] ?? meanwhile[result.index - steps.length]! });
  }

  /** One line when the run comes to a stand, one when it goes on; none for one too short to notice. */
  private waits(reason: string, cause: WaitCause | undefined): void {
    clearTimeout(this.toSay);
    this.toSay = undefined;
    if (cause !== undefined) {
      if (this.announced === cause) return;
      this.toSay = setTimeout(() => {
        this.announced = cause;
        this.options.onNotice(`the run waits: ${reason}`);
      }, cause === 'node' ? SLOW_NODE_MS : UNNOTICED_MS);
    } else if (this.announced !== undefined) {
      this.announced = undefined;
      this.options.onNotice('the run goes on');
    }
  }

  private finish(result: Conducted | UserError): void {
    if (this.over) return;
    this.over = true;
    clearTimeout(this.toSay);
    for (const signal of INTERRUPTIONS) process.removeListener(signal, this.interrupted);
    this.template?.close();
    void Promise.all([...this.byName.values()].map((each) => each.stop())).then(() => {
      rmSync(this.sleepers, { recursive: true, force: true });
      this.settle(result);
    });
  }
}

/** Fewer agents save no more than the template's warm-up costs. */
const FORKED_FROM = 6;
const UNNOTICED_MS = 300;
/** The death of a local process is reported separately, so a silent one is starting or busy. */
const SLOW_NODE_MS = 30_000;
const HUNG_AFTER = '10m';
const INTERRUPTIONS = ['SIGINT', 'SIGTERM'] as const;

/** A process for each host, and one for what spans hosts. */
export function groupsOf({ nodes }: LabSpec): NodeGroup[] {
  const hosts = nodes.filter((node) => node.kind === 'host')
    .map(({ name }) => ({ name, service: 'host-agent', nodes: [name] }));
  const others = nodes.filter((node) => node.kind !== 'host').map((node) => node.name);
  return others.length === 0 ? hosts : [...hosts, { name: 'overlay', service: 'overlay', nodes: others }];
}

/** The journal that a run's processes write to. */
export function journalOf(servers: RunServers): Journal {
  return redisJournal(servers.redis.url);
}
