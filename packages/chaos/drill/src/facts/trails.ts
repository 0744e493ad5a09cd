// The writes of a run with their trails, and the places that every write gets to without a fault.

import type { ReadBackRecord, SentWrite } from '@netreel/checkers';
import { routeOf } from '@netreel/host';
import { type CallStep, type FileStep, type MessageStep, type TrailStep, isScratch } from '@netreel/observe';
import type { SimTime } from '@netreel/sim';
import { connectionsOf } from './conversations.js';
import type { RunFacts } from './facts.js';
import { usualPagesOf } from './read-back.js';

export interface TracedWrite extends SentWrite {
  readonly workload: string;
  /** Without the messages that its read-back may have caused. */
  readonly steps: readonly TrailStep[];
  readonly allSteps: readonly TrailStep[];
}

export const REDIS_PORT = 6379;
/** The ports of Redis and memcached. */
export const CACHE_PORTS = [REDIS_PORT, 11211];

export const writersOf = ({ harm }: RunFacts): string[] => Object.keys(harm?.trails ?? {});

export const readBackOf = ({ workloads }: RunFacts, workload: string): ReadBackRecord | undefined =>
  workloads.find(({ name }) => name === workload)?.load?.readBack;

export function writesOf(run: RunFacts, workload: string): TracedWrite[] {
  const { writes = [], rounds = [] } = readBackOf(run, workload) ?? {};
  const mayBeRead = ({ kind, at }: TrailStep): boolean =>
    kind === 'message' && rounds.some(([from, until]) => at >= from && at <= until);
  return writes.map((write, index) => {
    const allSteps = run.harm?.trails[workload]?.[index] ?? [];
    return { ...write, workload, allSteps, steps: allSteps.filter((step) => !mayBeRead(step)) };
  });
}

/** The writes to files that a power loss at `faultAt` has found unsynced, although their requests were acknowledged. */
export const unsyncedStepsOf = (run: RunFacts, faultAt: SimTime): FileStep[] =>
  writersOf(run)
    .flatMap((workload) => writesOf(run, workload))
    .filter(({ acknowledgedAt = Infinity }) => acknowledgedAt <= faultAt)
    .flatMap(({ steps }) => steps.filter((step) => step.kind === 'file'))
    .filter(({ at, atPowerLoss }) => at <= faultAt && atPowerLoss === 'unsynced-data');

/** The acknowledged writes. */
export const usualWritesOf = (control: RunFacts, workload: string): TracedWrite[] =>
  writesOf(control, workload).filter(({ acknowledgedAt }) => acknowledgedAt !== undefined);

/**
 * Equal for the steps that do the same work. A server counts by its port, as another may take over.
 */
export function placeOf(step: TrailStep): string {
  if (step.kind === 'file') return `${step.from} file`;
  if (step.kind === 'call') return `${step.to} ${routeOf(step.call)}`;
  return step.isToClient ? `${step.port} > ${step.to}` : `${step.from} > ${step.port}`;
}

export const reaches = (step: TrailStep, place: string): boolean =>
  placeOf(step) === place && (step.kind !== 'call' || step.isCarriedOut);

/** One step for each place at which the trail of every write ends. */
export function destinationsOf(control: RunFacts, workload: string): TrailStep[] {
  const writes = usualWritesOf(control, workload);
  const ends = writes.map((write) => endsOf(control, write.steps));
  const places = new Map(
    ends
      .flat()
      .reverse()
      .map((step) => [placeOf(step), step]),
  );
  // A batch may wait for further writes, so the last ones need not arrive.
  const early = writes.slice(0, Math.ceil(writes.length / 2));
  return [...places]
    .filter(
      ([place]) =>
        2 * ends.filter((each) => each.some((step) => reaches(step, place))).length >= writes.length
        && early.every(({ allSteps }) => allSteps.some((step) => reaches(step, place))),
    )
    .map(([, step]) => step);
}

function endsOf(control: RunFacts, steps: readonly TrailStep[]): TrailStep[] {
  const forward = forwardSteps(control, steps);
  const passesOn = (service: string, at: SimTime): boolean =>
    forward.some((each) => each.from === service && each.at >= at);
  return forward.filter(
    (step) => step.kind !== 'message' || (step.from !== '' && !passesOn(step.to, step.at) && !isCached(step, steps)),
  );
}

