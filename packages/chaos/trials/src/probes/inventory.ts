// The containers and services of a running lab. Command lines do not name those that come from compose and stack files.

import { isOfRealImage, stopTimeoutSecondsOf } from '@netreel/engine';
import { serviceNamesOf } from '@netreel/host';
import type { Cluster, Subject } from '@netreel/schedules';
import { SECOND, isClusterHost } from '@netreel/sim';
import type { LabFold } from '@netreel/views';
import type { Probe, ProbedLab } from './probe.js';

type Container = NonNullable<ReturnType<NonNullable<ReturnType<LabFold['host']>>['engine']['containers']['get']>>;

/** A container, running or not. */
export interface Resident {
  readonly host: string;
  /** Its name in a fault. */
  readonly reference: string;
  /** Its own name, and those of its service. */
  readonly names: readonly string[];
  readonly labels: Readonly<Record<string, string>>;
  readonly isRunning: boolean;
  /** It runs a real image. */
  readonly isReal: boolean;
  /** It was started with `--rm`. */
  readonly isRemovedAtExit: boolean;
  /** How long a stop waits before it kills. */
  readonly graceNs: number;
}

export interface Inventory extends Pick<Cluster, 'containers' | 'services'> {
  readonly residents: readonly Resident[];
}

/** Only a user's program causes these. */
const PROGRAM_EVENTS: ReadonlySet<string> = new Set(['ProgramMarked', 'AssertionReported']);

/** What runs at the end, and whether a program of the user's has run. */
export function inventoryProbe(
  { fold }: ProbedLab,
  _order: true,
): Probe<Inventory & { readonly ranPrograms: boolean }> {
  let ranPrograms = false;
  return {
    watches: ({ type }) => PROGRAM_EVENTS.has(type),
    see: (_node, { body }) => (ranPrograms ||= PROGRAM_EVENTS.has(body.type)),
    end: () => ({ ...inventoryOf(fold), ranPrograms }),
  };
}

export function inventoryOf(fold: LabFold): Inventory {
  const hosts = fold.hosts().filter(({ node }) => isClusterHost(fold.lab.nodes[node]!));
  const rows = hosts.flatMap(({ name: host, tables }) =>
    [...tables.engine.containers.values()].map((row) => ({ host, row, isReal: isOfRealImage(tables.engine, row) })),
  );
  const containers = rows
    .filter(({ row }) => row.status === 'running' && row.binding === 'open')
    .map(({ host, row }) => ({
      host,
      name: row.name,
      line: '',
      networks: [...row.attachments.keys()],
      joinOptions: joinOptionsOf(row),
    }));
  const client = hosts.find(({ tables }) => tables.swarm.store.services.size > 0) ?? hosts[0]!;
  const store = fold.stores(client.node).find(({ services }) => services.size > 0);
  return {
    containers,
    services: [...(store?.services.values() ?? [])].map(({ spec }) => serviceOf(client.name, spec as ServiceSpec)),
    // A task that has ended was replaced.
    residents: rows
      .filter(({ row }) => row.binding === 'open' || row.status === 'running')
      .map(({ host, row, isReal }) => ({
        host,
        isReal,
        reference: referenceOf(row),
        names: [row.name, ...serviceNamesOf(row.spec.labels)],
        labels: row.spec.labels,
        isRunning: row.status === 'running' || row.status === 'restarting',
        isRemovedAtExit: row.spec.host.autoRemove,
        graceNs: stopTimeoutSecondsOf(row) * SECOND,
      })),
  };
}

/** The name of a container in a fault. For a task it is its slot, which outlasts it. */
export function referenceOf({ name, spec }: Pick<Container, 'name' | 'spec'>): string {
  return serviceNamesOf(spec.labels)[1] ?? name;
}

/** The cluster with all of the inventory that it lacks. */
export function withInventory(cluster: Cluster, { containers, services }: Inventory): Cluster {
  return {
    ...cluster,
    containers: merged(cluster.containers, containers, ({ host, name }) => `${host}/${name}`),
    services: merged(cluster.services, services, ({ name }) => name),
  };
}

function merged(written: readonly Subject[], found: readonly Subject[], keyOf: (each: Subject) => string): Subject[] {
  const byKey = new Map(found.map((each) => [keyOf(each), each]));
  const known = new Set(written.map(keyOf));
  return [
    ...found.filter((each) => !known.has(keyOf(each))),
    ...written.map((each) => ({ ...byKey.get(keyOf(each)), ...each })),
  ];
}

interface ServiceSpec {
  readonly Name?: string;
  readonly Mode?: { readonly Replicated?: { readonly Replicas?: number } };
  readonly EndpointSpec?: { readonly Mode?: string };
}

function serviceOf(host: string, { Name, Mode, EndpointSpec }: ServiceSpec): Subject {
  return {
    host,
    name: String(Name),
    line: '',
    networks: [],
    replicas: Mode?.Replicated?.Replicas ?? 1,
    endpointMode: EndpointSpec?.Mode ?? 'vip',
  };
}

function joinOptionsOf({ id, attachments }: Container): string {
  const [first] = attachments.values();
  if (first === undefined) return '';
  // Engines add the short id themselves.
  const aliases = first.aliases.filter((alias) => /^[\w.-]+$/.test(alias) && alias !== id.slice(0, 12));
  return [
    ...aliases.map((alias) => `--alias ${alias} `),
    first.ipv4Address && `--ip ${first.ipv4Address} `,
    first.ipv6Address && `--ip6 ${first.ipv6Address} `,
  ].join('');
}
