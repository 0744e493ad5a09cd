import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Container, type Host, merged, unreadMachine } from '@netreel/clone';
import { readPresenceChanges } from './presence.js';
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
function changesOf(...states: (readonly [Host, Container])[]) {
  const folder = mkdtempSync(join(tmpdir(), 'netreel-'));
  try {
    const writer = new SegmentWriter(folder);
    for (const [place, [one, container]] of states.entries())
      writer.write(at(10 * place), merged([{ hosts: [one], containers: [container] }]));
    return readPresenceChanges(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

it("dates a container's stop and start by its engine", () => {
  const changes = changesOf([host('a'), web(1)], [host('a'), web(1, at(9), 'exited')], [host('a'), web(at(18), at(9))]);
  expect(changes).toEqual([
    { atMs: at(9), host: 'prod', container: 'web', isUp: false },
    { atMs: at(18), host: 'prod', container: 'web', isUp: true },
  ]);
});

it('has a host down until shortly before its first container starts', () => {
  const changes = changesOf([host('a'), web(1)], [host('a', 'lost'), web(1)], [host('b'), web(at(18), at(17))]);
  expect(changes.filter(({ container }) => container === undefined)).toEqual([
    { atMs: at(10), host: 'prod', isUp: false },
    { atMs: at(17.5), host: 'prod', isUp: true },
  ]);
});

it('has no change for a host that only the recorder has lost', () => {
  expect(changesOf([host('a'), web(1)], [host('a', 'lost'), web(1)], [host('a'), web(1)])).toEqual([]);
});
