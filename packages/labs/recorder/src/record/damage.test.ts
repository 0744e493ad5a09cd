import { deepStrictEqual, match } from 'node:assert';
import { cpSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { readSeen } from './seen/read-seen.js';
import { merged } from '@netreel/clone';
import { UrlTrack } from './seen/url-track.js';
import { SegmentWriter, segmentsIn } from './segments.js';
import { NOT_RECORDED, readStretch } from './stretch.js';

const ROOT = join(__dirname, '../../../../..');
const SHOP = { name: 'http://acme.test/', scheme: 'http', host: 'acme.test', port: 80 } as const;
const at = (second) => 1_700_000_000_000 + second * 1000;
const isDown = (second) => (second >= 13 && second < 16) || (second >= 35 && second < 72) || second === 88;

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'netreel-'))));
afterEach(() => rmSync(folder, { recursive: true }));

/** Two segments, with a frame every ten seconds. A setting of the host changes in the middle of each. */
function record(clock?) {
  const track = new UrlTrack({ address: SHOP }, {}, () => undefined);
  const writer = new SegmentWriter(folder, 240_000, [
    { take: (isWhole) => ({ watched: [track.take(isWhole) ?? []].flat() }) },
  ]);
  const host = {
    id: 'prod',
    name: 'prod',
    host: '',
    options: [],
    omitted: [],
    contact: 'read',
    seesSwarm: false,
  } as const;
  for (let second = 0; second <= 110; second++) {
    track.begin(at(second))({ atMs: at(second), kind: 'answered', status: isDown(second) ? 502 : 200 });
    const daemon = { mtu: second >= 30 && second < 80 ? 1400 : 1500 };
    const hosts = [{ ...host, address: '', release: '28.5.2', clockOffsetMs: 0, daemon }];
    if (second % 10 === 0) writer.write(at(second), merged([{ hosts }]), { clock });
  }
}

function read() {
  const { states, gaps, endMs } = readStretch(folder, 0, Infinity);
  return { gaps, content: { states, endMs, urls: readSeen(folder, 0, endMs).urls } };
}

const spansIn = ({ urls }) =>
  urls[0].spans.map(({ outcomes, toMs }) =>
    [
      ...outcomes.map(({ atMs, isUp }) => `${(atMs - at(0)) / 1000} ${isUp ? 'up' : 'down'}`),
      (toMs - at(0)) / 1000,
    ].join(' '),
  );

function damageLines(file, ...numbers) {
  const lines = readFileSync(file, 'utf8').split('\n');
  writeFileSync(file, lines.map((line, place) => (numbers.includes(place + 1) ? 'x' : line)).join('\n'));
}

it.each([undefined, { offsetMs: 5000, sinceMs: at(0) }])(
  'names the line of a flipped bit and loses nothing, with the clock %j',
  (clock) => {
    record(clock);
    const intact = read();
    expect([intact.gaps, intact.content.states.length, intact.content.urls[0]!.spans[0]!.outcomes.length]).toEqual([
      [],
      3,
      7,
    ]);
    for (const [index, { file }] of segmentsIn(folder).entries()) {
      const bytes = readFileSync(file);
      // No later line repeats the last one of a recording.
      const end = index === 0 ? bytes.length : bytes.lastIndexOf('\n', -2) + 1;
      for (let place = 0; place < end; place += bytes[place + 1] === 10 || place < 80 ? 1 : 2) {
        const damaged = Buffer.from(bytes);
        damaged[place]! ^= 1 << (place % 7);
        writeFileSync(file, damaged);
        const { gaps, content } = read();
        deepStrictEqual(content, intact.content, `byte ${place} of segment ${index}`);
        if (bytes[place] === 10) continue;
        const line = bytes.toString('latin1', 0, place).split('\n').length;
        match(gaps.join(), new RegExp(`^segment ${basename(file)} is damaged in (2 lines from )?line ${line}\\b`));
      }
      writeFileSync(file, bytes);
    }
  },
);

it('takes the time of a lost line for unknown, and keeps the later outages', () => {
  record();
  damageLines(segmentsIn(folder)[0]!.file, 3, 4);
  const { gaps, content } = read();
  expect(gaps[0]).toMatch(/damaged in 2 lines from line 3 on; later changes and outages in it may be missing/);
  expect(spansIn(content)).toEqual(['0 up 10', '35 down 72 up 88 down 89 up 110']);
  expect(content.states[1]).toMatchObject({ atMs: at(10) + 1, cluster: { hosts: [{ blindness: NOT_RECORDED }] } });
});

it('begins with the observations of a segment whose state is lost', () => {
  record();
  damageLines(segmentsIn(folder)[0]!.file, 1, 2);
  const { content } = read();
  expect(content.states[0]).toMatchObject({ atMs: at(10), cluster: { hosts: [{ blindness: NOT_RECORDED }] } });
  expect(spansIn(content)).toEqual(['13 down 16 up 35 down 72 up 88 down 89 up 110']);
});

it('says that the last line of a recording is lost', () => {
  record();
  damageLines(segmentsIn(folder)[1]!.file, 6);
  expect(read().gaps).toEqual([expect.stringMatching(/damaged in line 6; .* may be missing/)]);
});

it.each(['atMs', 'put', 'containers', 'endpoints', 'network', 'ports', 'watched', 'outcomes', 'kind'])(
  'names the line of a changed key %s in a format without checksums',
  (key) => {
    cpSync(join(ROOT, 'test/recordings/recorder-format-4'), folder, { recursive: true });
    const { file } = segmentsIn(folder)[0]!;
    const text = readFileSync(file, 'utf8');
    const line = text.slice(0, text.indexOf(`"${key}":`)).split('\n').length;
    writeFileSync(file, text.replace(`"${key}":`, `"x${key.slice(1)}":`));
    expect(read().gaps).toContainEqual(expect.stringContaining(`${basename(file)} is damaged in line ${line};`));
  },
);

it('finds no damage in the recordings of any release', () => {
  const files = ['test/recordings', 'examples/incident'].flatMap((top) =>
    readdirSync(join(ROOT, top), { recursive: true, encoding: 'utf8' }).map((name) => join(ROOT, top, name)),
  );
  const folders = new Set(files.filter((file) => /\/\d{13}\.jsonl$/.test(file)).map(dirname));
  expect(folders.size).toBeGreaterThan(20);
  const gaps = [...folders].flatMap((each) => readStretch(each, 0, Infinity).gaps);
  expect(gaps.filter((gap) => gap.includes('damaged'))).toEqual([]);
});
