import { SECOND } from '@netreel/sim';
import { clusterOf } from './cluster.js';
import { drawSchedule } from './draw.js';
import { type FaultKind, type ScheduleStep, type Trial, type WrittenStep, endOf, faultStep, isFault } from './step.js';
import type { FaultPattern } from './patterns.js';
import { OPERATION_KINDS } from './operations.js';
import { type Budget, drawPlan, mutatePlan } from './plan.js';
import { shrunk, withFewerBugs } from './shrink.js';
import { simplerForms } from './simpler.js';
import { writtenSchedule } from './written.js';

const hosts = ['host1', 'host2', 'host3'];
const steps: WrittenStep[] = [
  { host1: 'docker run -d --name web --network ov nginx' },
  { host3: 'docker run -d --name=db redis' },
  { wait: '60s' },
];
const kinds: FaultPattern[] = [
  { name: 'partition', draw: ({ sides }) => ({ partition: sides() }) },
  { name: 'late-news', overtakes: true, draw: ({ gossip }) => ({ delay: '2s', ...gossip() }) },
  { name: 'loss', draw: ({ victim, pick }) => ({ loss: pick(['5%', '80%']), from: [victim] }) },
];
const faultKinds: FaultKind[] = [
  ...['partition', 'delay', 'loss'].map((name) => ({ name, family: 'network' as const })),
  { name: 'date', family: 'clock', simpler: { date: [], mode: ['kept', 'lost', 'torn'] } },
];
const budget: Budget = {
  count: [40, 40],
  between: [10 * SECOND, 40 * SECOND],
  lastingNs: [SECOND, 20 * SECOND],
  hosts,
  kinds,
  faultKinds,
  steps: [{ host1: 'docker restart web' }],
  drawStep: (step, at) => ({ type: 'command', at, host: 'host1', line: String(step['host1']) }),
  operations: [],
  drivers: [],
  addresses: {},
  cluster: clusterOf(hosts, steps),
};

/** Shrinks `trial` while `fails` says so; counts how often it was asked. */
function shrink(trial: Trial, fails: (trial: Trial) => boolean): { readonly least: Trial; readonly runs: number } {
  const shrinking = shrunk(trial);
  let runs = 0;
  let step = shrinking.next();
  while (step.done !== true) {
    const failing = step.value.findIndex((candidate) => {
      runs++;
      return fails(candidate);
    });
    step = shrinking.next(failing);
  }
  return { least: step.value, runs };
}

describe('a drawn schedule', () => {
  it('keeps a container on the hosts that have its bridge network', () => {
    const cluster = clusterOf(hosts, [
      { host1: 'docker network create lan' },
      { host2: 'docker network create lan' },
      { host1: 'docker run -d --name web --network lan nginx' },
    ]);
    const drawn = [1, 2, 3, 4].flatMap((seed) =>
      drawSchedule({ ...budget, kinds: [], steps: [], operations: ['move', 'come-and-go'], cluster }, seed),
    );
    expect(hosts.filter((host) => writtenSchedule(drawn).some((step) => host in step))).toEqual(['host1', 'host2']);
  });

  it('follows from its seed alone', () => {
    expect(drawSchedule(budget, 7)).toEqual(drawSchedule(budget, 7));
    expect(drawSchedule(budget, 7)).not.toEqual(drawSchedule(budget, 8));
  });

  it('keeps to its budget, in order of time', () => {
    for (let seed = 1; seed <= 50; seed++) {
      const schedule = drawSchedule(budget, seed);
      expect(schedule).toHaveLength(40);
      const moments = schedule.map(({ at }) => at);
      expect(moments).toEqual([...moments].sort((a, b) => a - b));
      expect(moments[0]).toBeGreaterThanOrEqual(10 * SECOND);
      expect(moments.at(-1)).toBeLessThanOrEqual(40 * SECOND);
      for (const fault of schedule.filter(isFault)) {
        expect(endOf(fault) - fault.at).toBeGreaterThanOrEqual(SECOND);
        expect(endOf(fault) - fault.at).toBeLessThanOrEqual(20 * SECOND);
      }
    }
  });
});

it('mutations keep most of their parent and stay within the budget', () => {
  const narrow: Budget = { ...budget, count: [5, 7] };
  let parent = drawPlan(narrow, 1);
  const sizes = new Set<number>();
  for (let seed = 2; seed < 200; seed++) {
    const child = mutatePlan(narrow, parent, drawPlan(narrow, seed), seed);
    expect(child.filter((action) => !parent.includes(action)).length).toBeLessThanOrEqual(3);
    expect(child.filter(({ at }) => at < 10 * SECOND || at > 40 * SECOND)).toEqual([]);
    sizes.add(child.length);
    parent = child;
  }
  expect([...sizes].sort()).toEqual([5, 6, 7]);
});

