import { judgeMoves, judgeRemovedData } from './lost-data.js';
import { container, factsOf, listed, swarm, verdictOf } from './testing.js';

const LOST = { writes: 'failed', failures: ['lost-data'] };

describe('a service that syncs files', () => {
  const volume = (isAnonymous: boolean) => [{ type: 'volume', target: '/data', isAnonymous }];

  it.each([
    ['keeps them in a named volume', 'down-up', '/data', volume(false), {}],
    ['keeps them in an anonymous volume when it is replaced', 'replacement', '/data', volume(true), {}],
    ['loses an anonymous volume by down and up', 'down-up', '/data', volume(true), LOST],
    ['loses them without a volume', 'replacement', '/data', [], LOST],
    ['loses them beside its volume', 'replacement', '/var/lib/db', volume(false), LOST],
    ['keeps them without a volume in a crash', 'crash', '/data', [], {}],
    ['may lose those of a cache', 'replacement', '/var/cache/db', [], {}],
  ] as const)('%s', (...[, effect, folder, mounts, verdict]) => {
    const writes = [{ container: 'db', folder, syncs: 20, lastAt: 0 }];
    const usual = { containers: [container('db', { mounts })], writes };
    expect(verdictOf(judgeRemovedData, { variant: { effect }, usual })).toEqual(verdict);
  });
});

describe('a service that syncs files outside its volumes', () => {
  const extentsOf = (reach: object | undefined, counts: number[]) => {
    const writing = (shown: number[]) => {
      const run = listed(shown);
      const usual = reach && { reached: ['db'], written: ['db'], stored: [], unchecked: [], cost: 1, ...reach };
      return { ...run, workloads: run.workloads!.map((each) => ({ ...each, ...(usual && { reach: usual }) })) };
    };
    const writes = [{ container: 'db', folder: '/var/lib/db', syncs: 20, lastAt: 0 }];
    const usual = { containers: [container('db')], writes, ...writing([1, 1, 1, 1]) };
    const { symptoms } = judgeRemovedData(factsOf({ variant: { effect: 'replacement' }, usual, run: writing(counts) }));
    return symptoms.map(({ extent }) => extent ?? 'lasting');
  };

  it.each([
    ['loses them for good if writes change its files', { stored: ['db'] }, [1, 1, 1, 1], ['lasting']],
    ['loses them for good if a write is missing', {}, [0, 0, 1, 1], ['lasting']],
    ['loses nothing if its writes change no file and are read back', {}, [1, 1, 1, 1], []],
    ['loses files of unknown worth if no write reaches it', undefined, [1, 1, 1, 1], ['limited']],
  ])('%s', (_, reach, counts, extents) => {
    expect(extentsOf(reach, counts)).toEqual(extents);
  });
});

describe('a task with a volume on host1', () => {
  const movingTo = (host: string, isLocal: boolean) => ({
    usual: { swarm: swarm({ storage: [{ type: 'volume', target: '/data', isLocal }] }) },
    run: { containers: [container('db', { host })] },
  });

  it('keeps its data on that node', () => {
    expect(verdictOf(judgeMoves, movingTo('host1', true))).toEqual({});
  });

  it('loses its data on another node', () => {
    expect(verdictOf(judgeMoves, movingTo('host2', true))).toEqual(LOST);
  });

  it('gets no verdict where real nodes may share the volume', () => {
    const { symptoms, reservations } = judgeMoves(factsOf(movingTo('host2', false)));
    expect([symptoms.length, reservations?.length]).toEqual([0, 1]);
  });
});
