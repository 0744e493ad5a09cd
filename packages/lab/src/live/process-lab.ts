// A live lab over processes: one for each host, which serves the host's Docker socket itself, and one for what spans
// hosts. This process conducts. Redis holds the history while the lab is up; a copy stays among the files.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { OutsideNews } from '@netreel/host';
import { controlCodec, historyHash } from '@netreel/protocol';
import { type Bus, type ClientNews, Conductor, type Journal, type MORE, type RunManifest,
  fileJournal, natsBus, recordOf } from '@netreel/runtime';
import { type AnyRecord, type Json, type LabSpec, type SimTime, Underlay } from '@netreel/sim';
import { type Operator, sideBySide, LiveOperator } from '@netreel/world';
import type { Paths } from '../paths.js';
import { caveatsIn } from '../record/histories.js';
import { createRun, keepBuild, namedAsIn } from '../record/manifest.js';
import type { Outcome } from '../outcome.js';
import { archiveRun } from '../record/payload-budget.js';
import { type NodeGroup, RunServers, groupsOf, journalOf } from '../record/processes.js';
import { ServiceProcess, serviceFile, useStandbyCopies } from '../record/service-process.js';
import { folderBytes } from '../record/stored-runs.js';
import type { Closed, LabMaker, LiveLab } from './lab.js';
import { socketFolder } from '../state-files.js';
import { WindowLimit } from './window-limit.js';

/** Where clients find each host, and with which certificates. */
export interface Listening {
  readonly addresses: ReadonlyMap<string, readonly string[]>;
  readonly tlsFolder: string;
}

/** A process that recovers re-executes its node's history before it answers: that may take a while. Milliseconds. */
const PATIENCE_MS = 600_000;

export class ProcessLabs implements LabMaker {
  private readonly journal: Journal;
  /** Of Redis' data when the run began: it holds earlier runs too. */
  private bytesBefore = 0;

  private constructor(private readonly paths: Paths, private readonly servers: RunServers,
    private readonly listening: Listening, private readonly notice: (text: string) => void,
    private readonly failed: (why: string) => void) {
    this.journal = journalOf(servers);
  }

  /** `failed` is told when a process is gone for good, and the lab with it. */
  static async start(paths: Paths, listening: Listening, notice: (text: string) => void,
    failed: (why: string) => void): Promise<ProcessLabs> {
    return new ProcessLabs(paths, await RunServers.start(paths), listening, notice, failed);
  }

  get redisUrl(): string {
    return this.servers.redis.url;
  }

  async open({ name, lab }: Parameters<LabMaker['open']>[0], text: string): Promise<LiveLab> {
    this.bytesBefore = folderBytes(this.paths.redis);
    const manifest = await createRun(namedAsIn(this.paths.runs, this.journal), { name, lab }, text, 'processes',
      new Date());
    keepBuild(this.paths);
    const sleepers = socketFolder(this.paths, `sleepers-${manifest.run}`);
    const copies = useStandbyCopies(this.notice);
    const processes = groupsOf(lab).map((group, index) =>
      this.start(manifest.run, group, copies ? join(sleepers, `${index}.sock`) : undefined));
    const bus = await natsBus(this.servers.nats.url);
    const opened = new ProcessLab(manifest, lab, bus, processes, sleepers, this.journal);
    await opened.gather();
    return opened;
  }

  sizeBytes(): number {
    return Math.max(folderBytes(this.paths.redis) - this.bytesBefore, 0);
  }

  async finish(run: string, outcome: Outcome | undefined): Promise<void> {
    if (outcome !== undefined) await this.journal.finish(run, outcome as never);
    const files = fileJournal(this.paths.runs, { report: this.notice });
    await archiveRun(this.journal, files, run);
    await files.close();
  }

  async close(): Promise<void> {
    await this.journal.close();
    await this.servers.stop();
  }

