import { outagesOf } from '@netreel/host';
import { MILLISECOND, SECOND } from '@netreel/sim';
import type { PathSample } from '../record/paths/read-paths.js';
import { recordedPaths } from './recorded-paths.js';

/** The times are seconds, and 100 segments are sent. */
const sample = (way: string, from: number, until: number, lost: number, roundTripMs?: number): PathSample => ({
  from: way[0]!,
  to: way[1]!,
  atMs: from * 1000,
  durationMs: (until - from) * 1000,
  sent: 100,
  lost,
  roundTripMs,
});
const pathsOf = (...samples: PathSample[]) => recordedPaths(samples, (ms) => ms * MILLISECOND, 1000 * SECOND);

it('gives each direction half of the round trip, its own losses, and the outages of both', () => {
  const [there, back] = pathsOf(
    sample('ab', 0, 10, 20, 40),
    sample('ba', 0, 30, 0, 40),
    sample('ab', 10, 16, 100),
    sample('ab', 20, 30, 0, 60),
  );
  expect(there).toMatchObject({ isRoundTrip: false, delayNs: { timesNs: [0, 20e9], values: [20e6, 30e6] } });
  expect([there!.lossPpm!.values[0], back!.lossPpm!.values[0]]).toEqual([200_000, 0]);
  expect([there!, back!].flatMap(outagesOf)).toEqual(Array(2).fill({ fromNs: 10e9, untilNs: 18e9 }));
});

it('does not stretch an outage over a long time without measurements', () => {
  const [path] = pathsOf(sample('ab', 0, 10, 0, 40), sample('ab', 10, 20, 100), sample('ab', 900, 910, 0, 40));
  expect(outagesOf(path!)).toEqual([{ fromNs: 10e9, untilNs: 80e9 }]);
});

it('has a watched URL as a round trip from router', () => {
  const [path] = pathsOf({ ...sample('ab', 0, 10, 0, 40), from: 'recorder', url: 'http://b/' });
  expect(path).toMatchObject({ from: 'router', to: 'b', isRoundTrip: true, delayNs: { values: [40e6] } });
});
