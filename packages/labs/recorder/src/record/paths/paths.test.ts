import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Host, type HostMirror, merged } from '@netreel/clone';
import { SegmentWriter, segmentsIn } from '../segments.js';
import { KernelPaths } from './kernel-paths.js';
import { type Measurement, PathLog } from './path-log.js';
import { readPathSamples } from './read-paths.js';

const START_MS = 1_700_000_000_000;
const POLL_MS = 1_500;
const CLUSTER = merged([
  { hosts: ['a', 'b'].map((name, place) => ({ id: name, name, address: `10.0.0.${place + 1}` }) as Host) },
]);

describe("a kernel's figures", () => {
  const open = (figures: string, port = 1): string => `ESTAB 10.0.0.1:${port} [::ffff:10.0.0.2]:80 ${figures}`;
  const USED = 'rtt:10/1 minrtt:10 delivered:50';

  /** What is measured between successive listings of host a. */
  async function measured(...listings: (readonly string[])[]): Promise<Partial<Measurement>[]> {
    const all: Partial<Measurement>[] = [];
    let nowMs = START_MS;
    const log = { add: (_: unknown, { atMs: _at, durationMs: _ms, ...rest }: Measurement) => all.push(rest) };
    const paths = new KernelPaths(log as unknown as PathLog, new Map(), () => nowMs);
    for (const rows of listings) {
      const session = { ask: async () => ({ lines: () => [...rows, 'listed host'] }) };
      await paths.read('a', CLUSTER, { session, spaces: [] } as unknown as HostMirror);
      nowMs += POLL_MS;
    }
    return all;
  }

  it('say nothing while a connection is idle', async () => {
    expect(await measured([open(USED)], [open(USED)])).toEqual([]);
  });

  it('give the latest round trip, of which the smoothed one has only an eighth', async () => {
    const later = open('rtt:20/1 minrtt:10 delivered:51');
    expect(await measured([open(USED)], [later])).toEqual([{ sent: 1, lost: 0, roundTripMs: 90 }]);
  });

  it('give the handshake of a new connection in place of delayed acknowledgements', async () => {
    const later = [open('rtt:15/1 minrtt:10 delivered:51'), open('rtt:30/9 minrtt:11 delivered:3', 2)];
    expect(await measured([open(USED)], later)).toEqual([{ sent: 4, lost: 0, roundTripMs: 11 }]);
  });

  it('count no loss for a segment that the peer got twice', async () => {
    const later = open('rtt:10/1 minrtt:10 delivered:58 retrans:0/3 dsack_dups:1');
    expect(await measured([open(USED)], [later])).toEqual([{ sent: 10, lost: 2 }]);
  });

  it('show an outage as losses alone, and its end without any', async () => {
    const [cut, mended] = [`${USED} backoff:2 unacked:1 retrans:1/2`, 'rtt:10/1 minrtt:10 delivered:51 retrans:0/3'];
    expect(await measured([open(USED)], [open(cut)], [open(mended)])).toEqual([
      { sent: 3, lost: 3 },
      { sent: 1, lost: 0 },
    ]);
  });

  it.each([
    ['a port that has never answered', 'SYN-SENT 10.0.0.1:2 10.0.0.2:81 rtt:0/0 unacked:1 retrans:1/1'],
    ['a peer that does not read', open(`${USED} backoff:4`)],
    ['a kernel that does not count deliveries', open('rtt:10/1 bytes_acked:900 retrans:0/4')],
  ])('show no outage for %s', async (_, row) => {
    expect(await measured([open(USED)], [row])).toEqual([]);
  });
});

describe('a folder', () => {
  const PATH = { from: 'a', to: 'b' };
  let folder: string;
  beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'netreel-'))));
  afterEach(() => rmSync(folder, { recursive: true }));

  async function record(polls: number, measure: (poll: number) => Partial<Measurement>, offsetMs = 0): Promise<void> {
    let nowMs = START_MS;
    const log = new PathLog(() => nowMs);
    const writer = new SegmentWriter(folder, Infinity, [log]);
    const clock = { offsetMs, sinceMs: START_MS };
    for (let poll = 0; poll < polls; poll++) {
      if (poll % 7 === 0) writer.write(nowMs, CLUSTER, { clock });
      log.add(PATH, { atMs: nowMs, durationMs: POLL_MS, sent: 2, lost: 0, ...measure(poll) });
      nowMs += POLL_MS;
    }
    await log.stop();
    writer.write(nowMs, CLUSTER, { clock, isLast: true });
  }

  it('has a sample for each condition of a path, by the wall clock', async () => {
    await record(
      9,
      (poll) => (poll < 4 ? { roundTripMs: 10 + (poll % 2) } : poll < 6 ? { roundTripMs: 80 } : { lost: 2 }),
      7,
    );
    expect([...readPathSamples(folder)]).toEqual([
      { ...PATH, atMs: START_MS + 7, durationMs: 6_000, sent: 8, lost: 0, roundTripMs: 10.5 },
      { ...PATH, atMs: START_MS + 6_007, durationMs: 3_000, sent: 4, lost: 0, roundTripMs: 80 },
      { ...PATH, atMs: START_MS + 9_007, durationMs: 4_500, sent: 6, lost: 6 },
    ]);
  });

  it('takes 2 MB for a week of a steady path, and loses no segment', async () => {
    const polls = 3_600_000 / POLL_MS;
    const weekBytes = (): number => 168 * segmentsIn(folder).reduce((sum, { file }) => sum + statSync(file).size, 0);
    await record(polls, (poll) => ({ roundTripMs: 0.3 + (poll % 5) / 10 }));
    const heartbeatBytes = (168 * 60 * polls) / 7;
    expect(weekBytes() - heartbeatBytes).toBeLessThan(2_500_000);
    expect([...readPathSamples(folder)].reduce((sum, { sent }) => sum + sent, 0)).toBe(2 * polls);
  });
});

describe('the sample folders', () => {
  const samplesOf = (format: number) => [
    ...readPathSamples(join(__dirname, `../../../../../../test/recordings/recorder-format-${format}`)),
  ];

  it('have no paths before format 5', () => {
    expect([2, 3, 4].flatMap(samplesOf)).toEqual([]);
  });

  it('have no loss where a server answers with errors', () => {
    const samples = samplesOf(5);
    expect(samples[0]).toMatchObject({ from: 'recorder', to: '127.0.0.1', answerMs: expect.any(Number) });
    expect(samples.filter(({ lost }) => lost > 0)).toEqual([]);
  });
});
