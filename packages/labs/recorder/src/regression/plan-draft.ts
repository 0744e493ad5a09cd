// The first draft of a regression test: the replay of a few states, with one command in each step.

import { type Adjustments, type Cluster, type Item, type Step, commandsIn } from '@netreel/clone';
import type { Cidr } from '@netreel/wire';
import { parse } from 'yaml';
import { planReplay } from '../record/replay-plan.js';
import type { State } from '../record/stretch.js';
import { type Draft, type Keys, commandOf } from './draft.js';

const PAUSE_SECONDS_MAX = 60;
/** The replay enters a container by a variable, which does not last beyond its step. */
const PID = /^pid=(.*)/;

/** The first state is built, and the way to the last one is the change. */
export function planDraft(
  states: readonly State[],
  learnt: Adjustments,
  subnets: readonly Cidr[],
): Omit<Draft, 'check'> {
  const { scenario } = planReplay({
    stretch: { states, endMs: states.at(-1)!.atMs, gaps: [] },
    differences: [],
    adjustments: learnt.forStates(states.map(({ cluster }) => cluster)),
    subnets,
    beganMs: states[0]!.atMs,
    hasWholeRules: true,
  });
  const { steps, name: _name, began: _began, ...keys } = parse(scenario) as Keys & { steps: Step[] };
  const first = steps.findIndex((step) => 'phase' in step);
  return {
    keys: { name: 'regression', ...keys },
    setup: steps.slice(0, first).flatMap(singleCommands),
    change: withPauses(steps.slice(first + 1).filter((step) => !('wait' in step))).flatMap(singleCommands),
  };
}

/** Leaves out the containers and services that neither change nor have one of these names. */
export function sliced(states: readonly State[], names: readonly string[]): State[] {
  const [first, last] = [states[0]!.cluster, states.at(-1)!.cluster];
  const shape = (cluster: Cluster, { id }: Item): string => {
    const container = cluster.containers.find((each) => each.id === id);
    const service = cluster.services.find((each) => each.id === id);
    return JSON.stringify([container?.status, container?.startedMs, container?.endpoints, service?.tasks]);
  };
  const isKept = (item: Item): boolean => names.includes(item.name) || shape(first, item) !== shape(last, item);
  return states.map(({ cluster, ...state }) => ({
    ...state,
    cluster: { ...cluster, containers: cluster.containers.filter(isKept), services: cluster.services.filter(isKept) },
  }));
}

/** Turns the moments of steps into waits, so that any step can be left out. */
function withPauses(steps: readonly Step[]): Step[] {
  const secondsOf = (step: Step): number => parseFloat(String(step['at']));
  return steps.flatMap((step, place) => {
    const seconds = Math.min(Math.round(secondsOf(step) - secondsOf(steps[place - 1] ?? step)), PAUSE_SECONDS_MAX);
    const { at: _at, ...rest } = step;
    return seconds > 0 ? [{ wait: `${seconds}s` }, rest] : [rest];
  });
}

function singleCommands({ title: _title, ...step }: Step): Step[] {
  const command = commandOf(step);
  if (command === undefined) return [step];
  const lines = commandsIn(command.line).filter((line) => line !== 'set -e' && line !== 'true');
  const pid = lines.map((line) => PID.exec(line)?.[1]).find(Boolean);
  return lines
    .filter((line) => !PID.test(line))
    .map((line) => ({ ...step, [command.host]: line.replace(/(?<=^nsenter -n -t )"\$pid"/, () => pid ?? '') }));
}
