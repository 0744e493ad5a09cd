// The events that a quick drill tries: those that every deployment meets sooner or later.

import { calledBy, connectionsOf, pairsOf } from '../facts/conversations.js';
import type { DrillFaultName } from '../facts/drill-plan.js';
import { type Subject, type Target, type TargetKind, rowOf } from '../facts/subject.js';
import type { Variant } from '../facts/variant.js';
import { faultOf } from './columns/all.js';
import { longStops } from './long-stop.js';

/** One variant, and the cells that share it. */
export interface DrillEvent {
  readonly variant: Variant;
  readonly subjects: readonly Subject[];
}

const COLUMNS: Readonly<Partial<Record<TargetKind, readonly DrillFaultName[]>>> = {
  service: ['kill', 'redeploy'],
  host: ['restarts', 'power-loss'],
  node: ['partition', 'restarts', 'power-loss', 'lost'],
  cluster: ['leader'],
  leader: ['kill', 'partition', 'redeploy', 'power-loss', 'lost'],
  follower: ['kill', 'redeploy'],
};

/** The events that fail most often come first, since a failure has the events before it repeated. */
const ORDER: readonly DrillFaultName[] = ['restarts', 'power-loss', 'kill', 'redeploy', 'partition'];

export const isEverydayCell = (target: Target, fault: DrillFaultName): boolean =>
  COLUMNS[rowOf(target).kind]?.includes(fault) === true;

/** In the order in which one run goes through them. */
export function everydayEventsOf(subjects: readonly Subject[]): DrillEvent[] {
  const events = new Map<string, DrillEvent>();
  for (const subject of subjects) {
    for (const variant of variantsOf(subject)) {
      const key = JSON.stringify(variant);
      events.set(key, { variant, subjects: [...(events.get(key)?.subjects ?? []), subject] });
    }
  }
  return [...[...events.values()].sort((a, b) => rankOf(a) - rankOf(b)), ...longOutageOf(subjects)];
}

/** One long stop, of the server with the most clients. Among equals, the one at the end of a chain of calls. */
function longOutageOf(subjects: readonly Subject[]): DrillEvent[] {
  const clientsOf = ({ control, target }: Subject): number =>
    pairsOf(connectionsOf(control)).filter(({ server }) => server === target.name).length;
  const serversOf = ({ control, target }: Subject): number => calledBy(control, target.name).length;
  return subjects
    .filter((each) => each.fault === 'kill' && each.target.group === undefined && clientsOf(each) > 0)
    .sort((a, b) => clientsOf(b) - clientsOf(a) || serversOf(a) - serversOf(b))
    .flatMap((subject) => longStops(subject).map((variant) => ({ variant, subjects: [subject] })))
    .slice(0, 1);
}

/** A new container gets another address where that can matter. */
function variantsOf(subject: Subject): Variant[] {
  const fault = faultOf(subject);
  const plain = fault.plain(subject);
  if (subject.fault !== 'redeploy' || plain.release) return [plain];
  const others = fault.variants!(subject, plain, subject.control);
  return others.some(({ effect }) => effect === plain.effect) ? others : [plain, ...others];
}

/** A rolling update is judged by the names of the first tasks, so no other event may replace them before it. */
const rankOf = ({ variant, subjects }: DrillEvent): number =>
  variant.effect === 'down-up' || variant.release ? -1 : ORDER.indexOf(subjects[0]!.fault);

/** No run goes on without a lost host, and any earlier event may change the roles in a group. */
export const needsOwnRun = ({ variant, subjects }: DrillEvent): boolean =>
  variant.goneHost !== undefined || (variant.effect !== 'down-up' && subjects[0]!.target.group !== undefined);
