// The containers of a lab at one moment, as far as a drill needs them, and whether their services are up.

import { serviceNamesOf } from '@netreel/host';
import { MINUTE, SECOND, type SimTime } from '@netreel/sim';
import type { LabFold } from '@netreel/views';

/** A container that has a name of its own or belongs to a service. */
export interface ContainerState {
  readonly name: string;
  readonly host: string;
  /** Its Compose or swarm service, else its name. */
  readonly service: string;
  /** All names by which a fault reaches it. */
  readonly names: readonly string[];
  /** Each as `key=value`. */
  readonly labels: readonly string[];
  readonly owner: 'swarm' | 'compose' | 'none';
  readonly status: string;
  readonly exitCode: number;
  readonly startedAt: SimTime;
  readonly restartPolicy: string;
  /** The IPv4 addresses that its names lead to, as numbers in rising order. */
  readonly addresses: readonly number[];
  /** False if it uses the network of its host or of another container. */
  readonly hasOwnNetwork: boolean;
  /** Whether it has the engine's socket, and so could start other containers. */
  readonly reachesEngine: boolean;
  /** Absent without a health check. `last` is the newest check that has ended. */
  readonly health?: { readonly intervalNs: number;
    readonly last?: { readonly startedAt: SimTime; readonly hasPassed: boolean; readonly output: string } };
}

/** A row of an engine's table of containers. */
export type ContainerRow = Parameters<Parameters<
  NonNullable<ReturnType<LabFold['host']>>['engine']['containers']['forEach']>[0]>[0];

/** Docker's default. */
const HEALTH_INTERVAL_NS = 30 * SECOND;
/** A drill does not wait for a health check that runs more rarely. */
const HEALTH_INTERVAL_MAX_NS = 5 * MINUTE;
const OUTPUT_MAX = 200;

/** All named containers of all hosts, stopped ones included. */
export function containersOf(fold: LabFold): ContainerState[] {
  return fold.hosts().flatMap(({ name: host, tables }) => [...tables.engine.containers.values()]
    .filter(({ name, spec }) => spec.madeUpName !== name).map((row) => stateOf(host, row)));
}

function stateOf(host: string, row: ContainerRow): ContainerState {
  const { name, spec, status, exitCode, startedAt = 0 } = row;
  const services = serviceNamesOf(spec.labels);
  const owner = 'com.docker.swarm.task.name' in spec.labels ? 'swarm' : services.length > 0 ? 'compose' : 'none';
  const intervalNs = spec.healthcheck?.intervalNs || HEALTH_INTERVAL_NS;
  const named = row.endpoints.filter(({ names }) => names.length > 0);
  const last = row.health?.log.at(-1);
  return { name, host, service: services[0] ?? name, names: [name, ...services], owner, status, exitCode, startedAt,
    labels: Object.entries(spec.labels).map(([key, value]) => `${key}=${value}`),
    restartPolicy: spec.host.restartPolicy.name || 'no', hasOwnNetwork: !row.sharesNetns,
    addresses: named.map(({ address }) => address).sort((a, b) => a - b),
    reachesEngine: JSON.stringify(spec.mounts).includes('docker.sock'),
    ...(row.health === undefined || intervalNs > HEALTH_INTERVAL_MAX_NS ? {} : { health: { intervalNs,
      ...(last === undefined ? {} : { last: { startedAt: last.startedAt, hasPassed: last.exitCode === 0,
        output: lastLineOf(last.output) } }) } }) };
}

/** A failed check names its cause at the end, after a stack trace or curl's progress meter. */
const lastLineOf = (output: string): string => output.trim().split(/[\r\n]/).at(-1)!.trim().slice(0, OUTPUT_MAX);

/** The containers of each service, in the order of the services' names. */
export function byService(containers: readonly ContainerState[]): ReadonlyMap<string, readonly ContainerState[]> {
  return new Map([...new Set(containers.map(({ service }) => service))].sort()
    .map((service) => [service, containers.filter((each) => each.service === service)]));
}

/** Whether its process runs and is not paused. */
export const isRunning = ({ status }: ContainerState): boolean => status === 'running';

/** Whether Docker will never start it again by itself. */
export const staysDown = ({ status, owner }: ContainerState): boolean => status === 'exited' && owner !== 'swarm';

/** What a container that is up has to show. */
export interface Demand {
  /** It has run without a restart since this moment. */
  readonly runningSince: SimTime;
  /** A health check that began after this moment has passed. */
  readonly checkedSince: SimTime;
}

/** Why fewer than `wanted` containers of a service are up; undefined if enough are. */
export function serviceTrouble(service: string, containers: readonly ContainerState[], wanted: number,
  demand: Demand): string | undefined {
  const troubled = containers.filter((each) => containerTrouble(each, demand) !== undefined);
  const up = containers.length - troubled.length;
  if (up >= wanted) return undefined;
  // A swarm keeps the containers of earlier tasks, so the newest one tells the most.
  const newest = troubled.sort((a, b) => a.startedAt - b.startedAt).at(-1);
  const count = wanted > 1 ? ` (${up} of ${wanted} containers are up)` : '';
  return `${service} ${newest === undefined ? 'is gone: its container was removed'
    : containerTrouble(newest, demand)}${count}`;
}

function containerTrouble(container: ContainerState, { runningSince, checkedSince }: Demand): string | undefined {
  const { status, exitCode, restartPolicy, startedAt, health } = container;
  if (staysDown(container)) {
    return `stays down: it exited with status ${exitCode}, and ${restartPolicy === 'no' ? 'it has no restart policy'
      : `its restart policy ${restartPolicy} did not start it again`}`;
  }
  if (status === 'exited') return `is down: its last task exited with status ${exitCode}`;
  if (status === 'restarting') return `keeps restarting: it last exited with status ${exitCode}`;
  if (status !== 'running') return status === 'created' ? 'was never started' : `is ${status}`;
  if (startedAt > runningSince) return 'has only just started again';
  if (health === undefined) return undefined;
  const { last } = health;
  if (last?.hasPassed === false) return `fails its health check${last.output === '' ? '' : `: ${last.output}`}`;
  return last === undefined || last.startedAt < Math.max(checkedSince, startedAt)
    ? 'has not passed its health check yet' : undefined;
}
