// The faults of services and hosts, which are the columns of a drill's table.

import type { ContainerState, Observation } from '@netreel/explore';
import { MILLISECOND, SECOND, writeDuration } from '@netreel/sim';
import { replacementNs, swarmServiceOf } from '../cluster/tasks.js';
import { moreUpdates, rollingUpdate } from '../cluster/update.js';
import { connectionsOf, hasClients } from './conversations.js';
import { redeployVariant } from './redeploy.js';
import { type DrillFault, type DrillFaultName, type DrillFaults, INSTANT_NS, type Subject, type Variant, faultStep,
  hostsOf, lasting, longestGraceNs, servicesOf } from './subject.js';

/** The columns of a scenario without the key `drill`. */
export const BASIC_FAULTS: readonly DrillFaultName[] = ['kill', 'freeze', 'partition', 'delay', 'dns', 'power-loss'];

/** No multiple of the usual periods of health checks and retries. */
const OTHER_PHASE_NS = 1100 * MILLISECOND;
/** Containers that start within this time after a fault do so in the variant's order and speed. */
const STARTING_NS = 5 * SECOND;
/**
 * A slow start takes twice as long, and this much more. Alone it thus outlasts the first repeat of a SYN, which hides
 * a quicker restart from its clients. At a boot, all services compete for the disk.
 */
const SLOWER_NS = { alone: SECOND, atBoot: 2 * SECOND } as const;
const SLOW_AT_BOOT_MAX = 4;
const RESTARTS = { count: 8, apartNs: 5 * SECOND } as const;
/** Requests in flight end before an idle restart, and timeouts such as a pause after a failed login end after it. */
const IDLE_RESTART = { beforeNs: 2 * SECOND, afterNs: 30 * SECOND } as const;

export const SERVICE_FAULTS = {
  'kill': {
    hits: 'processes',
    plain: ({ target: { name } }) =>
      ({ name: '', action: `${name} crashes`, lastingNs: 0, steps: [faultStep({ kill: name, id: 'drill' })] }),
    // The delay with which a swarm replaces a task is longer than that of a slow start.
    more: (subject, plain, seen) => (swarmServiceOf(subject) ? [] : [
      ...awaitedOf(subject).map((service) => slowStart(subject, plain, service, SLOWER_NS.alone)),
      ...otherOrders(subject, plain, seen),
    ]),
  },
  'freeze': {
    hits: 'processes',
    plain: (subject) => lasting(subject, `${subject.target.name} is frozen`, { freeze: subject.target.name }),
  },
  'partition': {
    hits: 'packets',
    plain: (subject) =>
      lasting(subject, `${subject.target.name} is cut off from the network`, { isolate: subject.target.name }),
    more: (subject, plain) => (awaitedOf(subject).length === 0 ? [] : [{ ...plain, name: 'later',
      action: `${plain.action}, ${writeDuration(OTHER_PHASE_NS)} later`, offsetNs: OTHER_PHASE_NS }]),
  },
  'delay': {
    hits: 'packets',
    plain: (subject) => {
      const [container, delay] = [subject.target.name, writeDuration(subject.plan.delayNs)];
      return lasting(subject, `packets to and from ${container} are ${delay} late`, { delay, container });
    },
  },
  'dns': { hits: 'lookups', plain: failingLookups, needless: withoutLookups },
  'redeploy': {
    hits: 'processes',
    plain: (subject) => (swarmServiceOf(subject) ? rollingUpdate(subject) : redeployVariant(subject, false)),
    more: (subject, plain) => {
      if (swarmServiceOf(subject)) return moreUpdates(subject, plain);
      const canMove = subject.target.containers
        .some(({ hasOwnNetwork, networks }) => hasOwnNetwork && networks.some((each) => each.fixedAddress === ''));
      return canMove && awaitedOf(subject).length > 0 ? [redeployVariant(subject, true)] : [];
    },
  },
  'restarts': {
    hits: 'processes',
    plain: restartsInARow,
    needless: (subject) => (hasRestartLimit(subject) ? undefined : withoutClients(subject)),
  },
  'disk': {
    hits: 'processes',
    plain: (subject) =>
      lasting(subject, `the disk of ${subject.target.name} is full`, { disk: 'full', container: subject.target.name }),
    needless: ({ target: { name, containers }, control: { seen } }) =>
      (seen.writes.some(({ container }) => containers.some((each) => each.name === container)) ? undefined
        : `${name} writes no file under these requests`),
  },
  'power-loss': {
    hits: 'hosts',
    plain: (subject) => {
      const hosts = hostsOf(subject.target);
      return lasting(subject, `the power of ${hosts.join(', ')} is off`, { 'power-loss': hosts });
    },
    more: (subject, plain, seen) => {
      // A connection that is made only at a start shows in the run with the boot.
      const servers = servicesOf(subject.target).filter((service) => hasClients(seen, service));
      const slow = [...new Set([...servers, ...awaitedOf(subject)])].slice(0, SLOW_AT_BOOT_MAX);
      return [...otherOrders(subject, plain, seen),
        ...slow.map((service) => slowStart(subject, plain, service, SLOWER_NS.atBoot))];
    },
  },
  'idle': { hits: 'processes', plain: idleRestart, needless: withoutClients },
} satisfies DrillFaults;

