// One simulated host: a kernel, the programs that run on it, dockerd, and its half of the overlay.

import type { ApiRequest } from '@netreel/docker-api';
import { type Engine, findContainer, isRefusal, isRunning, nextHostPorts } from '@netreel/engine';
import { Kernel, type KernelEvent, type ListeningSocket, UnixListeners, reopen, restoreKernel } from '@netreel/kernel';
import { Gossip, type GossipMessage, gossipMessages } from '@netreel/networkdb';
import type { SwarmMessage } from '@netreel/swarm';
import { type PluginMessage, pluginMessages } from '@netreel/network-plugins';
import { type ProcessTable, Processes } from '@netreel/process';
import { catalogueOf } from '@netreel/programs';
import { type AnyRecord, type Behaviour, OLDEST_ENGINE, type EngineProfile, type Envelope, type Machine, MachinePart,
  type NodeSpec, type SimTime, hostProfile, isFixed, reportCaveat } from '@netreel/sim';
import type { FramePool } from '@netreel/wire';
import { dataPathOf } from '@netreel/swarm';
import { catalogue } from './catalogue.js';
import { Calm } from './calm.js';
import { fill } from './client/fill.js';
import { forgetFiles } from './client/forget-files.js';
import { hostPrograms } from './client/programs.js';
import { DaemonNetwork } from './control/daemon-network.js';
import { Dockerd } from './dockerd.js';
import { engineProcesses } from './engine-processes.js';
import { HOST_NETNS } from './drivers/bridge.js';
import { EMBEDDED_DNS } from './drivers/names.js';
import { tunnelSettings } from './drivers/overlay.js';
import { setKernelDefaults } from './drivers/sandbox.js';
import { isProxy } from './drivers/publisher.js';
import { restoreMesh } from './drivers/restore-mesh.js';
import { listenAtEngineSocket } from './engine-socket/engine-socket.js';
import { gatewayOf } from './fabric.js';
import { NodeWorkloads } from './workload-link.js';
import { Faults } from './fault/faults.js';
import { InsideFaults } from './fault/inside.js';
import { isFrom, neighbourLimit } from './fault/match.js';
import { FoundTargets } from './fault/targets.js';
import { gossipPort } from './gossip-port.js';
import type { Guests } from './guests.js';
import { kernelPort } from './kernel-port.js';
import { Nics } from './nics.js';
import { OutsideConnections } from './outside/connections.js';
import type { TellOutside } from './outside/news.js';
import { OutsidePrograms } from './outside/programs.js';
import { PublishedPorts } from './outside/published-ports.js';
import { RealInterfaces } from './outside/real-interfaces.js';
import { leadToUserMachine } from './outside/user-machine.js';
import { processPort } from './process-port.js';
import type { HostInput } from './records.js';
import { Services } from './services.js';
import { SwarmSide, nodesOfKind } from './swarm-side.js';
import { type HostTables, emptyHostTables, evolveHost } from './tables.js';
import { netnsDirectory } from './netns-directory.js';
import type { Shortcuts } from './shortcuts.js';
import { TypedLines } from './typed-lines.js';
import { Uplink, crossedFrame } from './uplink.js';

const GOSSIP_MESSAGES: ReadonlySet<string> = new Set(Object.keys(gossipMessages));

export class HostNode implements Behaviour {
  readonly tables: HostTables;
  readonly kernel: Kernel;
  private readonly unix = new UnixListeners();
  readonly gossip: Gossip;
  readonly processes: ProcessTable;
  readonly uplink: Uplink;
  readonly faults: Faults;
  readonly workloads: NodeWorkloads;
  readonly targets: FoundTargets;
  readonly swarm: SwarmSide;
  readonly dockerd: Dockerd;
  /** Connections of real clients to ports that are published on its loopback alone. */
  readonly outside: OutsideConnections;
  readonly ports: PublishedPorts;
  /** Of containers that real processes have the place of. */
  readonly interfaces: RealInterfaces;
  /** Of the user's machine, in containers. */
  readonly realPrograms: OutsidePrograms;
  private readonly inside: InsideFaults;
  /** Of dockerd. */
  private readonly life: MachinePart;
  private readonly calm: Calm;
  readonly network: DaemonNetwork;
  private readonly spec: NodeSpec;
  readonly lines: TypedLines;
  private readonly nics: Nics;
  private isRestored = false;

