// Keys that releases up to 0.10.0 wrote into users' files. They load, and have no effect.

import { flag } from '../values.js';

type Keys = Readonly<Record<string, unknown>>;

interface RetiredKey {
  /** Whether the value describes today's behaviour. */
  isCurrent(value: unknown, scenario: Keys): boolean;
  /** Today's behaviour, and what to write for the former one. */
  readonly advice: string;
}

const isOn = (value: unknown): boolean => flag.safeParse(value).data === true;
const alwaysOn = (advice: string): RetiredKey => ({ isCurrent: isOn, advice });

/** By the key's path. */
const RETIRED_KEYS: Readonly<Record<string, RetiredKey>> = {
  'defaults': {
    isCurrent: (value) => Number(value) === 5,
    advice:
      'every file gets the same behaviour. If a result changes, give a tight step within, a step that deletes data '
      + 'resets, or a workload calibrate: false or arrivals: even',
  },
  'rising-source-ports': alwaysOn(
    'TCP clients take rising ports, as on Linux; a client that needs a port must bind it',
  ),
  'random-restart-order': alwaysOn('containers that restart together race; the fault start-order fixes their order'),
  'runtime-start-delay': alwaysOn('the start of a container takes 250ms; give a tight step within'),
  'task-stop-delay': alwaysOn('a task stops 2s after it has left the load balancers; give a tight step within'),
  'ext4-journal': {
    isCurrent: (value, scenario) => isOn(value) || isOn(scenario['strict-disk']),
    advice: "a host's files lie on one ext4; for a disk that promises less, write strict-disk: true",
  },
  'calibrate-clients': alwaysOn('a checked workload first proves its operations, unless it has calibrate: false'),
  'poisson-arrivals': {
    isCurrent: (value, scenario) => isOn(value) || scenario['measure'] === undefined,
    advice: 'a measured workload sends at random moments, unless it has arrivals: even',
  },
  'reseed-clients': alwaysOn('clients follow a seed that is set while they work; to keep theirs, delete that step'),
  'fail-undecided': alwaysOn('an undecided check fails the run; give a step that deletes data on purpose resets'),
  'drill.fail-untested': alwaysOn('a drill that has tested nothing fails; give it a workload that gets answers'),
  'drill.preset': {
    isCurrent: (value) => String(value).toLowerCase() === 'deep',
    advice: 'there is one drill; make it smaller with --quick or drill.faults, or excuse a finding with drill.accept',
  },
};

export interface RetiredValue {
  readonly path: readonly string[];
  readonly notice: string;
}

/** The scenario without its retired keys, and a notice for each whose value asks for a former behaviour. */
export function withoutRetiredKeys(scenario: Keys): { readonly value: Keys; readonly retired: RetiredValue[] } {
  const retired: RetiredValue[] = [];
  const without = (keys: Keys, under: readonly string[]): Keys => {
    const kept = Object.entries(keys).filter(([key, value]) => {
      const path = [...under, key];
      const name = path.join('.');
      if (!Object.hasOwn(RETIRED_KEYS, name)) return true;
      const { isCurrent, advice } = RETIRED_KEYS[name]!;
      if (value !== null && value !== undefined && !isCurrent(value, scenario)) {
        retired.push({ path, notice: `${name}: ${JSON.stringify(value)} has no effect any more: ${advice}` });
      }
      return false;
    });
    return Object.fromEntries(kept);
  };
  const { drill } = scenario;
  const hasDrill = typeof drill === 'object' && drill !== null && !Array.isArray(drill);
  return {
    value: { ...without(scenario, []), ...(hasDrill && { drill: without(drill as Keys, ['drill']) }) },
    retired,
  };
}