const ONLY_FOR_ALL: DrillFault = {
  hits: 'processes',
  plain: () => ({ name: '', action: '', lastingNs: 0, steps: [] }),
  needless: () => 'the row of the whole service has this fault',
};

export const REPLICA_FAULTS: DrillFaults = {
  kill: SERVICE_FAULTS.kill, freeze: SERVICE_FAULTS.freeze, partition: SERVICE_FAULTS.partition,
  delay: SERVICE_FAULTS.delay, dns: ONLY_FOR_ALL, redeploy: ONLY_FOR_ALL, restarts: ONLY_FOR_ALL, disk: ONLY_FOR_ALL,
  idle: ONLY_FOR_ALL,
};

export const HOST_FAULTS = {
  'restarts': { hits: 'hosts', plain: engineRestart },
  'power-loss': SERVICE_FAULTS['power-loss'],
  'idle': { hits: 'processes', plain: longIdle },
} satisfies DrillFaults;

/** The target's services that others connect to or depend on. */
function awaitedOf({ target, control, plan }: Subject): string[] {
  const declared = plan.project?.services.flatMap(({ settings }) => Object.keys(settings.depends_on ?? {})) ?? [];
  return servicesOf(target).filter((service) => hasClients(control.seen, service) || declared.includes(service));
}

function withoutClients(subject: Subject): string | undefined {
  const { name, containers } = subject.target;
  // Connections to a shared namespace do not show their server.
  const isVisible = containers.every(({ hasOwnNetwork }) => hasOwnNetwork);
  return isVisible && awaitedOf(subject).length === 0 ? `no other service connects to ${name}` : undefined;
}

function slowStart({ plan }: Subject, plain: Variant, service: string, moreNs: number): Variant {
  const by = writeDuration((plan.startTimesNs.get(service) ?? 0) + moreNs);
  return { ...plain, name: `slow-${service}`, action: `${plain.action}, and ${service} needs ${by} more to start`,
    steps: [faultStep({ 'slow-start': service, by }, plain.lastingNs + STARTING_NS), ...plain.steps] };
}

/** A start takes the lowest free address. Reversed, dependents come first; rotated, every address changes. */
function otherOrders({ control }: Subject, plain: Variant, seen: Observation): Variant[] {
  const hasStarted = ({ name }: ContainerState): boolean =>
    seen.containers.some((each) => each.name === name && (each.startedAt > seen.faultAt || each.startError !== ''));
  const containers = control.seen.containers.filter((each) => hasStarted(each) && each.addresses.length > 0);
  const usual = servicesOf({ containers: containers.sort((a, b) => a.addresses[0]! - b.addresses[0]!) });
  const orders = new Map<string, string[]>();
  const hasMoved = containers.some(({ name, addresses }) =>
    seen.containers.some((each) => each.name === name && each.addresses.join() !== addresses.join()));
  if (usual.length > 1 && hasMoved) orders.set('in-order', usual);
  if (usual.length > 1) orders.set('reversed', [...usual].reverse());
  if (usual.length > 2) orders.set('rotated', [...usual.slice(1), usual[0]!]);
  return [...orders].map(([name, order]) => ({ ...plain, name,
    action: `${plain.action}, and the services start in the order ${order.join(', ')}`,
    steps: [faultStep({ 'start-order': order }, plain.lastingNs + STARTING_NS), ...plain.steps] }));
}

