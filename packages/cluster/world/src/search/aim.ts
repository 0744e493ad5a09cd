// Aims a fault at a moment of an earlier run. The new schedule keeps that run's past, seeds included, so the program
// reaches the same moment again, and the fault strikes just before or after it.

import { MICROSECOND, MILLISECOND, RandomStream, type SimTime, writeDuration } from '@netreel/sim';
import type { Target } from './application.js';
import { GRAIN_NS, pick } from './choice.js';
import { clippedLength, drawSchedule, faultLength } from './draw.js';
import { type WrittenStep, endOf, isSeed, momentOf, pinned } from './happening.js';
import { type Pattern, type WrittenFault, drawFault, kindsFor, undoing } from './kinds.js';
import type { Budget, Plan } from './plan.js';
import { variationOf } from './variations.js';

/** Something that a program did. */
export interface Moment {
  /** `unsynced`: a message has left while its sender has unsynced writes. `sync`: a sync that another follows. */
  readonly kind: 'log' | 'send' | 'file' | 'assertion' | 'unsynced' | 'sync';
  /** What was done, and by which kind of container, without numbers. */
  readonly label: string;
  /** The container's last log line since faults began, without numbers; empty if it has printed none. */
  readonly state: string;
  /** What was done, for people: `printed "voted for n2"`. */
  readonly text: string;
  /** The container's name in a fault. */
  readonly container: string;
  readonly at: SimTime;
  /** For a file call: how many the container has made at this time, this one included. */
  readonly calls?: number;
}

/** The patterns that do most in a short window, and how often each is taken. */
const STRIKES = [
  'kill',
  'kill',
  'kill',
  'power-loss',
  'power-loss',
  'blackout',
  'freeze',
  'freeze',
  'isolate',
  'cut-from-peers',
  'cut-from-peers',
  'deaf-or-mute',
  'deaf-or-mute',
  'reset',
  'lag',
];
/** These moments concern the disk of their own container. */
const CRASHES: { readonly [kind in Moment['kind']]?: readonly string[] } = {
  file: ['kill', 'power-loss'],
  sync: ['power-loss'],
  unsynced: ['power-loss', 'blackout'],
};
/** Where the strike lies: before the moment, before any answer, or when one from the same host has come. */
const OFFSETS_NS = [-MICROSECOND, MICROSECOND, 100 * MICROSECOND, 100 * MICROSECOND];
/** The most random faults behind the strike. */
const FOLLOWING_MAX = 2;

/** The past of `parent` before `moment`, a fault at it, and perhaps more. Undefined if the budget has no such fault. */
export function aimedPlan(
  budget: Budget,
  parent: readonly WrittenStep[],
  moment: Moment,
  seed: number,
): Plan | undefined {
  const stream = new RandomStream(seed, 'explore/aim');
  const strike = strikeAt(moment, stream, budget);
  if (strike === undefined) return undefined;
  const at = momentOf(strike);
  const before = parent.filter((step) => momentOf(step) < moment.at);
  // Half of the strikes relieve the earlier faults, so that their victims return while the new one is away.
  const past = stream.chance(1, 2) ? before.map((step) => endedBy(step, at)) : before;
  const used = past.filter((step) => !isSeed(step) && variationOf(step) === undefined).length + 1;
  const [least, most] = budget.count;
  if (used > most) return undefined;
  const from = Math.ceil((at + 2 * MILLISECOND) / GRAIN_NS) * GRAIN_NS;
  const count = Math.max(least - used, Math.min(most - used, stream.below(FOLLOWING_MAX + 1)));
  const following =
    from > budget.between[1]
      ? []
      : drawSchedule({ ...budget, count: [count, count], between: [from, budget.between[1]] }, seed);
  return [...past, strike, pinned({ seed }, at + MILLISECOND), ...following].map((step) => ({
    step,
    at: momentOf(step),
    seed,
  }));
}

