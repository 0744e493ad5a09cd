import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { lockFolder } from './lock.js';
import { type Cluster, type Host, merged, unreadMachine } from '@netreel/clone';
import { hasLeft } from './membership.js';
import { SegmentWriter, segmentsIn } from './segments.js';
import { Silences } from './silences.js';
import { Streak } from './streak.js';
import { readStretch } from './stretch.js';

const START_MS = 1_700_000_000_000;
const RULES = Array.from({ length: 200 }, (_, port) => `-A INPUT -p tcp --dport ${port} -m comment --comment "🙂"`);
const item = (id: string) => ({ id, name: id, host: '', options: [], omitted: [] });

function server(rules: readonly string[], bootId = 'first'): Cluster {
  const machine = { ...unreadMachine(''), bootId, firewall: { iptables: rules.join('\n') } };
  const engine = { seesSwarm: false, address: '', release: '28.5.2', clockOffsetMs: 0, daemon: {} };
  const host: Host = { ...item('prod'), ...engine, contact: 'read', machine };
  return merged([{ hosts: [host], volumes: [item('data')] }]);
}

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'netreel-'))));
afterEach(() => rmSync(folder, { recursive: true }));
const states = (fromMs = 0, toMs = Infinity) => readStretch(folder, fromMs, toMs).states.map(({ cluster }) => cluster);

it('stores a changed rule without the other rules', () => {
  const writer = new SegmentWriter(folder);
  const written = [RULES, ['-A INPUT -j DROP', ...RULES], RULES.filter((_, at) => at !== 77)].map((each) =>
    server(each),
  );
  written.forEach((cluster, place) => writer.write(START_MS + place, cluster));
  expect(states()).toEqual(written);
  expect(readFileSync(segmentsIn(folder)[0]!.file, 'utf8').split('\n')[2]!.length).toBeLessThan(1_000);
});

it('keeps unchanged items the same objects across segments', () => {
  const writer = new SegmentWriter(folder, 80_000);
  [RULES, RULES, []].forEach((rules, place) => writer.write(START_MS + place * 20_000, server(rules)));
  const all = states();
  expect([segmentsIn(folder).length, all.length]).toEqual([3, 2]);
  expect(all[1]!.volumes).toBe(all[0]!.volumes);
});

it.each([
  ['first', 'read'],
  ['second', 'lost'],
])('is blind between two recorders, the later in the %s boot', (bootId, contact) => {
  new SegmentWriter(folder).write(START_MS, server([]));
  new SegmentWriter(folder).write(START_MS + 9_000, server([], bootId));
  const blindness = 'nothing was recorded';
  expect(states().map(({ hosts }) => hosts[0]!.blindness)).toEqual([undefined, blindness, undefined]);
  expect(states(START_MS + 1_000, START_MS + 2_000)).toMatchObject([{ hosts: [{ blindness, contact }] }]);
});

it('locks a folder, whatever its recorder.pid says', () => {
  writeFileSync(join(folder, 'recorder.pid'), String(process.ppid));
  const unlock = lockFolder(folder);
  rmSync(join(folder, 'recorder.pid'));
  expect(() => lockFolder(folder)).toThrow('is already recording');
  unlock();
  lockFolder(folder)();
});

it.each([
  ['lasting failures, until a success', [5, 10, 15, 16], [5, 10, 15, 15], [undefined, 10, 10, undefined]],
  ['one burst', [9, 9, 9], [9, 9, 9], [undefined, undefined, undefined]],
  ['a fallback from IPv6', [10, 20, 30], [5, 10, 15], [undefined, undefined, undefined]],
])('judges the counters of %s', (_, attempts, failures, expected) => {
  const streak = new Streak({ attempts: 0, failures: 0 });
  const seen = attempts.map((count, place) => {
    streak.note({ attempts: count, failures: failures[place]! }, START_MS + place * 10_000);
    return streak.failing?.failures;
  });
  expect(seen).toEqual(expected);
});

type Listing = [second: number, ...flows: [kind: 'lost' | 'done' | 'open', host: string, ...seconds: number[]][]];

it.each<[string, Listing[], unknown[]]>([
  [
    'an outage between two listings',
    [[45, ['done', '10.0.0.2', 9, 21], ['lost', '10.0.0.2', 10, 15, 20]]],
    [[10, 20, 21]],
  ],
  [
    'an outage that goes on',
    [
      [45, ['lost', '10.0.0.2', 10, 40]],
      [90, ['lost', '10.0.0.2', 10, 40, 80]],
    ],
    [[10, 80, undefined]],
  ],
  ['a single attempt', [[45, ['lost', '10.0.0.2', 10]]], []],
  ['attempts that may still be answered', [[45, ['lost', '10.0.0.2', 43, 44]]], []],
  ['losses among answers', [[45, ['lost', '10.0.0.2', 10, 12, 14], ['done', '10.0.0.2', 11, 13, 15]]], []],
  ['a move to another address', [[45, ['lost', '10.0.0.2', 10, 20], ['open', '10.0.0.3', 44]]], [[10, 20, 44]]],
  ['one of two tasks', [[45, ['lost', '10.0.0.2', 10, 41], ['done', '10.0.0.3', 11, 42]]], [[10, 41, undefined]]],
])('dates the silences of %s', (_, listings, expected) => {
  const silences = new Silences();
  for (const [now, ...flows] of listings) {
    const ends = { peer: 'db:80', from: '10.0.0.9', port: 80 };
    const listed = flows.map(([kind, host, ...seconds]) => ({
      ...ends,
      kind,
      host,
      ageSeconds: seconds.map((each) => now - each),
    }));
    silences.note(listed, START_MS + 1000 * now);
  }
  const second = (ms?: number) => ms && Math.floor((ms - START_MS) / 1000);
  const told = [...silences.published.values()].map((each) => [each.firstMs, each.lastMs, each.answeredMs].map(second));
  expect(told).toEqual(expected);
});

it.each([
  ['that has left', '192.0.2.1', true],
  ['that advertises its loopback', '', false],
])('an older recording of a node %s', (_, address, isGone) => {
  const writer = new SegmentWriter(folder);
  const node = { ...item('prod'), role: 'manager', availability: 'active', isLeader: true, isDown: false };
  [address, ''].forEach((each, place) => {
    const cluster = server([`-A RULE${place}`]);
    writer.write(START_MS + place, { ...cluster, hosts: [{ ...cluster.hosts[0]!, address: each }], nodes: [node] });
  });
  expect(states().map((cluster) => hasLeft(cluster, 'prod'))).toEqual([false, isGone]);
});
