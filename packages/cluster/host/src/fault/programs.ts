// Faults that act on the calls of containers' programs: on their files, their sockets and their share of time. The
// disk, the kernel and the process table are hooked only while a rule, an observer or a capacity of the lab needs it.

import {
  type ContainerRow,
  type FileCall,
  type FileContent,
  type FileGate,
  type UseObserver,
  sizeIn,
} from '@netreel/engine';
import type { Cut, HttpFaults, Impairment, SocketFaults } from '@netreel/kernel';
import { type ThreadStalls, errnoText } from '@netreel/process';
import type { Machine, SimTime } from '@netreel/sim';
import { DiskQueue } from '../capacity/disk-queue.js';
import { Workers } from '../capacity/workers.js';
import type { HostNode } from '../host.js';
import {
  type ActivityObserver,
  type FileUseObserver,
  type FreeWorkObserver,
  type RefusedWriteObserver,
  pathInContainer,
  sendLabel,
} from './activity.js';
import { HttpRules } from './http.js';
import { isFrom } from './match.js';
import type { EffectOf } from './effects/all.js';
import type { FaultRule } from './rule.js';
import { type StormObserver, StormWatch, stormRecorder } from './storms.js';
import { isNamed } from './named.js';
import type { FileCallTriggers } from './triggers.js';

type Kind = 'disk' | 'stream' | 'http' | 'slow' | 'stall' | 'after-file-calls';
type RuleOf<K extends Kind> = FaultRule & { readonly effect: EffectOf<K> };

const KINDS: ReadonlySet<string> = new Set<Kind>(['disk', 'stream', 'http', 'slow', 'stall', 'after-file-calls']);

export class ProgramFaults implements FileGate, SocketFaults, ThreadStalls {
  onRefusedWrite: RefusedWriteObserver | undefined = undefined;
  private observer: ActivityObserver | undefined = undefined;
  private onUse: UseObserver | undefined = undefined;
  private freeWork: FreeWorkObserver | undefined = undefined;
  private readonly disk: DiskQueue | undefined;
  private readonly workers: Workers;
  private readonly http: HttpRules;
  private storms: StormWatch | undefined;
  private rules: readonly RuleOf<Kind>[] = [];
  /** The containers in each network namespace that was asked for. */
  private readonly tenants = new Map<string, readonly ContainerRow[]>();
  /** By container: the longest stall of a thread, which its programs ask for at each call. */
  private readonly longestStalls = new Map<string, number>();
  private readonly cuts = new WeakMap<FaultRule, Cut>();
  /** By container: when its slow sync ends. */
  private readonly stalls = new Map<string, SimTime>();

  constructor(
    private readonly machine: Machine,
    private readonly host: () => HostNode,
    private readonly triggers: FileCallTriggers,
  ) {
    this.disk = machine.lab.diskSpeed && new DiskQueue(machine, machine.lab.diskSpeed);
    this.workers = new Workers(machine);
    this.http = new HttpRules(machine, () => host().faults);
    this.storms = machine.lab.stormLimit && new StormWatch(machine, host, stormRecorder(machine, host));
    if (this.disk !== undefined || this.workers.areNeeded) this.changed();
  }

  observeFreeWork(observer: FreeWorkObserver): void {
    this.freeWork = observer;
    this.changed();
  }

  /** A lab that checks for storms has an observer already. */
  observeStorms(observer: StormObserver): void {
    this.storms ??= new StormWatch(this.machine, this.host, observer);
    this.changed();
  }

  observe(observer: ActivityObserver | undefined): void {
    this.observer = observer;
    this.changed();
  }

  observeFileUses(observer: FileUseObserver | undefined): void {
    const { machine } = this;
    this.onUse =
      observer
      && ((id, kind, tree, path, source) => {
        const [container] = this.rowsOf(id);
        if (container) observer({ at: machine.trueNow(), host: machine.name, container, kind, tree, path, source });
      });
    this.changed();
  }

