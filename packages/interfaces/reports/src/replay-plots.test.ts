import { readScenario } from '@netreel/scenario';
import { SECOND } from '@netreel/sim';
import type { StepResult } from '@netreel/world';
import { stackedUnderReplays } from './replay-plots.js';

/** The replay begins at 10 s. */
function plotsOf(rows: readonly string[], seconds: number) {
  const file = { hosts: 9, included: { 'past.csv': rows.join('\n') }, steps: [{ fault: { replay: 'past.csv' } }] };
  const { lab, steps } = readScenario('a.yaml', JSON.stringify(file));
  return stackedUnderReplays([], [{ step: steps[0]!, startedAt: 10 * SECOND } as StepResult], lab, seconds * SECOND);
}

it("plots what the run has played on the run's time, with its outages, downtimes and dates", () => {
  const rows = [
    '00,host1,host2,20,0',
    '04,host1,host2,300,100',
    '07,host1,host2,20,0',
    '08,,,,,host3,killed',
    '50,,,,,,end',
  ];
  const plots = plotsOf(
    ['time,from,to,rtt (ms),loss (%),host,state', ...rows.map((row) => `2026-03-03 14:00:${row}`)],
    20,
  );
  expect(plots.map(({ title, x }) => [title, x.range])).toEqual(
    ['round trip', 'loss', '1 downtime'].map((title) => [`history: ${title}`, [10, 20]]),
  );
  expect(plots[0]).toMatchObject({
    subtitle: 'past.csv: 10 s is 2026-03-03 14:00:00 UTC',
    lines: [
      {
        name: 'host1 to host2',
        points: [
          [10, 0.02],
          [14, 0.3],
          [17, 0.02],
          [20, 0.02],
        ],
      },
    ],
    outages: [
      { from: 14, until: 17, label: 'an outage of host1 to host2 for 3s, from 2026-03-03 14:00:04 UTC' },
      { from: 18, until: 20, label: 'host3 killed for 2s, from 2026-03-03 14:00:08 UTC' },
    ],
  });
});

it('bounds the paths and the points, and keeps the peak', () => {
  const long = Array.from(
    { length: 31_000 },
    (_, second) => `${second},host1,host2,${second === 777 ? 900 : 10 + (second % 7)}`,
  );
  const others = [3, 4, 5, 6, 7, 8, 9].map((host) => `0,host1,host${host},5`);
  const [{ lines, notes }] = plotsOf(['time (s),from,to,rtt (ms)', ...long, ...others], 40_000) as [
    ReturnType<typeof plotsOf>[0],
  ];
  expect([lines.length, notes]).toEqual([6, [expect.stringContaining('Of 8 paths')]]);
  expect(lines[0]!.points.length).toBeLessThan(1000);
  expect(lines[0]!.points).toContainEqual([787, 0.9]);
});
