// Operations on containers and services, and the table of all operations.

import { type RandomStream, SECOND } from '@netreel/sim';
import { pause, pick } from './choice.js';
import { type Subject, renamed } from './cluster.js';
import { hostOperations } from './host-operations.js';
import { type Operation, type Scope, freshName, idle, on, ownHosts, retried, simulated } from './operation.js';

const containers = ({ cluster, hosts }: Scope): readonly Subject[] =>
  cluster.containers.filter(({ host }) => hosts.includes(host));
const services = ({ cluster }: Scope): readonly Subject[] => cluster.services;
const recreatable = (subjects: typeof containers) => (scope: Scope): readonly Subject[] =>
  subjects(scope).filter(({ line }) => line !== '');

const networkFlag = ({ networks: [network] }: Subject): string =>
  (network === undefined ? '' : `--network ${network} `);

function otherHost(stream: RandomStream, host: string, { hosts }: Scope): string {
  const others = hosts.filter((each) => each !== host);
  return others.length === 0 ? host : pick(stream, others);
}

/** `wanted`, unless the container is on a bridge network that `wanted` does not have. */
function placeFor({ host, networks }: Subject, wanted: string, { cluster }: Scope): string {
  const bridges = cluster.networks.filter(({ name, driver }) => driver === 'bridge' && networks.includes(name));
  const isThere = bridges.every(({ name }) => bridges.some((each) => each.name === name && each.host === wanted));
  return isThere ? wanted : host;
}

/** The host that created a service is a manager; the others may be. */
const clientOf = (stream: RandomStream, { host }: Subject, { cluster }: Scope): string =>
  (stream.chance(1, 2) ? host : pick(stream, cluster.hosts));

/** A command for a service, and the line that undoes it. */
const onService = (lines: (stream: RandomStream, service: Subject, scope: Scope) => readonly [string, string?],
  subjects = services): Operation =>
  on(subjects, (stream, service, scope) => [[0, clientOf(stream, service, scope), ...lines(stream, service, scope)]]);

/** Changes a node of the swarm, and changes it back. */
const onNode = (change: string, back: string): Operation =>
  on((scope) => (ownHosts(scope).length > 0 ? services(scope) : []), (stream, service, scope) => {
    const node = pick(stream, ownHosts(scope));
    const client = clientOf(stream, service, scope);
    return [[0, client, `docker node ${change} ${node}`, retried(`docker node ${back} ${node}`)],
      [pause(stream) + SECOND, client, `docker node ${back} ${node}`]];
  });

const start = ({ name }: Subject): string => retried(`docker start ${name}`);
const recreate = ({ name, line }: Subject): string => retried(`{ docker start ${name} || ${line}; }`);

/** Only the first probe follows the interval, as with `--health-start-interval`: short intervals stay cheap. */
const PROBE = '\'test ! -e /tmp/probed || sleep 3600; touch /tmp/probed\' --health-timeout 2h';

