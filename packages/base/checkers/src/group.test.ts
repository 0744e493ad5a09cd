import { groupRecordOf } from './group.js';
import type { ClientOperation } from './history.js';

/** The values 1 to 3 are acknowledged, and 4 is not. A text is the reason of a failed read. */
function recordOf(copies: Record<string, number[] | string>) {
  const members = Object.keys(copies);
  const adds = [1, 2, 3, 4].map((value) => ({
    type: 'add',
    target: 'a',
    value,
    end: value,
    outcome: value < 4 ? 'ok' : 'unknown',
  }));
  const reads = Object.entries(copies).map(([target, copy]) => ({
    type: 'read',
    phase: 'final',
    target,
    ...(typeof copy === 'string' ? { outcome: 'unknown', reason: copy } : { outcome: 'ok', result: copy }),
  }));
  return groupRecordOf({
    data: 'set',
    name: 'w',
    keys: ['1'],
    roundNs: 1,
    timeoutNs: 1,
    operations: [...adds, ...reads] as unknown as ClientOperation[],
    group: { name: 'db', members, targets: members, leaders: [] },
  })!;
}

function outcomeOf(copies: Record<string, number[] | string>) {
  const record = recordOf(copies);
  return [
    record.writes.flatMap(({ isLost, end }) => (isLost ? [end] : [])),
    record.copies.map(({ missing }) => missing),
  ];
}

it.each([
  ['a member that lags loses nothing', { a: [1, 2, 3], b: [1] }, [], [0, 2]],
  ['a write that only an old leader has is lost', { a: [1, 2], b: [1, 3] }, [2], [1, 0]],
  ['a silent member may have what the others lack', { a: 'late', b: [1] }, [], [3, 2]],
  ['a silent member does not save what the group went on without', { a: 'late', b: [1, 3] }, [2], [2, 0]],
  ['empty members have lost all', { a: [], b: [] }, [1, 2, 3], [0, 0]],
  ['another shard has no copy', { a: [1, 2, 3], b: 'declined' }, [], [0]],
])('%s', (_, copies, lost, missing) => expect(outcomeOf(copies)).toEqual([lost, missing]));

it('the odd one of the whole copies differs from the others', () => {
  const { copies } = recordOf({ a: [1, 2, 3, 4], b: [1, 2, 3], c: [3, 2, 1], d: [1] });
  expect(copies.map(({ difference }) => difference)).toEqual([
    { from: 'b', values: 1 },
    undefined,
    undefined,
    undefined,
  ]);
});
