import { ScenarioText, readBudget, scenarioOf, scheduleStepOf } from '@netreel/scenario';
import { clusterOf, drawPlan, isSeed, repairs } from '@netreel/schedules';
import { SECOND } from '@netreel/sim';
import { type TrialResult, runJob } from '@netreel/trials';
import { SearchedScenario } from './searched-scenario.js';
import { Series, SeriesLength } from './series.js';

const text = (rest: string): string => `
name: three in one
hosts: 3
behaviour: fixed
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -d --name aa --network ov busybox sleep 3600
  - host2: docker run -d --name bb --network ov busybox sleep 3600
  - wait: 40s
${rest}explore: { faults: 2, between: [10s, 20s], lasting: [1s, 5s], kinds: [KIND], operations: [move] }
`;

function seriesOf(rest = '', kind = 'power-loss'): { readonly series: Series; readonly written: SearchedScenario } {
  const source = new ScenarioText('series.yaml', text(rest).replace('KIND', kind));
  const written = new SearchedScenario(source, scenarioOf(source).lab);
  const baseline = runJob({ scenario: written.contentOf(written.undisturbed, written.seed), files: {} }) as TrialResult;
  return { written, series: new Series(written, readBudget(source, [0, 0]), baseline) };
}

const randomOf =
  ({ budget }: Series) =>
  (seed: number) => ({ plan: drawPlan(budget, seed) });

it('three schedules follow each other in one trial, each with its own seed, and the lab recovers from each', () => {
  const { series, written } = seriesOf('always: [{ tables-agree: { within: 30s } }]\n');
  const { trial, phases, schedules } = series.build([], 1, 4, randomOf(series));
  expect(schedules.map(({ seed }) => seed)).toEqual([1, 2, 3]);
  expect(trial.meanwhile.flatMap((step) => (isSeed(step) ? step.seed : []))).toEqual([1, 2, 3]);
  for (const [place, { alone }] of schedules.entries()) {
    const [from, until] = [phases[place - 1]?.until ?? 10 * SECOND, phases[place]!.until];
    const own = trial.meanwhile.filter((step) => step.at >= from && step.at < until);
    // The schedule has the same steps as when it runs alone, followed by its repairs.
    expect(own.slice(0, alone.meanwhile.length).map((step) => ({ ...step, at: '' }))).toEqual(
      alone.meanwhile.map((step) => ({ ...step, at: '' })),
    );
  }
  const job = { scenario: written.contentOf(trial, written.seed), files: {}, phases };
  expect(runJob(job)).toMatchObject({ failures: [], series: { schedules: 3, hasRecovered: true } });
});

it('repairs wait for an engine that is still starting', () => {
  const { series, written } = seriesOf('', 'kill-engine');
  const { trial, phases } = series.build([], 1, 2, randomOf(series));
  const repairedAt = trial.meanwhile.at(-1)!.at;
  const late = scheduleStepOf({ fault: { 'kill-engine': trial.hosts, 'for': '2s' } }, [], repairedAt - 3 * SECOND);
  const repair = repairs([late], clusterOf(trial.hosts, trial.steps), repairedAt);
  const scenario = written.contentOf({ ...trial, meanwhile: [late, ...repair] }, written.seed);
  const running = [
    ['host1', 'aa'],
    ['host2', 'bb'],
  ] as const;
  expect(runJob({ scenario, files: {}, phases: [{ ...phases[0]!, running }] })).toMatchObject({
    series: { hasRecovered: true },
  });
});

it('a trial ends when a container that ran before has stopped', () => {
  const { series, written } = seriesOf();
  const { trial, phases } = series.build([], 1, 3, randomOf(series));
  const stopped = {
    ...trial,
    meanwhile: [
      ...trial.meanwhile.slice(0, 1),
      scheduleStepOf({ at: '45s', host1: 'docker stop aa' }, trial.hosts),
      scheduleStepOf({ at: '45s', host2: 'docker stop bb' }, trial.hosts),
    ],
  };
  expect(runJob({ scenario: written.contentOf(stopped, written.seed), files: {}, phases })).toMatchObject({
    failures: [],
    series: { schedules: 1, hasRecovered: false },
  });
});

it('a trial has one schedule if a step or a final check follows the wait', () => {
  expect(seriesOf('  - host1: docker ps\n').series.isPossible).toBe(false);
  expect(seriesOf('eventually: tables-agree\n').series.isPossible).toBe(false);
  expect(seriesOf().series.isPossible).toBe(true);
});

it('trials get more schedules as fewer of them fail', () => {
  const length = new SeriesLength();
  for (const [schedules, wasCutShort, count] of [
    [50, false, 24],
    [6, true, 6],
    [1, true, 1],
  ] as const) {
    length.saw(schedules, wasCutShort);
    length.adapt();
    expect(length.count).toBe(count);
  }
});
