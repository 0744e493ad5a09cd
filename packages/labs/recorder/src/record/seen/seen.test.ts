import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { withChecksum } from '../checksum.js';
import { Anonymizer, Directory, merged, redact } from '@netreel/clone';
import { Edits } from '../edits.js';
import { lastRecorded } from '../frames.js';
import { SegmentWriter, segmentsIn } from '../segments.js';
import { readStretch } from '../stretch.js';
import { LogDigest } from './log-digest.js';
import { logsAt } from './logs-at.js';
import { readSeen } from './read-seen.js';
import { UrlTrack } from './url-track.js';

const SAMPLE = join(__dirname, '../../../../../../test/recordings/recorder-format-3');
const SHOP = { name: 'https://acme.test/basket', scheme: 'https', host: 'acme.test', port: 443 } as const;
const at = (second: number): number => 1_700_000_000_000 + second * 1000;
const secondOf = (ms: number): number => (ms - at(0)) / 1000;

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'netreel-'))));
afterEach(() => rmSync(folder, { recursive: true }));

function record(from: number, to: number, statusAt: (second: number) => number, ringMs?: number): void {
  const track = new UrlTrack({ address: SHOP }, lastRecorded(folder).urls.get(SHOP.name) ?? {}, () => undefined);
  const writer = new SegmentWriter(folder, ringMs, [
    { take: (isWhole) => ({ watched: [track.take(isWhole) ?? []].flat() }) },
  ]);
  for (let second = from; second <= to; second++) {
    track.begin(at(second))({ atMs: at(second), kind: 'answered', status: statusAt(second) });
    if (second === to) track.close();
    if (second % 10 === 0) writer.write(at(second), merged([]));
  }
}

const told = (from = 0, to = 999): string[] =>
  readSeen(folder, at(from), at(to)).urls[0]!.spans.map(({ outcomes, toMs }) =>
    [...outcomes.map(({ atMs, isUp }) => `${secondOf(atMs)} ${isUp ? 'up' : 'down'}`), secondOf(toMs)].join(' '),
  );

it('keeps an outage whose start has left the ring, and cuts it to the stretch', () => {
  record(0, 200, (second) => (second > 5 && second < 155 ? 404 : 200), 80_000);
  expect([told(), told(150, 157)]).toEqual([['120 down 155 up 200'], ['150 down 155 up 157']]);
});

it('takes a demand for a login for an outage once the URL was open, also after a restart', () => {
  record(0, 20, (second) => (second === 5 ? 200 : 403));
  record(30, 40, () => 403);
  expect(told()).toEqual(['0 up 5 up 6 down 20', '30 down 40']);
});

it('judges nothing under a rate limit, or in a damaged last line', () => {
  record(0, 10, (second) => (second === 5 ? 429 : 200));
  appendFileSync(segmentsIn(folder)[0]!.file, `{"atMs":${at(20)},"watched":[{}]}\n`);
  expect(told()).toEqual(['0 up 5', '6 up 10']);
});

it('counts the requests of each outcome that the stretch has whole, across segments', () => {
  record(0, 60, (second) => (second === 8 || (second >= 15 && second < 45) ? 502 : 200), 80_000);
  const counts = (from: number, to: number) =>
    readSeen(folder, at(from), at(to)).urls[0]!.spans[0]!.outcomes.map(({ requests }) => requests);
  expect(counts(0, 60)).toEqual([8, 1, 6, 30, 16]);
  expect(counts(5, 40)).toEqual([undefined, 1, 6, undefined]);
});

it('takes a redirect to another place for a new outcome, and renames that place', () => {
  const track = new UrlTrack({ address: SHOP }, {}, () => undefined);
  ['basket', 'basket', 'closed'].forEach((path, second) =>
    track.begin(at(second))({ atMs: at(second), kind: 'answered', status: 302, location: `https://acme.test/${path}` }),
  );
  const writer = new SegmentWriter(folder, undefined, [
    { take: () => ({ watched: [track.take(false) ?? []].flat() }) },
  ]);
  for (const second of [0, 10]) writer.write(at(second), merged([]));
  const { name, spans } = readSeen(folder, 0, Infinity, new Anonymizer()).urls[0]!;
  expect(spans[0]!.outcomes.map(({ location }) => location)).toEqual([name, expect.not.stringMatching(/acme|closed/)]);
});