  /** `tables`: what an earlier life of the machine left on its disk, after a {@link evolveHost} of PowerLost. */
  constructor(private readonly machine: Machine, private readonly pool: FramePool,
    { runtimes, images, programs = catalogue }: Guests, tellOutside: TellOutside, faults: Faults | undefined,
    tables?: HostTables, shortcuts?: Shortcuts, workloads?: NodeWorkloads) {
    const { lab } = machine;
    const life = this.life = new MachinePart(machine);
    this.spec = lab.nodes[machine.index]!;
    this.kernel = new Kernel(kernelPort(machine, (frame, waitNs) => this.uplink.frame(frame, waitNs),
      (event) => this.kernelChanged(event)), pool,
      tables?.kernel, { countsPermanentNeighbours: !isFixed(lab, 'permanent-neighbours-count'),
        learnsTunnelEnds: !isFixed(lab, 'learned-rows-refuse-static') });
    this.kernel.flowCache.mode = lab.flowCache ?? 'on';
    this.tables = tables ?? emptyHostTables(this.kernel.tables);
    this.faults = faults ?? new Faults(machine, this.tables.faults, () => this.tables.engine.networks.values());
    this.workloads = workloads
      ?? new NodeWorkloads(machine, this.tables.faults, this.faults.noteMet, this.tables.engine);
    this.targets = new FoundTargets(machine, this.tables.engine, this.tables.faults);
    this.nics = new Nics(machine, this.kernel, pool);
    this.uplink = new Uplink(machine, pool, this.faults, (frame) => this.nics.receive(frame, machine.index), shortcuts);
    this.uplink.tunnelPort = () => dataPathOf(this.tables.swarm.member).port;
    this.network = new DaemonNetwork(machine, life, this.kernel, this.tables, this.uplink,
      { leader: () => this.swarm.membership.agent.leader, deliver: (source, body) => this.onMessage(source, body),
        sessionTimedOut: (manager) => this.swarm.membership.agent.callTimedOut(manager) });
    this.realPrograms = new OutsidePrograms(machine, this.tables.engine, tellOutside);
    const runnable = catalogueOf(programs, runtimes);
    this.processes = new Processes({ ...processPort(machine, this.kernel, new Services(() => this.dockerd,
      (ready) => this.restartDockerd(ready)), this.unix, this.realPrograms, netnsDirectory(this.tables),
    this.workloads, this.network.onlookers),
    engine: engineProcesses(this.kernel, () => this.tables.engine),
    tracing: this.faults.sideEffects, clockStepNs: () => this.tables.wallClock.stepNs }, runnable,
    new Map([...hostPrograms(() => this.dockerd.socket, () => this.dockerd.profile().api),
      ['netreel-fill', fill], ['netreel-forget-files', forgetFiles(() => this.engine.files)]]));
    this.calm = new Calm(machine, () => this.tables.faults.size > 0 || this.uplink.shortcuts.hasObstacles, () => {
      this.gossip.faultsChanged();
      this.swarm.faultsChanged();
      this.dockerd.plugins.faultsChanged();
    });
    this.faults.onChanged = this.uplink.shortcuts.onObstaclesChanged = () => this.calm.trouble();
    this.faults.onAdded = (rule) => this.workloads.addLoad(rule);
    this.swarm = this.swarmSide(life);
    this.gossip = new Gossip(gossipPort(machine, life, this, this.calm), this.tables.gossip);
    this.calm.onTrouble = () => this.gossip.troubled();
    this.outside = new OutsideConnections(this.kernel, tellOutside);
    this.ports = new PublishedPorts(tellOutside);
    this.interfaces = new RealInterfaces(this.kernel, pool, this.tables.engine, tellOutside);
    this.dockerd = new Dockerd({ machine, life, images, ports: this.ports, realPrograms: this.realPrograms,
      tables: this.tables, kernel: this.kernel, processes: this.processes, catalogue: runnable, gossip: this.gossip,
      swarm: this.swarm, network: this.network, noteFaultMet: this.faults.noteMet,
      lookedUp: (name) => this.faults.lostEndpoints.lookedUp(name),
      isFaultFree: () => this.calm.isFaultFree(), nameAppeared: () => this.nameAppeared(),
      disturbSwarm: () => { if (this.tables.swarm.member.node !== '') this.calm.disturb(); },
      meetOthers: () => { if (this.tables.gossip.members.size === 0) this.meetOthers(); } });
    this.dockerd.socket.around = (request, handle) => this.faults.sideEffects.duringRequest(request, handle);
    listenAtEngineSocket(this.unix, this.dockerd, machine);
    this.inside = new InsideFaults(this.faults, this.tables.engine, this.kernel.tables, pool);
    this.faultsChanged();
    this.lines = new TypedLines(machine, this.processes, this.spec.name, this.engine.files.host);
  }

  get engine(): Engine {
    return this.dockerd.engine;
  }

  /** The version of Docker Engine that the host runs now. */
  profile(): EngineProfile {
    return hostProfile(this.machine.lab, this.machine.index, this.tables.engine.upgradedTo);
  }

