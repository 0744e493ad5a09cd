// Finds how failed checks came to fail, by executing their run once more. No history holds single frames.

import type { NodeMaker } from '@netreel/host';
import { MechanismWatch } from '@netreel/reach';
import type { SimTime } from '@netreel/sim';
import { type LabFold, type Mechanism, liveLab } from '@netreel/views';
import type { Scenario, StepResult, World } from '@netreel/world';
import { wholeCopierOf } from '../past/rewinder.js';
import { type ExaminedCheck, inquiryOf } from './inquiries.js';
import { watchPackets } from './watch-packets.js';

/** A lab at its start, which will repeat the run. */
export interface Repetition {
  readonly maker: NodeMaker;
  readonly world: World;
  runUntil(at: SimTime): unknown;
}

export interface FailedRun {
  readonly scenario: Scenario;
  readonly results: readonly StepResult[];
  /** Whether an experiment has shown that no check needs the fault of this rule. No mechanism then blames it. */
  readonly isHarmless?: ((rule: string) => boolean) | undefined;
}

/** Each follows the packets around its failure by itself. */
const INQUIRIES_MAX = 16;

/** One for each check, in their order; undefined where nothing is known. `repeat` is called at most once. */
export function findMechanisms(
  checks: readonly ExaminedCheck[],
  { scenario, results, isHarmless }: FailedRun,
  repeat: () => Repetition,
): (Mechanism | undefined)[] {
  const inquiries = checks.map((check) => inquiryOf(check, scenario, results));
  const asked = inquiries.filter((each) => each !== undefined).slice(0, INQUIRIES_MAX);
  if (asked.length === 0) return checks.map(() => undefined);
  const lab = repeat();
  const { maker, world } = lab;
  let fold: LabFold | undefined;
  const tables = (): LabFold => (fold ??= liveLab(world.lab, maker.nodes));
  const watch = new MechanismWatch(tables, () => wholeCopierOf(tables())(), asked, isHarmless);
  maker.onRefusedWrite = (container, at, isFull) => watch.refused(container, at, isFull);
  if (asked.some(({ kind }) => kind === 'lost-writes')) maker.onActivity = (activity) => watch.activity(activity);
  watchPackets(
    maker,
    world,
    {
      frame: (...seen) => watch.followed.forEach(({ watcher }) => watcher.frame(...seen)),
      lost: (...seen) => watch.followed.forEach(({ watcher }) => watcher.lost(...seen)),
      faulted: (...seen) => watch.followed.forEach(({ watcher }) => watcher.faulted(...seen)),
      switchedOn: (node) => {
        fold = undefined;
        watch.switchedOn(node, world.machines[node]!.now());
      },
    },
    0,
  );
  try {
    const found = watch.run((at) => void lab.runUntil(at));
    return inquiries.map((each) => each && found[asked.indexOf(each)]);
  } finally {
    maker.close();
  }
}