  /** Rules came or went, or the host has booted. */
  changed(): void {
    const { tables, engine, kernel, processes, dockerd } = this.host();
    this.rules = [...tables.faults.values()].filter(
      (rule): rule is RuleOf<Kind> => KINDS.has(rule.effect.kind) && isFrom(rule, this.machine.name),
    );
    this.tenants.clear();
    this.longestStalls.clear();
    const has = (...kinds: readonly Kind[]): boolean => this.rules.some(({ effect }) => kinds.includes(effect.kind));
    const needsBoth = this.observer !== undefined || this.disk !== undefined || has('disk');
    engine.files.gate = needsBoth || this.freeWork || has('after-file-calls') ? this : undefined;
    engine.files.onUse = this.onUse;
    kernel.socketFaults = needsBoth || this.workers.areNeeded || has('stream', 'http') ? this : undefined;
    kernel.onRebuffed = this.storms?.rebuffed;
    dockerd.names.onAnswered = this.storms?.answered;
    processes.slowness = has('slow') ? (id) => this.imposedNs('slow', id) : undefined;
    processes.stallThreads(has('stall') ? this : undefined);
    if (this.freeWork === undefined) return;
    processes.observeFreeComputing((id, ns, isBuiltIn) => {
      for (const { name } of this.rowsOf(id)) this.freeWork!.computed(name, this.machine.trueNow(), ns, isBuiltIn);
    });
  }

  powerLost(): void {
    this.stalls.clear();
    this.disk?.powerLost();
  }

  // --- ThreadStalls ---

  longestStallNs(container: string): number {
    let ns = this.longestStalls.get(container);
    if (ns !== undefined) return ns;
    const rules = this.rulesFor('stall', this.rowsOf(container));
    // A program that runs is a hit, even if chance spares its threads.
    for (const { id } of rules) this.host().faults.countHit(id);
    ns = Math.max(0, ...rules.map(({ effect }) => effect.delayNs));
    this.longestStalls.set(container, ns);
    return ns;
  }

  threadStalled(container: string): void {
    this.noteMet(this.rulesFor('stall', this.rowsOf(container)));
  }

  // --- FileGate ---

  refusal(container: string, needsRoom: boolean, writesData: boolean): string | undefined {
    if (this.triggers.isDying(container)) return errnoText('EIO');
    const refuses = { 'error': true, 'full': needsRoom, 'full-cow': needsRoom || writesData, 'slow': false };
    const rules = this.rulesFor('disk', this.rowsOf(container)).filter(({ effect }) => refuses[effect.mode]);
    if (rules.length === 0) return undefined;
    this.noteMet(rules);
    const isFull = rules.every(({ effect }) => effect.mode !== 'error');
    for (const row of this.rowsOf(container)) this.onRefusedWrite?.(row, this.machine.trueNow(), isFull);
    return errnoText(isFull ? 'ENOSPC' : 'EIO');
  }

  finished(
    container: string,
    call: FileCall,
    tree: string,
    path: string,
    written?: FileContent,
    source?: string,
  ): void {
    const [row] = this.rowsOf(container);
    if (row === undefined) return;
    if (written !== undefined) this.disk?.write(sizeIn(written));
    if ((call === 'fsync' || call === 'sync') && total(this.rulesFor('disk', [row])) === 0) {
      this.freeWork?.synced(row.name, this.machine.trueNow());
    }
    if (this.observer !== undefined) {
      const file = {
        call,
        path: pathInContainer(row, tree, path),
        written,
        source: source && pathInContainer(row, tree, source),
      };
      this.observer({
        at: this.machine.trueNow(),
        host: this.machine.name,
        container: row.name,
        kind: 'file',
        file,
        atPowerLoss: call === 'write' ? this.host().engine.files.followWrite(tree, path) : undefined,
        label: call === 'sync' ? call : `${call} ${file.path}`,
      });
    }
    this.triggers.count(this.rulesFor('after-file-calls', [row]), row);
  }

  syncDelayNs(container: string): number {
    return this.imposedNs('disk', container) + (this.disk?.syncDelayNs(this.machine.now()) ?? 0);
  }

  stall(container: string): void {
    const from = Math.max(this.stalls.get(container) ?? 0, this.machine.now());
    const until = from + this.imposedNs('disk', container) + (this.disk?.syncDelayNs(from) ?? 0);
    if (until === from) return;
    this.stalls.set(container, until);
    this.host().processes.stall(container, until);
  }

  // --- SocketFaults ---