describe('operations', () => {
  const drawn = (operations: Budget['operations']): readonly WrittenStep[] =>
    Array.from({ length: 30 }, (_, seed) =>
      writtenSchedule(drawSchedule({ ...budget, steps: [], kinds: [], operations }, seed)),
    ).flat();

  it('happen to what the steps of the scenario make, by the lines that made it', () => {
    expect(clusterOf(hosts, steps)).toEqual({
      hosts,
      services: [],
      networks: [],
      containers: [
        { host: 'host1', name: 'web', line: steps[0]!['host1'], networks: ['ov'] },
        { host: 'host3', name: 'db', line: steps[1]!['host3'], networks: [] },
      ],
    });
    const moves = drawn(['move']);
    expect(moves).toContainEqual(expect.objectContaining({ host1: 'docker rm -f web' }));
    expect(moves).toContainEqual(expect.objectContaining({ host2: steps[0]!['host1'] }));
    // A later operation finds the container where an earlier one has put it.
    expect(moves).toContainEqual(expect.objectContaining({ host2: 'docker rm -f web' }));
  });

  it('leave out what there is nothing for', () => {
    expect(drawn(['scale'])).toEqual([]);
    expect(drawn(OPERATION_KINDS).every((step) => !/service/.test(JSON.stringify(step)))).toBe(true);
  });
});

describe('shrinking', () => {
  it('finds the three faults of forty that a failure needs, in a bounded number of runs', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const meanwhile = drawSchedule(budget, seed);
      const needed = [5, 19, 33];
      const planted = meanwhile.map((step, place) => ({ ...step, options: { place } }));
      const { least, runs } = shrink({ bugs: [], hosts, steps, meanwhile: planted }, (trial) =>
        needed.every((place) => trial.meanwhile.some(({ options }) => options?.['place'] === place)),
      );
      expect(least.meanwhile.map(({ options }) => options?.['place'])).toEqual(needed);
      expect(runs).toBeLessThan(200);
    }
  });

  it('takes steps and hosts away that have no part in it, and makes times short and round', () => {
    const meanwhile = [faultStep(faultKinds, 17.3e9, { partition: [['host1', 'host2'], ['host3']] }, 12.7e9)];
    const cutsOff = (step: ScheduleStep): boolean => /"host1".*\],\["host3"\]/.test(JSON.stringify(step));
    const { least } = shrink(
      { bugs: [], hosts, steps, meanwhile },
      (trial) =>
        trial.meanwhile.some((step) => cutsOff(step) && step.at >= 17 * SECOND)
        && trial.steps.some((step) => step['host1'] !== undefined),
    );
    expect({ ...least, meanwhile: writtenSchedule(least.meanwhile) }).toEqual({
      bugs: [],
      hosts: ['host1', 'host3'],
      steps: [steps[0], steps[2]],
      meanwhile: [{ at: '20s', fault: { partition: [['host1'], ['host3']], for: '1s' } }],
    });
  });

  it('finds the bugs that a failure needs; none are left where it needs none', () => {
    const bugs = ['one', 'two', 'three', 'four', 'five', 'six', 'seven'];
    const least = (needed: readonly string[]): readonly string[] => {
      const shrinking = withFewerBugs({ bugs, hosts, steps, meanwhile: [] });
      let step = shrinking.next();
      while (step.done !== true) {
        step = shrinking.next(step.value.findIndex((trial) => needed.every((bug) => trial.bugs.includes(bug))));
      }
      return step.value.bugs;
    };
    expect(least(['five'])).toEqual(['five']);
    expect(least(['two', 'seven'])).toEqual(['two', 'seven']);
    expect(least([])).toEqual([]);
  });

  it('comes to an end whatever still fails', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const { runs } = shrink(
        { bugs: [], hosts, steps, meanwhile: drawSchedule(budget, seed) },
        (trial) => trial.meanwhile.length >= 3,
      );
      expect(runs).toBeLessThan(200);
    }
  });
});

it('commands have no simpler form', () => {
  expect(simplerForms({ type: 'command', at: 0, host: 'host1', line: 'docker run -d nginx' })).toEqual([]);
});

it('a key whose row lists its forms gets only the earlier ones of those', () => {
  const forms = simplerForms(faultStep(faultKinds, 0, { date: '1234ms', mode: 'lost' }));
  expect(writtenSchedule(forms).map(({ fault }) => fault)).toEqual([{ date: '1234ms', mode: 'kept' }]);
});
