import { engineEvents } from '@netreel/engine/events';
import { type Commit, recordOf } from '@netreel/sim';
import { ProgramComparison, describeProgram, differingProgram } from './differing-program.js';

const SECOND = 1e9;

/** A program's marks, one a second: each digit is a digest. */
function commitOf(digests: string, more: Readonly<Record<string, unknown>> = {}, container = 'web'): Commit {
  return {
    node: 'host1',
    number: 1,
    from: 0,
    until: 9 * SECOND,
    records: [...digests].map((digest, place) => ({
      kind: 'event',
      sequence: place + 1,
      at: (place + 1) * SECOND,
      causeNode: 0,
      causeSequence: 0,
      body: recordOf(engineEvents, {
        type: 'ProgramMarked',
        container,
        pid: 1,
        program: '/app/server.js',
        since: place * SECOND,
        calls: 25 * (place + 1),
        digest: Number(digest),
        ended: false,
        limit: '',
        place: '',
        callNames: '',
        callChecks: new Uint8Array(),
        ...more,
      }),
    })),
  };
}

it('names the first moments between which a program differs', () => {
  expect(differingProgram(0, commitOf('1234'), commitOf('1256'))).toBe(
    "web's program /app/server.js did not do the same between 2.000000s and 3.000000s",
  );
  expect(differingProgram(0, commitOf('1234'), commitOf('1234'))).toBeUndefined();
});

it('waits for a program that one execution has not told of yet', () => {
  const comparison = new ProgramComparison();
  comparison.add('recorded', 0, commitOf('12'));
  comparison.add('again', 0, commitOf('1'));
  comparison.add('again', 0, commitOf('1', {}, 'other'));
  comparison.add('again', 1, commitOf('9'));
  expect(comparison.result()).toBeUndefined();
  comparison.add('again', 0, commitOf('3'));
  expect(comparison.result()).toMatchObject({ container: 'web', since: 0 });
});

it.each([
  ['time', 'it computed for longer than the machine lets it'],
  ['memory', 'it filled the heap'],
])('says that the machine had no more %s, though the other execution went on', (limit, cause) => {
  const comparison = new ProgramComparison();
  comparison.add('recorded', 0, commitOf('1', { limit }));
  expect(describeProgram(comparison.result()!)).toContain(`1.000000s: in one execution ${cause}`);
  expect(differingProgram(0, commitOf('1', { limit }), commitOf('1', { limit }))).toBeUndefined();
});

it.each([
  [[0, 7, 1, 8, 0, 5], 'its system call 25, read, had another time, content or result'],
  [[0, 7, 0, 8, 0, 9], 'its system call 24 was write in the stored run and is read now'],
  [[0, 7], 'its system call 24 was write in the stored run and is not made now'],
])('names the first call that differs in a real program: %j', (checks, clause) => {
  const trail = (bytes: number[]) => ({ callNames: 'read,write', callChecks: Uint8Array.from(bytes) });
  expect(differingProgram(0, commitOf('1', trail([0, 7, 1, 8, 0, 9])), commitOf('2', trail(checks)))).toBe(
    `web's program /app/server.js did not do the same between 0.000000s and 1.000000s: ${clause}`,
  );
});
