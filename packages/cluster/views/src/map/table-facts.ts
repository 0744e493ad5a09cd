// The rows of Docker's tables and of the faults as facts: one for each row, and one for each of its fields.

import type { ContainerRow } from '@netreel/engine';
import { describeFault, strikesOnce } from '@netreel/host';
import type { StoreTables } from '@netreel/swarm';
import type { FoldedHost, LabFold } from '../lab-fold.js';
import { hostMap, networkOf } from './host-map.js';
import { type StateFact, mapFacts } from './map-facts.js';
import { balancedServices } from './service-picture.js';

type Subject = Pick<StateFact, 'host' | 'container'>;

/** A row's fields that two runs of the same commands do not share, or that only repeat its name. */
const INCIDENTAL = new Set(['id', 'name', 'Name', 'createdAt', 'updatedAt', 'version']);
const SWARM_ID = /\b[0-9a-z]{25}\b/g;
const WHOLE_LAB = { host: '' };

/** `fold` has the tables of all nodes. Fields come last. */
export function tableFacts(fold: LabFold): StateFact[] {
  const [store] = [...fold.stores(0)].sort((one, other) => other.version - one.version);
  const facts = [
    ...faultFacts(fold),
    ...(store === undefined ? [] : storeFacts(store)),
    ...fold.hosts().flatMap((host) => hostFacts(fold, host)),
  ];
  const isField = ({ owner }: StateFact): number => Number(owner !== undefined);
  return facts.sort((one, other) => isField(one) - isField(other));
}

/** A fault is known by what it does, since its name depends on how it was given. */
function faultFacts(fold: LabFold): StateFact[] {
  const rules = new Map(fold.hosts().flatMap(({ tables }) => [...tables.faults]));
  const lasting = [...rules.values()].filter((rule) => !strikesOnce(rule));
  return [...Map.groupBy(lasting, describeFault)].flatMap(([text, equal]) =>
    rowFacts(WHOLE_LAB, `fault ${text}`, equal.length === 1 ? 'active' : `active ${equal.length} times`, {
      ...equal[0]!.effect,
      series: undefined,
    }),
  );
}

/** `store` is that of the manager that knows most. */
function storeFacts({ cluster, nodes, networks, services, secrets }: StoreTables): StateFact[] {
  const names = new Map([...networks.values(), ...secrets.values()].map(({ id, name }) => [id, name]));
  const facts: StateFact[] = [
    ...(cluster === null
      ? []
      : rowFacts(WHOLE_LAB, 'swarm', 'exists', { ...cluster.spec, CAConfig: undefined, pools: cluster.addressPools })),
    ...[...nodes.values()].flatMap(({ hostname, state, spec, engine }) =>
      rowFacts(WHOLE_LAB, `node ${hostname}`, state, { ...spec, engine }),
    ),
    ...[...networks.values()].flatMap(({ name, spec }) => rowFacts(WHOLE_LAB, `network ${name}`, 'exists', spec)),
    ...[...services.values()].flatMap(({ name, spec }) => rowFacts(WHOLE_LAB, `service ${name}`, 'exists', spec)),
    ...[...secrets.values()].flatMap(({ kind, name, spec: { Data: data, ...spec } }) =>
      rowFacts(WHOLE_LAB, `${kind} ${name}`, 'exists', spec).concat(
        fieldFacts(WHOLE_LAB, `${kind} ${name}`, { Data: data }).map((fact) => ({ ...fact, isSecret: true })),
      ),
    ),
  ];
  return facts.map((fact) => ({ ...fact, value: fact.value.replace(SWARM_ID, (id) => names.get(id) ?? id) }));
}

function hostFacts({ lab }: LabFold, { node, name: host, tables }: FoldedHost): StateFact[] {
  const { networks, containers, volumes, settings, upgradedTo } = tables.engine;
  return [
    // The map leaves out some networks that nobody is on.
    ...mapFacts(hostMap(lab, node, tables)).filter(({ container }) => container !== undefined),
    ...[...containers.values()].flatMap((row) => fieldFacts({ host, container: row.name }, row.name, fieldsOf(row))),
    ...[...networks.values()].flatMap((row) => {
      const { name, driver, subnet } = networkOf(row);
      const { internal, attachable, ipv6, ipam, options, labels } = row;
      const fields = { internal, attachable, ipv6, ipam: ipam.config, options, labels };
      return rowFacts({ host }, `network ${name}`, `${driver} ${subnet}`.trim(), fields);
    }),
    ...[...volumes.values()].flatMap((row) =>
      row.anonymous ? [] : rowFacts({ host }, `volume ${row.name}`, 'exists', row),
    ),
    ...balancedServices(tables).map(({ networkId, name, address, ports, servers }) => ({
      host,
      name: `balancer of ${name} on ${networks.get(networkId)!.name}`,
      value: `${[address, ...ports].join(' ')}, backends ${servers.filter(({ weight }) => weight > 0).length}`,
    })),
    ...leavesOf({ settings, upgradedTo }).map(([path, value]) => ({ host, name: `${path} of the engine`, value })),
  ];
}

function fieldsOf({ id, spec, health, restartCount }: ContainerRow): object {
  // The map has the image, and the engine draws the other two.
  const { image: _image, madeUpName: _madeUpName, hostname, host: settings, ...rest } = spec;
  return {
    ...rest,
    ...settings,
    hostname: id.startsWith(hostname) ? '' : hostname,
    health: health?.status,
    restarts: restartCount,
  };
}

const rowFacts = (subject: Subject, name: string, value: string, fields: object): StateFact[] => [
  { ...subject, name, value },
  ...fieldFacts(subject, name, fields),
];

/** The empty fact stands for the row, whose other fields may all be absent. */
const fieldFacts = (subject: Subject, row: string, fields: object): StateFact[] =>
  [['', ''] as const, ...leavesOf(fields)]
    .filter(([path]) => !INCIDENTAL.has(path))
    .map(([path, value]) => ({ ...subject, name: `${path} of ${row}`, value, owner: `${subject.host}/${row}` }));

/** Each value with its path, such as `Mode.Replicated.Replicas`. A list is one value. */
function leavesOf(value: unknown, path = ''): (readonly [path: string, text: string])[] {
  if (value === undefined || value === null || value === '') return [];
  if (typeof value !== 'object') return [[path, String(value)]];
  if (Array.isArray(value)) return value.length === 0 ? [] : [[path, JSON.stringify(value)]];
  return Object.entries(value).flatMap(([key, each]) => leavesOf(each, path === '' ? key : `${path}.${key}`));
}
