// The rule of account.ts on generated logs: damage gives the same figures and a caveat, or a refusal.

import { type NetworkHistory, outagesOf } from '@netreel/host';
import { RandomStream, SECOND } from '@netreel/sim';
import { TableError } from '../table.js';
import { readHistoryText } from '../read.js';

const PROBES = 60;
const SEEDS = 150;
const BEGIN_S = 1_772_546_400;
const isLost = (probe: number): boolean => probe >= 20 && probe < 30;
const FOREIGN = [
  'link is flapping',
  'retries=4711',
  '2026-03-03 14:00:07 DOWN',
  '2026-03-03 14:00:07 dial tcp: connect: connection refused',
  'the backup took 00:00:05 this time',
  'status=200 bytes=512 duration=12ms',
  'PING failed after 3 tries',
  'disk 10, inodes 7, 95% full',
  '{"level":"info"}',
  '2026-03-03 14:00:07 the backup has begun',
];

type Line = (probe: number) => string | false;
const each = (line: Line): string[] =>
  Array.from({ length: PROBES }, (_, probe) => line(probe)).filter((text) => text !== false);
const answers = (line: Line): string[] => each((probe) => !isLost(probe) && line(probe));
const epoch = (probe: number): string => `${BEGIN_S + probe}.020000`;
const date = (probe: number): string => new Date((BEGIN_S + probe) * 1000).toISOString().slice(0, 19);
const answer = (probe: number): string => `64 bytes from 192.0.2.7: icmp_seq=${probe + 1} ttl=60 time=20.0 ms`;
const fping = (target: string, probe: number): string =>
  `[${epoch(probe)}] ${target} : [${probe}], ${isLost(probe) ? 'timed out' : '64 bytes, 20.0 ms'}`;
const HEADER = 'PING db (192.0.2.7) 56(84) bytes of data.';

const LOGS = {
  'ping': [HEADER, ...answers(answer), '60 packets transmitted, 50 received, 16.6667% packet loss, time 59000ms'],
  'ping -D': [HEADER, ...answers((probe) => `[${epoch(probe)}] ${answer(probe)}`)],
  'ping with ts': [HEADER, ...answers((probe) => `${date(probe)} ${answer(probe)}`)],
  'a translation': answers((probe) => `[${epoch(probe)}] 64 bajtů z 192.0.2.7: pořadí=${probe + 1} TTL=60 čas=20.0 ms`),
  'fping': each((probe) => `${fping('db ', probe)}\n${fping('web', probe)}`).flatMap((pair) => pair.split('\n')),
  'fping -J': each((probe) => {
    const keys = `"timestamp": "${epoch(probe)}", "host": "db", "seq": ${probe}`;
    return isLost(probe) ? `{"timeout": {${keys}}}` : `{"resp": {${keys}, "size": 64, "rtt": 20.0}}`;
  }),
};

/** Foreign lines, and lines that are cut off, half of which also lose their line break. The first and last stay. */
function damaged(lines: readonly string[], random: RandomStream, count: number): string {
  const pieces = lines.map((line) => `${line}\n`);
  const places = new Set(Array.from({ length: count }, () => 4 + 4 * random.below((lines.length >> 2) - 2)));
  for (const place of places) {
    const line = lines[place]!;
    // A line that ends within its unit has all its figures, and one that ends after a logger's time is an empty one.
    const cut = line.slice(0, 1 + random.below(line.length - 3)).replace(/^[\dT:-]{19} ?$/, line.slice(0, 21));
    const foreign = `${FOREIGN[random.below(FOREIGN.length)]!}\n${line}\n`;
    pieces[place] = [foreign, `${cut}\n`, cut][random.below(3)]!;
  }
  return pieces.join('');
}

function outcomeOf(text: string): NetworkHistory | undefined {
  try {
    return readHistoryText(text);
  } catch (error) {
    if (error instanceof TableError && /not understood.*; (record with|write)/.test(error.message)) return undefined;
    throw error;
  }
}

describe.each(Object.entries(LOGS))('%s', (name, lines) => {
  test('a little damage gives a caveat, and adds no loss', () => {
    const whole = readHistoryText(lines.join('\n'));
    expect(whole.caveats).toEqual([]);
    for (let seed = 0; seed < SEEDS; seed++) {
      const text = damaged(lines, new RandomStream(seed, name), 1 + (seed % 3));
      const { paths, lengthNs, caveats } = readHistoryText(text);
      const seen = {
        lengthNs,
        paths: paths.map((path) => ({
          to: path.to,
          roundTrips: path.delayNs!.values,
          // A damaged line within the outage, or beside it, may be one of its probes.
          isLossKept: path.sampling!.probes!.lost <= 10 && path.sampling!.probes!.lost >= 7,
          outages: outagesOf(path).map(
            ({ fromNs, untilNs }) => Math.abs(fromNs / SECOND - 20) < 1.1 && Math.abs(untilNs / SECOND - 30) < 1.1,
          ),
        })),
        caveat: caveats[0],
      };
      expect({ text, ...seen }).toEqual({
        text,
        lengthNs: whole.lengthNs,
        paths: whole.paths.map(({ to }) => ({ to, roundTrips: [20e6], isLossKept: true, outages: [true] })),
        caveat: expect.stringContaining('not understood'),
      });
    }
  });

  test('much damage refuses the file', () => {
    expect(
      outcomeOf(lines.map((line, place) => (place % 4 === 3 ? line.slice(0, -9) : line)).join('\n')),
    ).toBeUndefined();
  });
});

test("damage takes only its own lines from Mahimahi's trace", () => {
  const slotsMs = Array.from({ length: 200 }, (_, slot) => 1000 + 7 * slot);
  const lines = slotsMs.map(String);
  for (let seed = 0; seed < SEEDS; seed++) {
    const { paths, lengthNs, caveats } = readHistoryText(damaged(lines, new RandomStream(seed, 'trace'), 1));
    const kept = (paths[0]!.bitsPerSecond as { slotsMs: number[] }).slotsMs;
    expect([lengthNs, caveats]).toEqual([slotsMs.at(-1)! * 1e6, [expect.stringContaining('1 of ')]]);
    expect(new Set(kept).isSubsetOf(new Set(slotsMs))).toBe(true);
    expect(kept.length).toBeGreaterThanOrEqual(198);
  }
  expect(outcomeOf(`${lines.join('\n')}\n${lines.join('\n')}`)).toBeUndefined();
});