  impairmentOf(netns: string, localPort: number, remotePort: number): Impairment | undefined {
    if (this.rules.length === 0) return undefined;
    const rules = this.rulesFor('stream', this.tenantsOf(netns)).filter(
      ({ effect: { ports } }) => ports.length === 0 || ports.includes(localPort) || ports.includes(remotePort),
    );
    if (rules.length === 0) return undefined;
    const amounts = (action: string): number[] =>
      rules.flatMap(({ effect }) => (effect.action === action ? [effect.amount] : []));
    const cuts = rules
      .filter(({ effect }) => effect.action === 'cut')
      .sort((a, b) => a.effect.amount - b.effect.amount);
    const cutBut = (direction: string): Cut | undefined =>
      this.cutOf(cuts.find(({ effect }) => effect.direction !== direction));
    return {
      sliceBytes: Math.min(...amounts('slice')),
      joinNs: Math.max(0, ...amounts('join')),
      cutIn: cutBut('out'),
      cutOut: cutBut('in'),
      struck: (action, amount) =>
        this.noteMet(rules.filter(({ effect }) => effect.action === action && effect.amount === amount)),
    };
  }

  httpFaultsOf(netns: string, localPort: number): HttpFaults | undefined {
    if (this.rules.length === 0) return undefined;
    const rules = this.rulesFor('http', this.tenantsOf(netns)).filter(
      ({ effect: { ports } }) => ports.length === 0 || ports.includes(localPort),
    );
    return rules.length === 0 ? undefined : this.http.faultsOf(rules);
  }

  heldNs(netns: string): number {
    if (this.stalls.size === 0) return 0;
    return Math.max(0, ...this.tenantsOf(netns).map(({ id }) => (this.stalls.get(id) ?? 0) - this.machine.now()));
  }

  serviceNs(netns: string): number {
    return this.workers.areNeeded ? this.workers.take(this.tenantsOf(netns)) : 0;
  }

  sent(netns: string, localPort: number, remotePort: number, bytes: Uint8Array): void {
    const row = this.observer && this.tenantsOf(netns)[0];
    if (row === undefined) return;
    this.observer!({
      at: this.machine.trueNow(),
      host: this.machine.name,
      container: row.name,
      kind: 'send',
      label: sendLabel(remotePort, bytes),
      send: { localPort, remotePort, bytes },
    });
  }

  private cutOf(rule: RuleOf<'stream'> | undefined): Cut | undefined {
    if (rule === undefined) return undefined;
    const cut = this.cuts.get(rule) ?? { bytes: rule.effect.amount, struck: () => this.host().faults.struck(rule) };
    this.cuts.set(rule, cut);
    return cut;
  }

  /** The delay of a turn or a sync that the container is about to suffer. */
  private imposedNs(kind: 'slow' | 'disk', container: string): number {
    const rules = this.rulesFor(kind, this.rowsOf(container)).filter(({ effect }) => effect.delayNs > 0);
    this.noteMet(rules);
    return total(rules);
  }

  private noteMet(rules: readonly FaultRule[]): void {
    for (const { id } of rules) this.host().faults.noteMet(id);
  }

  private rulesFor<K extends Kind>(kind: K, rows: readonly ContainerRow[]): RuleOf<K>[] {
    return this.rules.filter(
      (rule): rule is RuleOf<K> =>
        rule.effect.kind === kind
        && rows.some((row) => rule.effect.container === '' || isNamed(row, rule.effect.container)),
    );
  }

  private rowsOf(container: string): readonly ContainerRow[] {
    const row = this.host().tables.engine.containers.get(container);
    return row === undefined ? [] : [row];
  }

  /** The host's own namespace has none: its sockets are not a container's alone. */
  private tenantsOf(netns: string): readonly ContainerRow[] {
    let rows = netns === 'host' ? [] : this.tenants.get(netns);
    rows ??= [...this.host().tables.engine.containers.values()].filter((row) => row.netns === netns);
    this.tenants.set(netns, rows);
    return rows;
  }

  /** A container has started or has a new name. */
  containersChanged(): void {
    this.tenants.clear();
    this.longestStalls.clear();
    if (this.workers.areNeeded) this.workers.reportOnHostNetwork(this.host().tables.engine.containers.values());
  }
}

const total = (rules: readonly RuleOf<'disk' | 'slow'>[]): number =>
  rules.reduce((sum, { effect }) => sum + effect.delayNs, 0);