const operations = {
  'restart': on(containers, (_stream, container) =>
    [[0, container.host, `docker restart -t 1 ${container.name}`, start(container)]]),
  'replace': on(recreatable(containers), (stream, container) => {
    const { host, name, line } = container;
    return [[0, host, `docker rm -f ${name}`, recreate(container)], [pause(stream), host, line]];
  }),
  'move': on(recreatable(containers), (stream, container, scope) => {
    const { host, name, line } = container;
    const afterNs = pause(stream);
    const place = placeFor(container, otherHost(stream, host, scope), scope);
    return [[0, host, `docker rm -f ${name}`, recreate(container)],
      place === host ? [afterNs, host, line] : [afterNs, place, line, `docker rm -f ${name}`]];
  }),
  'come-and-go': on(recreatable(containers), (stream, container, scope) => {
    const { name, line } = container;
    const host = placeFor(container, pick(stream, scope.hosts), scope);
    return [[0, host, renamed(line, `${name}-2`).replace(/--ip[ =]\S+ /, ''), `docker rm -f ${name}-2`],
      [pause(stream), host, `docker rm -f ${name}-2`]];
  }),
  'stop': on(containers, (stream, container) => {
    const { host, name } = container;
    return [[0, host, `docker stop -t 1 ${name}`, start(container)], [pause(stream), host, `docker start ${name}`]];
  }),
  'rename': on(containers, (_stream, { host, name }) =>
    [[0, host, `docker rename ${name} old-${name}`, `docker rename old-${name} ${name}`]]),
  'reconnect': on(containers, (stream, { host, name, networks: [network = 'bridge'], joinOptions = '' }) => {
    const connect = `docker network connect ${joinOptions}${network} ${name}`;
    return [[0, host, `docker network disconnect ${network} ${name}`, retried(connect)],
      [pause(stream), host, connect]];
  }),
  'talk': on(containers, (stream, { host, name }, scope) =>
    [[0, host, `docker exec -d ${name} ping -c 60 ${pick(stream, containers(scope)).name}`]]),
  'publish': on(containers, (stream, neighbour, scope) => {
    const { host } = neighbour;
    const port = 20_000 + stream.below(1000);
    const protocol = pick(stream, ['tcp', 'udp']);
    const send = `echo hello | nc ${protocol === 'udp' ? '-u -p 4000 ' : ''}-w 1 ${scope.addresses[host]} ${port}`;
    return [[0, host, `docker run -d --name port-${port} ${networkFlag(neighbour)}-p ${port}:80/${protocol} ${
      simulated('nginx', scope)}`, `docker rm -f port-${port}`],
      [SECOND, otherHost(stream, host, scope),
        `docker run -d --rm ${simulated('alpine', scope)} ` +
        `sh -c 'apk add netcat-openbsd; for i in $(seq 6); do ${send}; sleep 15; done'`],
      [2 * SECOND + pause(stream, 7), host, `docker ${pick(stream, ['rm -f', 'restart -t 1'])} port-${port}`]];
  }),
  'scale': onService((stream, { name, replicas = 1 }) => [
    `docker service scale -d ${name}=${pick(stream, [0, 1, 2, 3, 4, 6, 12])}`,
    retried(`docker service scale -d ${name}=${replicas}`)]),
  'roll': onService((_stream, { name }) => [`docker service update -d --force ${name}`]),
  'endpoint-mode': onService((stream, { name, endpointMode = 'vip' }) => [
    `docker service update -d --endpoint-mode ${pick(stream, ['dnsrr', 'vip'])} ${name}`,
    retried(`docker service update -d --endpoint-mode ${endpointMode} ${name}`)]),
  'another-service': onService((stream, { name, line }) => {
    const copy = `${name}-${2 + stream.below(3)}`;
    return [renamed(line, copy), `docker service rm ${copy}`];
  }, recreatable(services)),
  'health-check': onService((stream, service, scope) => {
    const name = freshName(stream, 'probed');
    return [`docker service create -d --no-resolve-image --name ${name} ${networkFlag(service)}` +
      `--health-interval ${pick(stream, ['1ms', '100ms', '1s', '10s'])} --health-cmd ${PROBE} ${idle(scope)}`,
    `docker service rm ${name}`];
  }),
  'remove-service': on(recreatable(services), (stream, { host, name, line }) =>
    [[0, host, `docker service rm ${name}`, retried(`{ docker service inspect ${name} || ${line}; }`)],
      [pause(stream), host, line]]),
  'drain': onNode('update --availability drain', 'update --availability active'),
  'demote': onNode('demote', 'promote'),
  ...hostOperations,
} satisfies Readonly<Record<string, Operation>>;

export type OperationKind = keyof typeof operations;
export const OPERATIONS: Readonly<Record<OperationKind, Operation>> = operations;
export const OPERATION_KINDS = Object.keys(operations) as readonly OperationKind[];

/** The operations that lose no data and start no second copy of a program. An application gets these by default. */
export const REVERSIBLE_OPERATIONS: readonly OperationKind[] =
  ['restart', 'stop', 'rename', 'reconnect', 'roll', 'endpoint-mode', 'restart-engine'];