it('orders replies by their requests, and drops those that a pause has spoilt', () => {
  const track = new UrlTrack({ address: SHOP }, {}, () => undefined);
  const [lost, slow, quick, spoilt] = [1, 2, 3, 4].map((second) => track.begin(at(second)));
  quick!({ atMs: at(3), kind: 'answered', status: 200 });
  lost!({ atMs: at(1), kind: 'timed-out' });
  slow!({ atMs: at(4), kind: 'answered', status: 200 });
  track.interrupt(at(5));
  spoilt!({ atMs: at(4), kind: 'silent' });
  expect(track.take(false)!.outcomes.map(({ atMs, kind }) => `${secondOf(atMs)} ${kind}`)).toEqual([
    '1 timed-out',
    '3 answered',
    '4 unwatched',
  ]);
});

it("ends a port's outage at the first of several accepted connections", () => {
  const track = new UrlTrack({ address: SHOP }, {}, () => undefined);
  [...'-++-+++++'].forEach((sign, second) =>
    track.begin(at(second))({ atMs: at(second), kind: sign === '+' ? 'accepted' : 'closed' }),
  );
  expect(track.take(false)!.outcomes.map(({ atMs }) => secondOf(atMs))).toEqual([0, 4]);
});

it('renames URLs and the targets in logs', () => {
  record(0, 10, () => 200);
  const logged = { id: [{ atMs: at(11), complaint: { kind: 'tls', host: 'acme', callers: ['198.51.100.7'] } }] };
  appendFileSync(segmentsIn(folder)[0]!.file, `${withChecksum({ atMs: at(20), logged, number: 3 })}\n`);
  const { urls, logs } = readSeen(folder, 0, Infinity, new Anonymizer());
  expect(urls[0]!.name).toContain(`https://${urls[0]!.host}/`);
  expect(JSON.stringify([urls, logs.get('id')![0]!.complaint])).not.toMatch(/acme|basket|198\.51/);
});

it('thins a flood of errors out, and notes when their path is served again', () => {
  const digest = new LogDigest();
  const read = (status: number) => {
    const text = `"GET /private HTTP/1.1" ${status} 0`;
    return digest.entriesOf(
      Array.from({ length: 300 }, (_, second) => ({ atMs: at(second), text })),
      new Set(),
      '',
    );
  };
  const rounds = [502, 502, 200, 200].map(read);
  expect(rounds.map(({ length }) => length)).toEqual([3, 1, 1, 0]);
  expect(rounds[2]).toEqual([{ atMs: at(0), isServed: true, request: rounds[0]![0]!.request }]);
  expect(JSON.stringify(rounds)).not.toContain('private');
});

it('names the hidden value that differs in a replacement by Compose', () => {
  const { declared: _declared, ...model } = readStretch(SAMPLE, 0, Infinity).states[0]!.cluster.containers[0]!;
  const edits = new Edits();
  const steps = [
    ['1', 'web', 'old'],
    ['2', '0123456789ab_web', 'new'],
    ['2', 'web', 'new'],
    ['3', 'web', 'new'],
  ] as const;
  const found = steps.map(([id, name, value], atMs) => {
    const real = merged([
      {
        containers: [
          {
            ...model,
            id,
            name,
            options: [
              ['env', `TOKEN=${value}`],
              ['env', 'A=1'],
            ],
          },
        ],
      },
    ]);
    return edits.marked(real, redact(real), atMs).containers[0]!.edits;
  });
  expect(found).toEqual([undefined, ...Array(3).fill([{ flag: 'env', key: 'TOKEN', atMs: 1 }])]);
});

it("reads a real recorder's folder of format 3", () => {
  const { states, endMs } = readStretch(SAMPLE, 0, Infinity);
  const seen = readSeen(SAMPLE, states[0]!.atMs, endMs);
  expect(seen.urls[0]!.spans[0]!.outcomes.flatMap(({ status }) => status ?? [])).toEqual([200, 404, 200]);
  expect(seen.urls[0]!.spans[0]!.outcomes.filter(({ requests }) => requests !== undefined)).toEqual([]);
  const logs = logsAt(seen, new Directory(states.at(-1)!.cluster, endMs), endMs)!;
  expect(logs.flatMap(({ errors }) => errors)).toContainEqual(expect.objectContaining({ failure: 'refused' }));
});