/** The step with its fault lifted soon after `at`, if it would last longer. */
function endedBy(step: WrittenStep, at: SimTime): WrittenStep {
  const lengthNs = (Math.floor((at + MILLISECOND - momentOf(step)) / GRAIN_NS) + 1) * GRAIN_NS;
  return endOf(step) <= momentOf(step) + lengthNs
    ? step
    : { ...step, fault: { ...(step['fault'] as WrittenFault), for: writeDuration(lengthNs) } };
}

/** An aimed step at another moment with its label. */
export function aimedAgain(step: WrittenStep, moment: Moment, budget: Budget): WrittenStep {
  const { offsetNs, container } = step['aim'] as { readonly offsetNs: number; readonly container: string };
  const hostOf = (name: string): string => budget.application?.targets.find((each) => each.name === name)?.host ?? '';
  const swaps = new Map([
    [container, moment.container],
    [moment.container, container],
    [hostOf(container), hostOf(moment.container)],
    [hostOf(moment.container), hostOf(container)],
  ]);
  const fault = JSON.parse(
    JSON.stringify(step['fault']),
    (_key, value: unknown) => (typeof value === 'string' && swaps.get(value)) || value,
  ) as WrittenFault;
  return aimed(moment, offsetNs, moment.calls === undefined ? fault : { ...fault, 'after-file-calls': moment.calls });
}

/** The sort of moment that a step is aimed at, if it is. */
export const aimOf = (step: WrittenStep): Pick<Moment, 'kind' | 'label' | 'state'> | undefined =>
  step['aim'] as Pick<Moment, 'kind' | 'label' | 'state'> | undefined;

export const testsSyncs = ({ kind }: Pick<Moment, 'kind'>): boolean => kind === 'unsynced' || kind === 'sync';

function strikeAt(moment: Moment, stream: RandomStream, budget: Budget): WrittenStep | undefined {
  const application = budget.application!;
  const own = application.targets.find(({ name }) => name === moment.container);
  // What a client does is the moment to hit a server.
  const target = own ?? (moment.kind in CRASHES ? undefined : pick(stream, application.targets));
  if (target === undefined) return undefined;
  const possible = kindsFor(budget.kinds, budget.cluster.hosts.length, application).filter(
    ({ name }) => name !== 'power-loss' || application.ownHosts.includes(target.host),
  );
  const names = CRASHES[moment.kind] ?? STRIKES;
  const patterns = names.flatMap((name) => possible.filter((pattern) => pattern.name === name));
  if (patterns.length === 0) return undefined;
  const pattern = pick(stream, patterns);
  const offsetNs = moment.calls !== undefined ? -1 : moment.kind === 'unsynced' ? 0 : pick(stream, OFFSETS_NS);
  const fault =
    moment.calls !== undefined
      ? undoing(betweenFileCalls(pattern, target, moment.calls), application)
      : drawFault(pattern, stream, budget, { victims: [target.host], targets: [target] });
  // If the outage outlasts the work, no later write hides what it has lost. It also costs no CPU time.
  const { workEndsAt = 0 } = moment.kind === 'unsynced' ? application : {};
  const lengthNs = Math.max(
    clippedLength(faultLength(stream, budget), moment.at + offsetNs, budget),
    Math.ceil((workEndsAt - moment.at) / GRAIN_NS) * GRAIN_NS,
  );
  return aimed(moment, offsetNs, {
    ...fault,
    ...(testsSyncs(moment) && { unsynced: 'lost' }),
    for: writeDuration(lengthNs),
  });
}

function betweenFileCalls({ name }: Pattern, target: Target, calls: number): WrittenFault {
  return {
    ...(name === 'kill' ? { kill: target.name } : { 'power-loss': [target.host], 'container': target.name }),
    'after-file-calls': calls,
  };
}

function aimed(moment: Moment, offsetNs: number, fault: WrittenFault): WrittenStep {
  const { kind, calls, label, state, text, container, at } = moment;
  const side = offsetNs < 0 && calls === undefined ? 'before' : 'after';
  return pinned(
    { fault, title: `just ${side} ${container} ${text}`, aim: { kind, label, state, offsetNs, container } },
    at + offsetNs,
  );
}
