import type { ContainerRow } from '@netreel/engine';
import { type LabSpec, MILLISECOND, type Machine, RandomStream, SECOND, drawNs } from '@netreel/sim';
import { Workers } from './workers.js';

const labels = { 'com.docker.swarm.service.name': 'web', 'com.docker.swarm.task.name': 'web.3.id' };
const ROWS = [{ id: 'a', name: 'web.3.id', pid: 1, spec: { labels } } as unknown as ContainerRow];
const EXPONENTIAL = { kind: 'exponential', meanNs: 50 * MILLISECOND } as const;

/** Under Poisson arrivals. */
function meanResponseMs(serviceTimes: LabSpec['serviceTimes'], perSecond: number, count = 20_000): number {
  const [arrivals, service] = [new RandomStream(1, 'arrivals'), new RandomStream(1, 'service')];
  let [now, totalNs] = [0, 0];
  const workers = new Workers({ lab: { serviceTimes }, now: () => now, random: () => service } as unknown as Machine);
  for (let request = 0; request < count; request++) {
    now += drawNs({ kind: 'exponential', meanNs: SECOND / perSecond }, arrivals);
    totalNs += workers.take(ROWS);
  }
  return totalNs / count / MILLISECOND;
}

// By the formulas of Pollaczek and Khinchine, and by Erlang's C formula.
it.each([
  ['M/D/1', 87.5, 50 * MILLISECOND, 1, 12],
  ['M/M/1', 125, EXPONENTIAL, 1, 12],
  ['M/M/3', 72.2, EXPONENTIAL, 3, 40],
])('%s responds in %d ms on average', (_, theoryMs, timeNs, workers, perSecond) => {
  expect(meanResponseMs({ web: { timeNs, workers } }, perSecond) / theoryMs).toBeCloseTo(1, 1);
});

it("a replica's time overrides its service's", () => {
  const taking = (ms: number) => ({ timeNs: ms * MILLISECOND, workers: 1 });
  expect(meanResponseMs({ 'web': taking(1), 'web.3': taking(9) }, 1, 1)).toBe(9);
});
