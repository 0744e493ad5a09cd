import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { RecorderClock } from './clock.js';
import { type Host, merged } from '@netreel/clone';
import { lastRecorded } from './frames.js';
import { LogPosition } from './seen/log-position.js';
import { readSeen } from './seen/read-seen.js';
import { UrlTrack } from './seen/url-track.js';
import { SegmentWriter, segmentsIn } from './segments.js';
import { readStretch, recordedUntilMs } from './stretch.js';

const SAMPLE = join(__dirname, '../../../../../test/recordings/recorder-format-4');
const SHOP = { name: 'http://acme.test', scheme: 'http', host: 'acme.test', port: 80 } as const;
const HOST = { id: 'h', name: 'h', host: '', options: [], omitted: [], contact: 'read', clockOffsetMs: 0 };
const CLUSTER = merged([{ hosts: [HOST as unknown as Host] }]);
const at = (second: number): number => 1_700_000_000_000 + second * 1000;
const secondOf = (ms: number): number => Math.round((ms - at(0)) / 1000);

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'netreel-'))));
afterEach(() => rmSync(folder, { recursive: true }));

/** The site fails from second 20 to 50. `errorAt` is by how many seconds the wall clock is ahead. */
function record(from: number, to: number, errorAt: (second: number) => number, ringMs?: number): void {
  let second = from;
  const system = { wallMs: () => at(second + errorAt(second)), monotonicMs: () => 1000 * (second - from) };
  const clock = new RecorderClock(lastRecorded(folder), () => undefined, { ...system, uptimeMs: system.monotonicMs });
  const track = new UrlTrack({ address: SHOP }, {}, () => undefined);
  const writer = new SegmentWriter(folder, ringMs, [
    { take: (isWhole) => ({ watched: [track.take(isWhole) ?? []].flat() }) },
  ]);
  for (; second <= to; second++) {
    const atMs = clock.now();
    track.begin(atMs)({ atMs, kind: 'answered', status: second >= 20 && second < 50 ? 502 : 200 });
    if (second % 10 === 0) writer.write(atMs, CLUSTER, { clock: clock.setting, isLast: second === to });
  }
}

function replay(fromMs = 0, toMs = Infinity) {
  const { states, endMs, gaps } = readStretch(folder, fromMs, toMs);
  const { spans } = readSeen(folder, states[0]!.atMs, endMs).urls[0]!;
  const seconds = spans.map(({ outcomes, toMs: last }) => [...outcomes.map(({ atMs }) => atMs), last].map(secondOf));
  return { seconds, gaps, offsetMs: states[0]!.cluster.hosts[0]!.clockOffsetMs };
}

it.each([
  [-60, 5, 'back by 60 s'],
  [-300, 35, 'back by 300 s'],
  [7200, 35, 'forward by 7200 s'],
])('keeps an outage whole if the clock steps by %d s at %d s', (by, when, text) => {
  record(0, 100, (second) => (second < when ? 0 : by), 1_000_000);
  expect(replay()).toEqual({
    seconds: [[0, 20, 50, 100].map((second) => second + by)],
    gaps: [expect.stringContaining(`the recorder's clock was set ${text}`)],
    offsetMs: -1000 * by,
  });
  expect(recordedUntilMs(folder)).toBe(at(100 + by));
});

it('reads a stretch by the clock as it was set at its end', () => {
  record(0, 100, (second) => (second < 75 ? 0 : 3600));
  expect(replay(at(10), at(60))).toEqual({ seconds: [[10, 20, 50, 60]], gaps: [], offsetMs: 0 });
  expect(replay(at(3680), at(3690)).seconds).toEqual([[3680, 3690]]);
});

it('goes on in the same time after a restart', () => {
  record(0, 30, (second) => (second < 5 ? 0 : -600));
  record(40, 60, () => -600);
  expect(replay().seconds).toEqual(
    [
      [0, 20, 30],
      [40, 50, 60],
    ].map((all) => all.map((second) => second - 600)),
  );
});

it('keeps the order if the clock was set back between two recorders', () => {
  record(0, 30, () => 0);
  record(40, 60, () => -600);
  const { seconds, gaps } = replay();
  expect(seconds).toEqual([
    [-590, -570, -560],
    [-560, -550, -540],
  ]);
  expect(gaps.join()).toContain('set back by at least 590 s');
});

it('begins one segment a minute for a clock that keeps stepping', () => {
  record(0, 120, (second) => 5 * Math.floor(second / 10));
  expect(segmentsIn(folder)).toHaveLength(4);
  expect(replay().seconds).toEqual([[60, 80, 110, 180]]);
});

it('takes a suspension for time that has passed', () => {
  let sleptMs = 0;
  const onStep = jest.fn();
  const system = { wallMs: () => at(0) + sleptMs, monotonicMs: () => 0, uptimeMs: () => sleptMs };
  const clock = new RecorderClock({ atMs: undefined, clock: undefined }, onStep, system);
  sleptMs = 90_000;
  expect([clock.now(), clock.setting, onStep.mock.calls]).toEqual([at(90), undefined, []]);
});

it("reads each line of a log once, and dates it, although its host's clock steps", () => {
  const position = new LogPosition(at(0), 0);
  const log: { atMs: number; text: string }[] = [];
  const round = (now: number, offset: number, ...seconds: number[]): number[] => {
    log.push(...seconds.map((second) => ({ atMs: at(second), text: '' })));
    const sinceMs = position.sinceMs(1000 * offset);
    const lines = log.filter(({ atMs }) => atMs >= sinceMs);
    return position.advance(lines, at(now)).map(({ atMs }) => secondOf(atMs));
  };
  expect(round(5, 0, -1, 2, 4)).toEqual([2, 4]);
  expect(round(10, -60)).toEqual([]);
  expect(round(15, -60, -48)).toEqual([12]);
  expect(round(70, -60, 8)).toEqual([68]);
  expect(round(75, 100, 11, 174)).toEqual([70, 74]);
});

it("reads a real recorder's folder of format 4", () => {
  const { states, endMs, gaps } = readStretch(SAMPLE, 0, Infinity);
  const { outcomes } = readSeen(SAMPLE, states[0]!.atMs, endMs).urls[0]!.spans[0]!;
  const [failure, success] = outcomes.slice(-2);
  expect([failure!.isUp, success!.isUp, Math.round((success!.atMs - failure!.atMs) / 1000)]).toEqual([false, true, 10]);
  expect([failure!.requests, success!.requests]).toEqual([10, 14]);
  expect(gaps).toEqual([expect.stringContaining('set back by 300 s')]);
  expect(states[1]!.cluster.containers[0]!.lastExit).toMatchObject({ code: 137, isOutOfMemory: true });
});