  boot(): void {
    if (this.spec.cores !== undefined && this.machine.lab.computing === undefined) {
      reportCaveat(['unused-cores']);
    }
    this.bootKernel();
    this.dockerd.boot();
    this.openUserPorts();
    // Hosts that an overlay service joins know each other from the start; others meet in a swarm.
    const met = this.joinedHosts();
    if (met.length > 0) this.gossip.enter(met, met);
  }

  /** The machine has power again: what was on its disk is found, and Docker goes on with it. */
  reboot(earlier: HostNode): void {
    this.dockerd.configureOrKeep();
    this.bootKernel();
    const again = this.dockerd.find();
    this.lines.boot();
    this.openUserPorts();
    if (this.swarm.membership.restarted()) {
      this.engine.swarmLeft();
    } else {
      this.meetOthers();
      this.swarm.membership.resume(earlier.swarm.membership.agent.node);
    }
    this.dockerd.goOn(again);
  }

  /** Looks for the hosts that this one gossiped with in an earlier life. */
  private meetOthers(): void {
    const met = this.joinedHosts();
    const { managers } = this.tables.swarm.member;
    if (met.length > 0 || managers.length > 0) this.gossip.enter([], met.length > 0 ? met : managers);
  }

  /** dockerd, which was killed or told to end, is started again. */
  restartDockerd(ready?: () => void): void {
    if (this.swarm.membership.restarted()) this.leftSwarm();
    this.dockerd.start(ready);
    listenAtEngineSocket(this.unix, this.dockerd, this.machine);
    this.swarm.membership.agent.reportEngine();
  }

  /** Keeps the daemon from going on by itself, as a manager would by electing itself; see `RestoredNode`. */
  abandonTimers(): void {
    this.life.abandonTimers();
  }

  /**
   * Goes on from the tables in place of a boot; see `RestoredNode`. Only the namespaces `asking` get DNS servers.
   * Returns the sockets of programs.
   */
  restore(asking: readonly string[]): ListeningSocket[] {
    const { kernel, tables, machine } = this;
    this.isRestored = true;
    this.faults.onChanged = () => undefined;
    kernel.limitsIcmp = false;
    const rows = restoreKernel(kernel,
      { bitsPerSecond: machine.lab.underlay.bitsPerSecond, ...tunnelSettings(tables.engine.networks.values()) });
    kernel.neighboursMost = neighbourLimit(tables.faults, machine.name);
    this.nics.restore();
    this.dockerd.reactor.restore();
    this.dockerd.plugins.restore(tables.engine.networks.values());
    this.dockerd.publisher.reopen(rows);
    restoreMesh(kernel, tables, this.dockerd.ingress, rows);
    const listeners = rows.flatMap((row) => (row.address === EMBEDDED_DNS ? [] : reopen(kernel, row) ?? []));
    const isKilled = [...tables.faults.values()]
      .some((rule) => rule.effect.kind === 'engine-killed' && isFrom(rule, machine.name));
    if (!isKilled) for (const netns of new Set(asking)) this.dockerd.names.reopen(netns);
    return listeners;
  }

  /** From now on only the kernel and Docker's proxies act: for a copy of the lab that is probed. */
  freeze(): void {
    this.life.kill();
    this.faults.freeze();
    this.kernel.limitsIcmp = false;
    this.processes.freeze(isProxy);
  }

  /** Frames between containers are looked at only while a rule is about them. */
  faultsChanged(): void {
    const asked = [...this.tables.faults.values()].some(({ inside }) => inside !== undefined);
    this.kernel.crossing = asked ? this.inside : undefined;
    this.inside.changed();
    this.network.faultsChanged();
  }

  private nameAppeared(): void {
    if (this.tables.faults.size === 0 && this.kernel.socketFaults === undefined) return;
    this.inside.changed();
    this.targets.look();
  }

  /** Ports of the user's machine answer at `host-gateway`, too. */
  private openUserPorts(): void {
    const bridge = [...this.tables.engine.networks.values()].find(({ name }) => name === 'bridge');
    leadToUserMachine(this.kernel, bridge?.ipam.pools[0]?.gateway ?? 0, this.machine.lab);
  }

  /** All hosts of a lab with an overlay service; none in others. */
  private joinedHosts(): readonly number[] {
    const { lab } = this.machine;
    return nodesOfKind(lab, 'overlay').length > 0 ? nodesOfKind(lab, 'host') : [];
  }