/** The steps that bring a write further: no answers, reads, replication, or a store's own files. */
export function forwardSteps(control: RunFacts, steps: readonly TrailStep[]): TrailStep[] {
  const holders = new Set<string>();
  const servers = new Set<string>();
  const places = new Set<string>();
  return steps.filter((step) => {
    if (places.has(placeOf(step))) return false;
    places.add(placeOf(step));
    holders.add(step.from);
    if (step.kind === 'call') return !['GET', 'HEAD'].includes(step.call.method);
    if (step.kind === 'file') {
      return !step.isOpaque && !servers.has(step.from) && !isScratch(step.path);
    }
    const isNew = !holders.has(step.to);
    const isCopy = isReplication(control, step);
    holders.add(step.to);
    if (step.from !== '' && (!step.isToClient || isCopy)) servers.add(step.to);
    return !isCopy && (isNew || !step.isToClient);
  });
}

/** Both ends run the same server. A client that leaves the storing to its server has another role. */
export function isReplication({ harm, containers, workloads }: RunFacts, step: MessageStep): boolean {
  const { from, to, port, isToClient } = step;
  const stores = workloads.flatMap(({ reach }) => reach?.stored ?? []);
  if (!isToClient && stores.includes(to) && !stores.includes(from)) return false;
  const [one, other] = [from, to].map((name) => containers.find(({ service }) => service === name)?.image.id);
  const listens = (service: string): boolean =>
    harm!.holdings.some((each) => each.service === service && each.kind === 'listener' && each.port === port);
  return one === other && listens(from) && listens(to);
}

/** The sender has also put the text where it is kept in a file. */
export function isCached(copy: TrailStep, steps: readonly TrailStep[]): boolean {
  if (copy.kind !== 'message') return false;
  const { from, to, port, isToClient } = copy;
  const isQueue = steps.some((step) => step.kind === 'message' && step.from === to && step.to !== from);
  const others = steps.flatMap((step) =>
    step.kind === 'message' && step.from === from && step.to !== to ? step.to : [],
  );
  return (
    !isToClient
    && !isQueue
    && CACHE_PORTS.includes(port)
    && steps.some((step) => step.kind === 'file' && [from, ...others].includes(step.from))
  );
}

/**
 * The calls at `place` on which the outside service acted. Of those with one key, that is the
 * first.
 */
export function effectsAt({ steps }: TracedWrite, place: string): CallStep[] {
  const calls = steps
    .filter((step) => step.kind === 'call')
    .filter((step) => step.call.isWrite && reaches(step, place));
  return calls.filter(
    ({ call: { idempotencyKey: key } }, index) =>
      key === '' || calls.findIndex(({ call }) => call.idempotencyKey === key) === index,
  );
}

/** The longest time from the answer to a write until its last forward step; 0 if none is later. */
export function trailLengthNs(control: RunFacts, workload: string): number {
  const places = destinationsOf(control, workload).map(placeOf);
  return Math.max(
    0,
    ...usualWritesOf(control, workload).flatMap(({ steps, answer }) =>
      places.map((place) => (steps.find((step) => reaches(step, place))?.at ?? 0) - answer!.at),
    ),
  );
}

/** The services that connect to others and listen on no port, without the clients of checked workloads. */
export function workersOf(control: RunFacts): string[] {
  const { harm, workloads, containers } = control;
  if (harm === undefined) return [];
  const servers = harm.holdings.filter(({ kind }) => kind === 'listener');
  const senders = containers.filter(({ names }) =>
    workloads.some(({ history }) => history && names.includes(history.client)),
  );
  const clients = new Set(connectionsOf(control).map(({ client }) => client));
  return [...clients].filter((client) => ![...servers, ...senders].some(({ service }) => service === client));
}

/**
 * Whether a worker, a queue or a timer may finish writes. A job that carries only an id leaves no
 * trail.
 */
export function hasJobs(control: RunFacts): boolean {
  const hasWorker = workersOf(control).length > 0;
  return writersOf(control).some(
    (workload) =>
      hasWorker
      || trailLengthNs(control, workload) > 0
      || forwardSteps(control, typicalWriteOf(control, workload)?.steps ?? []).some(
        (step) => step.kind === 'message' && step.isToClient,
      )
      || readBackOf(control, workload)!
        .contents.flat()
        .some((trait) => /^\..*(status|state)=$/i.test(trait)),
  );
}

/**
 * How long after the last request all trails had ended, and all pages showed what they ever did.
 */
export function settlingNs(control: RunFacts): number {
  return Math.max(
    0,
    ...writersOf(control).flatMap((workload) => {
      const record = readBackOf(control, workload)!;
      const readings = usualPagesOf(record).flatMap(({ shown }) => shown);
      return [trailLengthNs(control, workload), ...readings.map(({ at }) => at - record.rounds[0]![1])];
    }),
  );
}

/** The first write from the time of the faults on. Earlier ones have filled the caches. */
export const typicalWriteOf = (control: RunFacts, workload: string): TracedWrite | undefined =>
  usualWritesOf(control, workload).find(({ sentAt }) => sentAt >= control.faultAt);
