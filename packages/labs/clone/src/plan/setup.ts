// The steps that build a cluster. Containers are created and started in their real order, because ephemeral
// ports and the order of `docker ps` follow from it.

import { MILLISECOND } from '@netreel/sim';
import { readDuration } from '@netreel/text';
import {
  type Cluster,
  type Container,
  type Item,
  type Service,
  byName,
  hasOption,
  isUp,
  labelOf,
  valuesOf,
} from '../cluster.js';
import {
  type Step,
  connect,
  createContainer,
  createNetwork,
  createService,
  createVolume,
  docker,
  furtherEndpoints,
  isPredefined,
  setHealth,
} from './commands.js';
import { releaseSteps, reserveSteps } from './reservations.js';
import { createFiles, formSwarm, managingHost, setAvailability } from './swarm-steps.js';

/** For image pulls, task starts and the detection of dead nodes. */
const SETTLE_MS = 30_000;
const HEALTH_WAIT_MS_MAX = 600_000;

type Action = { readonly ms: number } & (
  | { readonly verb: 'create' | 'start'; readonly item: Container }
  | { readonly verb: 'deploy'; readonly item: Service }
);

export class Setup {
  readonly steps: Step[] = [];
  /** The secrets and configs that the steps create. */
  readonly files = new Set<string>();
  private readonly manager: string;
  private readonly containers: ReadonlyMap<string, Container>;
  private readonly created = new Set<Container>();
  private readonly started = new Set<Container>();

  constructor(private readonly cluster: Cluster) {
    const manager = (this.manager = managingHost(cluster));
    this.containers = new Map([...cluster.containers].sort(byName).map((each) => [labelOf(each), each]));
    const networks = cluster.networks.filter((network) => !isPredefined(network)).sort(byName);
    const availability = (wanted: string): Step[] =>
      cluster.nodes
        .filter((node) => node.availability === wanted)
        .map(({ name }) => setAvailability(manager, name, wanted));
    this.steps.push(
      ...reserveSteps(cluster),
      ...[...cluster.volumes].sort(byName).map(createVolume),
      ...networks.filter(({ host }) => host !== '').map((network) => createNetwork(network.host, network)),
      ...formSwarm(cluster),
      ...availability('drain'),
      ...networks.filter(({ host }) => host === '' && manager !== '').map((each) => createNetwork(manager, each)),
    );
    this.runTimeline();
    this.steps.push(
      ...availability('pause'),
      ...cluster.nodes.filter(({ isDown }) => isDown).flatMap((node) => [...releaseSteps([node]), powerOff(node.name)]),
    );
    const healthMs = [...cluster.containers, ...cluster.services, ...cluster.images].reduce(
      (longest, item) => Math.max(longest, untilVerdictMs(item)),
      0,
    );
    this.steps.push({ wait: `${Math.ceil((SETTLE_MS + Math.min(healthMs, HEALTH_WAIT_MS_MAX)) / 1000)}s` });
    const running = cluster.hosts.filter(
      ({ name }) => !cluster.nodes.some((node) => node.name === name && node.isDown),
    );
    this.steps.push(...releaseSteps(running));
  }

  private runTimeline(): void {
    const offsets = new Map(this.cluster.hosts.map(({ name, clockOffsetMs }) => [name, clockOffsetMs]));
    const timeOf = ({ ms, item }: Action): number => ms - (offsets.get(item.host || this.manager) ?? 0);
    const containers = [...this.containers.values()];
    const needed = new Set(containers.flatMap((each) => this.dependenciesOf(each)));
    const actions = [
      ...containers.map((item): Action => ({ ms: item.createdMs, verb: 'create', item })),
      ...containers
        .filter(({ status }) => status !== 'created')
        .map((item): Action => ({ ms: startMsOf(item), verb: 'start', item })),
      ...this.cluster.services.map((item): Action => ({ ms: item.createdMs, verb: 'deploy', item })),
    ].sort((a, b) => timeOf(a) - timeOf(b));
    actions.forEach(({ verb, item }, place) => {
      if (verb === 'deploy') this.deploy(item);
      else if (verb === 'start' && this.hasLeftOthers(item))
        this.steps.push(docker(item.host, 'restart', '-t', '0', item.name));
      else if (verb === 'start') this.start(item, needed.has(item));
      // Otherwise one `docker run` does both.
      else if (actions[place + 1]?.item !== item) this.create(item);
    });
    for (const container of needed) if (this.started.has(container)) this.settle(container);
  }

