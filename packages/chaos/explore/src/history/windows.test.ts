import type { NetworkHistory } from '@netreel/host';
import { MILLISECOND, RandomStream, SECOND } from '@netreel/sim';
import { historySummary } from './played.js';
import { Windows } from './windows.js';

const SECONDS = 40_000;
const LOST = -1;

/** Pings with noise and scattered losses. Each spell has its first second, and its round trips in milliseconds. */
function windowsOf(spells: readonly (readonly [number, readonly number[]])[], scattered = 100): Windows {
  const random = new RandomStream(1, 'pings');
  const pings = Array.from({ length: SECONDS }, () => 20 + random.below(8));
  for (let count = 0; count < scattered; count++) pings[random.below(SECONDS)] = LOST;
  for (const [from, values] of spells) pings.splice(from, values.length, ...values);
  const timing = { timesNs: pings.map((_, second) => second * SECOND), periodNs: SECONDS * SECOND };
  const delayNs = { ...timing, values: pings.map((ms) => Math.max(ms, 20) * MILLISECOND) };
  const lossPpm = { ...timing, values: pings.map((ms) => (ms === LOST ? 1e6 : 0)) };
  const paths = [{ from: '', to: '', isRoundTrip: true, delayNs, lossPpm }];
  const history: NetworkHistory = {
    format: 'ping',
    lengthNs: timing.periodNs,
    paths,
    downtimes: [],
    notes: [],
    caveats: [],
  };
  const replay = { file: 'ping.txt', offsetNs: 0, history, faultFor: () => ({}), spanIn: () => [0, 0] as const };
  return new Windows([replay], [10 * SECOND, 70 * SECOND]);
}

const times = (count: number, ms: number): number[] => Array.from({ length: count }, () => ms);
const OUTAGES = Array.from({ length: 100 }, (_, place) => [300 * place + 100, times(20 + (place % 9), LOST)] as const);

const turnsWith = (windows: Windows, from: number, seconds: number, turns: number) =>
  Array.from({ length: turns }, (_, turn) => windows.ofTurn(turn)).filter(
    ({ fromNs, untilNs }) => fromNs <= from * SECOND && untilNs >= (from + seconds) * SECOND,
  );

it.each([
  ['a longer outage', times(30, LOST)],
  ['a shorter outage', times(7, LOST)],
  ['a spell of delay', times(12, 400)],
  ['one slow answer', [5000]],
  ['a spell of loss', times(8, 0).flatMap(() => [LOST, 20, 20])],
])('a hundred outages that look alike leave an early turn to %s', (_, spell) => {
  expect(turnsWith(windowsOf([...OUTAGES, [35_000, spell]]), 35_000, spell.length, 20)).not.toEqual([]);
});

it('the roughest window comes first, and again at other phases within the room', () => {
  const windows = windowsOf([[9_000, times(15, LOST)]]);
  expect(turnsWith(windows, 9_000, 15, 1)).toHaveLength(1);
  const plays = turnsWith(windows, 9_000, 15, 30);
  expect(new Set(plays.map(({ at, fromNs }) => at - fromNs)).size).toBeGreaterThanOrEqual(4);
  for (const { at, fromNs, untilNs } of plays) expect(at + untilNs - fromNs).toBeLessThanOrEqual(70 * SECOND);
});

it('a summary counts overlapping windows once, and an outage only if one window had all of it', () => {
  const windows = windowsOf(
    [
      [100, times(30, LOST)],
      [200, [900]],
      [600, times(6, LOST)],
      [620, [300]],
    ],
    0,
  );
  const spans = [
    [60, 120],
    [110, 170],
    [590, 650],
  ].map(([from, until]) => ({ fromNs: from! * SECOND, untilNs: until! * SECOND }));
  expect(historySummary(windows, spans, 0)).toMatchObject({
    playedNs: 170 * SECOND,
    share: 170 / SECONDS,
    played: { roundTripNs: 300 * MILLISECOND, loss: 0.5, outageNs: 6 * SECOND },
    rest: { roundTripNs: 900 * MILLISECOND, loss: 0, outageNs: 30 * SECOND },
  });
});
