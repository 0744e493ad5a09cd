import { RunTimings } from './run-timings.js';

it.each([
  ['the first trial', 0, [], [], true],
  ['a set-up that is most of a run', 10_000, [3000], [], true],
  ['a short set-up', 1500, [3000], [], false],
  ['a first run alone that warm code may yet make faster', 1500, [3000], [4000], false],
  ['a first run alone that is far slower', 1500, [3000], [7000], true],
  ['warm runs alone that are slower', 1500, [3000], [4000, 3500, 3400], true],
  ['warm runs alone that beat the average copy', 1500, [1000, 5000], [4000, 2500, 2000], false],
])('real programs: %s', (_name, setupMs, copiedMs, aloneMs, copies) => {
  const timings = new RunTimings();
  timings.copiedMs.push(...copiedMs);
  timings.aloneMs.push(...aloneMs);
  expect(timings.prefersCopyOfRealPrograms(setupMs)).toBe(copies);
});
