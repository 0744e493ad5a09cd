import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Container, type Host, merged, unreadMachine } from '@netreel/clone';
import { recordingHistory } from '../history/recording.js';
import { readPresence } from './presence.js';
import { SegmentWriter } from './segments.js';

const START_MS = 1_700_000_000_000;
const at = (seconds: number): number => START_MS + seconds * 1000;

const host = (bootId: string, contact = 'read'): Host =>
  ({
    id: 'prod',
    name: 'prod',
    address: '',
    clockOffsetMs: 0,
    contact,
    machine: { ...unreadMachine(''), bootId },
  }) as Host;
const web = (startedMs: number, finishedMs = 0, status = 'running'): Container =>
  ({ id: 'prod/1', name: 'web', host: 'prod', status, restarts: 0, startedMs, finishedMs }) as Container;

/** The states are ten seconds apart. */
function readOf<T>(read: (folder: string) => T, states: (readonly [Host, Container])[]): T {
  const folder = mkdtempSync(join(tmpdir(), 'netreel-'));
  try {
    const writer = new SegmentWriter(folder);
    for (const [place, [one, container]] of states.entries())
      writer.write(at(10 * place), merged([{ hosts: [one], containers: [container] }]));
    return read(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const changesOf = (...states: (readonly [Host, Container])[]) =>
  readOf(readPresence, states).changes.filter(({ atMs }) => atMs >= START_MS);

it("dates a container's stop and start by its engine", () => {
  const changes = changesOf([host('a'), web(1)], [host('a'), web(1, at(9), 'exited')], [host('a'), web(at(18), at(9))]);
  expect(changes).toMatchObject([
    { atMs: at(9), instance: { host: 'prod', container: 'web' }, isUp: false },
    { atMs: at(18), instance: { host: 'prod', container: 'web' }, isUp: true },
  ]);
});

it('has a host down until shortly before its first container starts', () => {
  const changes = changesOf([host('a'), web(1)], [host('a', 'lost'), web(1)], [host('b'), web(at(18), at(17))]);
  expect(changes.filter(({ instance }) => instance === undefined)).toEqual([
    { atMs: at(10), host: 'prod', isUp: false },
    { atMs: at(17.5), host: 'prod', isUp: true },
  ]);
});

it('has no change for a host that only the recorder has lost', () => {
  expect(changesOf([host('a'), web(1)], [host('a', 'lost'), web(1)], [host('a'), web(1)])).toEqual([]);
});

describe('as a history', () => {
  const historyOf = (...containers: Container[]) =>
    readOf(
      recordingHistory,
      containers.map((each) => [host('a'), each]),
    );

  it('a recording of states has downtimes alone, and says so', () => {
    const { downtimes, paths, notes } = historyOf(web(1), web(1, at(9), 'exited'), web(at(18), at(9)));
    expect(downtimes).toEqual([{ host: 'prod', container: 'web', state: 'stopped', fromNs: 9e9, untilNs: 18e9 }]);
    expect([paths, notes[0]]).toEqual([[], expect.stringContaining('downtimes alone')]);
  });

  it('a container that a deployment has replaced was not down', () => {
    expect(() => historyOf(web(1), { ...web(at(8)), id: 'prod/2' })).toThrow('nothing went down');
  });

  it("a host's downtime stands for those of its containers", () => {
    const states = [
      [host('a'), web(1)],
      [host('a', 'lost'), web(1)],
      [host('b'), web(at(18), at(17))],
    ] as const;
    expect(readOf(recordingHistory, [...states]).downtimes).toMatchObject([{ host: 'prod', container: '' }]);
  });
});
