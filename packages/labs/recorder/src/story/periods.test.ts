import { periodsOf } from './periods.js';
import type { Track } from './tracks.js';

const STATES = { o: 'open', b: 'broken', u: 'unknown', i: 'idle', r: 'broken', s: 'unknown', d: 'unknown' } as const;

/**
 * A letter is a state of ten seconds. `r` is broken by a recorded fact, `s` is unknown while the server runs, and `d`
 * is unknown with the cause of `b`.
 */
function told(letters: string, exposure?: string): string[] {
  const samples = [...letters].map((letter, place) => ({
    state: STATES[letter as keyof typeof STATES],
    isRecorded: letter === 'r',
    isOnPath: letter === 'b',
    isServed: letter === 's',
    cause: letter === 'd' ? 'b' : letter,
    place,
    atMs: 10_000 * place,
    ends: [],
  }));
  const periods = periodsOf({ watched: { label: 'a → b', exposure }, samples } as unknown as Track);
  return periods.map(
    ({ kind, start, end }) => `${kind} ${start.place ?? `${start.atMs / 10_000} unblamed`} to ${end?.place}`,
  );
}

it.each([
  ['obubo', ['broken 1 to 4']],
  ['obuo', ['broken 1 to 3']],
  ['obuuuo', ['broken 1 to 5', 'unknown 2 to 5']],
  ['oubo', ['broken 2 unblamed to 3', 'unknown 1 to 2']],
  ['ouro', ['broken 2 to 3', 'unknown 1 to 2']],
  ['orso', ['broken 1 to 2', 'unknown 2 to 3']],
  ['obibo', ['broken 1 to 4']],
  ['obi', ['broken 1 to 2']],
  ['odbo', ['broken 1 to 3']],
  ['bbo', []],
])('tells the verdicts %s as %j', (letters, expected) => expect(told(letters)).toEqual(expected));

it('ends an opening when its port is taken back', () => expect(told('boi', 'b 80/tcp')).toEqual(['exposed 1 to 2']));