  private bootKernel(): void {
    const { kernel, spec } = this;
    const gateway = gatewayOf(this.machine.lab, this.machine.index);
    kernel.addNetns(HOST_NETNS);
    setKernelDefaults(kernel, HOST_NETNS, this.dockerd.profile());
    const loopback = kernel.linkByName(HOST_NETNS, 'lo')!;
    kernel.setLinkIpv6(loopback, true);
    kernel.setUp(loopback);
    this.nics.boot({ ipv6: true });
    if (gateway !== 0 && gateway !== spec.address) {
      kernel.addRoute({ netns: HOST_NETNS, destination: 0, prefix: 0, gateway, link: this.nics.first });
    }
    this.dockerd.firewall.bootForwarding(spec.daemon);
    this.network.boot();
  }

  /** Who answers a call that the machine will not answer any more is the machine's power. */
  onInput(body: AnyRecord): void {
    const input = body as HostInput;
    if (this.lines.takes(input) || this.workloads.takes(body)) return;
    switch (input.type) {
      case 'ApiCalled':
        return this.dockerd.api.called(input.call, input.request as unknown as ApiRequest);
      case 'CommandKilled': return this.dockerd.processDriver.killTree(input);
      case 'ApiInputGiven': return this.dockerd.api.given(input.call, input.text);
      case 'ApiInputEnded': return this.dockerd.api.inputEnded(input.call);
      case 'ApiAbandoned': return this.dockerd.api.abandoned(input.call);
      default: if (!this.outside.takes(body) && !this.interfaces.takes(body) && !this.realPrograms.takes(body)) {
        this.faults.onInput(body);
      }
    }
  }

  onEnvelope(envelope: Envelope): void {
    const { body } = envelope;
    if (body.type === 'FrameCrossed') {
      this.nics.receive(crossedFrame(body, this.pool), envelope.source, this.machine.trueNow() - envelope.arrivesAt);
    } else if (body.type === 'CalmBroken') {
      this.calm.trouble();
    } else if (!this.uplink.shortcuts.hear(envelope)) {
      this.network.messenger.receive(envelope.source, body);
    }
  }

  private onMessage(source: number, body: AnyRecord): void {
    if (GOSSIP_MESSAGES.has(body.type)) {
      // Nobody listens while dockerd is away or its manager locked.
      if (this.life.isAlive && !this.tables.swarm.member.locked) {
        this.gossip.onMessage(source, body as GossipMessage);
      }
    } else if (Object.hasOwn(pluginMessages, body.type)) {
      this.dockerd.plugins.hear(source, body as PluginMessage);
    } else if (this.life.isAlive) {
      this.swarm.onMessage(source, body as SwarmMessage);
    }
  }

  private kernelChanged(event: KernelEvent): void {
    if (this.isRestored) return;
    this.network.kernelChanged(event);
    this.dockerd?.plugins.note(event);
    this.faults?.lostEndpoints.kernelChanged(event);
  }

  evolve(event: AnyRecord, at: SimTime): void {
    evolveHost(this.tables, event, at);
  }

  /** Whether the container's process runs. */
  runs(reference: string): boolean {
    const row = findContainer(this.tables.engine, reference);
    return !isRefusal(row) && isRunning(row);
  }

  /** The ports that its engine publishes next where nobody chooses. */
  nextPorts(address: string, protocol: string, count: number): readonly number[] {
    return nextHostPorts(this.dockerd.engine, address, protocol, count);
  }

  /** Calls of the Docker API that are not answered yet. */
  openCalls(): readonly number[] {
    return this.dockerd.api.openCalls();
  }

  private enteredSwarm(): void {
    if (this.tables.gossip.members.size === 0) this.gossip.enter([], this.tables.swarm.member.managers);
    this.engine.swarmEntered();
  }

  private leftSwarm(): void {
    if (this.joinedHosts().length === 0) this.gossip.leave();
    this.dockerd.leftSwarm();
    this.network.revise();
  }

  private swarmSide(life: MachinePart): SwarmSide {
    return new SwarmSide(life, this.network, this.tables.swarm, this.calm, {
      consultedStore: () => this.faults.noteStoreConsulted(),
      engine: () => {
        const { release } = this.profile();
        return release === OLDEST_ENGINE ? '' : release;
      },
      entered: () => this.enteredSwarm(),
      reservations: () => this.dockerd.engine.reservations(),
      left: () => this.leftSwarm(),
      assigned: () => this.dockerd.tasks.revise(),
      reminded: () => this.engine.meshRevised(),
      keysLearned: () => this.dockerd.encryption.revise(),
      interrupted: () => this.dockerd.tasks.interrupt(),
      hasIpv6DataPath: () => this.dockerd.profile().has('ipv6-data-path'),
      noticed: (notice) => this.engine.postNotice(notice),
      readLogs: (asked) => this.dockerd.logs.read(asked),
      heardOfLogs: (source, message) => this.dockerd.logs.onMessage(source, message),
    });
  }
}