  private start(run: string, { name, service, nodes }: NodeGroup, sleepers?: string): ServiceProcess {
    const addresses = nodes.flatMap((node) => this.listening.addresses.get(node) ?? []);
    const environment = { NETREEL_RUN: run, NETREEL_REDIS: this.servers.redis.url,
      NETREEL_NATS: this.servers.nats.url, NETREEL_NODES: nodes.join(','), NETREEL_LISTEN: addresses.join(','),
      NETREEL_TLS: this.listening.tlsFolder };
    const child = new ServiceProcess(name, serviceFile(this.paths, service), () => environment, {
      line: this.notice, notice: this.notice, gaveUp: this.failed, ended: () => undefined }, sleepers);
    child.start();
    return child;
  }
}

class ProcessLab implements LiveLab {
  clock: () => SimTime = () => 0;
  onInput: () => void = () => undefined;
  onOutside: LiveLab['onOutside'] = () => undefined;
  private readonly operator = new LiveOperator();
  private operators: Operator = this.operator;
  private readonly conductor: Conductor;
  private readonly crowding: WindowLimit;
  /** By node: whom its clients keep waiting. */
  private readonly waits = new Map<number, string>();
  /** By node: how much of what its clients ordered was admitted, in which life of its process. */
  private readonly admitted = new Map<number, { readonly life: number; readonly count: number }>();
  private told = false;

  constructor(readonly manifest: RunManifest, lab: LabSpec, private readonly bus: Bus,
    private readonly processes: readonly ServiceProcess[], private readonly sleepers: string,
    private readonly journal: Journal) {
    this.crowding = new WindowLimit(Underlay.of(lab).lookaheadNs);
    this.conductor = new Conductor({ run: manifest.run, lab, bus, codec: controlCodec, patienceMs: PATIENCE_MS,
      onClients: (news) => this.hear(news) });
  }

  async gather(): Promise<void> {
    await this.conductor.gather();
  }

  addOperator(operator: Operator): void {
    this.operators = sideBySide(operator, this.operators);
  }

  async step(limitAt: SimTime): Promise<boolean> {
    return await this.conductor.step(this.operators, limitAt) === undefined;
  }

  dueAt(): SimTime {
    return Math.min(this.operators.nextAt(), this.conductor.earliest());
  }

  until(): SimTime {
    return this.conductor.until;
  }

  deliver(): boolean {
    const { told } = this;
    this.told = false;
    return told;
  }

  waitedFor(): boolean {
    const all = [...this.waits.values()];
    return all.includes('time') && !all.includes('person');
  }

  order(node: number, body: AnyRecord): void {
    this.operator.admit(node, body, this.crowding.notBefore(body, this.clock()));
    this.onInput();
  }

  abandon(): void {
    this.conductor.abandon();
  }

  async close(): Promise<Closed> {
    await this.conductor.stop('the lab is down');
    await Promise.all(this.processes.map((each) => each.stop()));
    rmSync(this.sleepers, { recursive: true, force: true });
    await this.bus.close();
    const { until, records, frames } = this.conductor;
    return { until, records, frames, history: historyHash(this.conductor.lastLinks()),
      caveats: await caveatsIn(this.journal, this.manifest) };
  }

  private tellOutside(node: number, list: readonly Json[]): void {
    for (const json of list) {
      const news = recordOf<OutsideNews | typeof MORE>(json as object);
      // An answer has no room for all: the node gets a reason to give another one, which does nothing else.
      if (news.kind === 'more') this.order(node, { type: 'OutsideRead', connection: 0, total: 0 } as AnyRecord);
      else this.onOutside(node, news);
    }
  }

  private hear(news: ClientNews): void {
    if (news.kind === 'outside') return this.tellOutside(news.node, news.news);
    if (news.kind === 'lived') {
      this.waits.set(news.node, news.waits);
      this.told ||= news.told;
      return;
    }
    const { node, asked: { life, count, waits } } = news;
    const before = this.admitted.get(node) ?? { life: 0, count: 0 };
    // Said again, or by a process that is gone.
    if (life < before.life || (life === before.life && count <= before.count)) return;
    this.waits.set(node, waits);
    for (let number = life === before.life ? before.count + 1 : 1; number <= count; number++) {
      this.order(node, { type: 'ClientOrder', life, number } as AnyRecord);
    }
    this.admitted.set(node, { life, count });
  }
}