function serverPortsOf({ target, control }: Subject): number[] {
  const own = connectionsOf(control.seen).filter(({ client }) => servicesOf(target).includes(client));
  return [...new Set(own.map(({ port }) => port))].sort((a, b) => a - b);
}

/** A client that keeps its connections looks up no name, so they are reset. */
function failingLookups(subject: Subject): Variant {
  const { name } = subject.target;
  const plain = lasting(subject, `the name lookups of ${name} fail`, { dns: 'servfail', container: name });
  const port = serverPortsOf(subject);
  if (subject.plan.full === undefined || port.length === 0) return plain;
  return { ...plain, action: `${plain.action}, and it has to connect anew`,
    steps: [...plain.steps, faultStep({ reset: name, port })] };
}

function withoutLookups(subject: Subject): string | undefined {
  const { target: { name, containers }, control, plan } = subject;
  const asks = control.seen.activity
    .some(({ container, hasLookups }) => hasLookups && containers.some((each) => each.name === container));
  if (plan.full === undefined || asks || serverPortsOf(subject).length > 0) return undefined;
  return `${name} looks up no name and connects to nothing`;
}

const hasRestartLimit = (subject: Subject): boolean => (swarmServiceOf(subject)?.restart.attemptsMax ?? 0) > 0
  || subject.target.containers.some((each) => each.restartLimit > 0);

/** In whole seconds. */
const longestStartNs = ({ plan }: Subject): number =>
  Math.ceil(Math.max(0, ...plan.startTimesNs.values()) / SECOND) * SECOND;

function restartsInARow(subject: Subject): Variant {
  const { name } = subject.target;
  const service = swarmServiceOf(subject);
  const apartNs = RESTARTS.apartNs + longestStartNs(subject) + (service ? replacementNs(subject, service) : 0);
  // Docker's growing pause between restarts would let the later kills hit nothing.
  const fault = service || hasRestartLimit(subject) ? { kill: name } : { kill: name, restore: true };
  return { name: '', action: `${name} crashes ${RESTARTS.count} times, ${writeDuration(apartNs)} apart`,
    lastingNs: (RESTARTS.count - 1) * apartNs,
    steps: Array.from({ length: RESTARTS.count }, (_, index) => faultStep(fault, INSTANT_NS, index * apartNs)) };
}

/** Unlike a power loss, it lets programs exit with status 0. */
function engineRestart({ target }: Subject): Variant {
  return { name: '', action: `Docker on ${target.name} is stopped and started, as at an upgrade or a reboot`,
    lastingNs: 0, graceNs: longestGraceNs(target),
    steps: [{ afterNs: 0, step: { [target.name]: 'systemctl restart docker' } }] };
}

function idleRestart(subject: Subject): Variant {
  const { name } = subject.target;
  const service = swarmServiceOf(subject);
  // A swarm starts no stopped task again; it replaces it.
  const graceNs = service ? replacementNs(subject, service) : longestGraceNs(subject.target);
  return { name: '', action: `${name} is restarted while no requests come`, isIdle: true,
    lastingNs: IDLE_RESTART.beforeNs + graceNs + 2 * longestStartNs(subject) + IDLE_RESTART.afterNs,
    steps: [faultStep({ [service ? 'kill' : 'restart']: name, id: 'drill' }, INSTANT_NS, IDLE_RESTART.beforeNs)] };
}

function longIdle({ plan }: Subject): Variant {
  const lastingNs = plan.full!.idle;
  return { name: '', action: `no request comes for ${writeDuration(lastingNs)}`, isIdle: true, lastingNs, steps: [] };
}