  /** The containers that joined its namespace before its last start are still in the old one. */
  private hasLeftOthers(owner: Container): boolean {
    const isInside = (each: Container): boolean => each.host === owner.host && each.mode === `container:${owner.name}`;
    return this.started.has(owner) && [...this.started].some((each) => isUp(each) && isInside(each));
  }

  private create(container: Container): void {
    if (this.created.has(container)) return;
    this.created.add(container);
    for (const dependency of this.dependenciesOf(container)) this.create(dependency);
    this.steps.push(createContainer(container, 'create'));
    if (container.status !== 'created') return;
    for (const endpoint of furtherEndpoints(container)) this.steps.push(connect(container, endpoint));
  }

  /** `isNeeded`: it keeps running until the containers that depend on it have started. */
  private start(container: Container, isNeeded: boolean): void {
    if (this.started.has(container)) return;
    this.started.add(container);
    for (const dependency of this.dependenciesOf(container)) this.start(dependency, true);
    const { host, name } = container;
    const connects = furtherEndpoints(container).map((endpoint) => connect(container, endpoint));
    // A socket may be bound to the address on any network, which must be there at the start.
    const early = container.listeners === undefined ? [] : connects;
    if (early.length > 0) this.create(container);
    this.steps.push(
      ...early,
      this.created.has(container) ? docker(host, 'start', name) : createContainer(container, 'run'),
      ...connects.slice(early.length),
    );
    this.created.add(container);
    if (!isNeeded) this.settle(container);
  }

  /** Takes a started container to its real state. */
  private settle(container: Container): void {
    const { host, name, status, health } = container;
    if (health === 'unhealthy') this.steps.push(setHealth(container));
    if (status === 'paused') this.steps.push(docker(host, 'pause', name));
    if (!isUp(container)) this.steps.push(docker(host, 'stop', '-t', '0', name));
  }

  private deploy(service: Service): void {
    // The pause keeps the order in which the swarm assigns addresses.
    this.steps.push(...createFiles(this.manager, service, this.files), createService(this.manager, service), {
      wait: '1s',
    });
  }

  private dependenciesOf(container: Container): Container[] {
    const { host, mode } = container;
    return [
      ...valuesOf(container, 'link').map((link) => link.split(':')[0]!),
      ...mode.split('container:').slice(1),
    ].flatMap((name) => this.containers.get(labelOf({ host, name })) ?? []);
  }
}

/** One that keeps restarting has no address, so it comes last and takes nobody's. */
const startMsOf = ({ status, startedMs, createdMs }: Container): number =>
  status === 'restarting' ? Number.MAX_SAFE_INTEGER : Math.max(startedMs, createdMs);

export const outageOf = (host: string): string => `${host}-down`;

export const powerOff = (host: string): Step => ({
  fault: { 'power-loss': host, 'id': outageOf(host), 'optional': true },
});

/** One timing option of a health check. */
export function checkTimeMs(item: Item, option: 'interval' | 'start-period'): number {
  const [text = option === 'interval' ? '30s' : '0'] = valuesOf(item, `health-${option}`);
  return Number(readDuration(text)) / MILLISECOND;
}

/** How many checks it takes to reach the item's health state. */
export const checksNeeded = (item: Item & Partial<Container>): number =>
  item.health === 'unhealthy' ? Number(valuesOf(item, 'health-retries')[0] ?? 3) : 1;

const untilVerdictMs = (item: Item): number =>
  hasOption(item, 'health-cmd')
    ? checkTimeMs(item, 'start-period') + checksNeeded(item) * checkTimeMs(item, 'interval')
    : 0;
