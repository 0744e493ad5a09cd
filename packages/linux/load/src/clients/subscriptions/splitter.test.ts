import { MESSAGE_TOO_LONG } from '../../stream/plan.js';
import { itemsOf } from './messages.js';
import { MessageSplitter } from './splitter.js';

/** About 3 MB, with JSON's own signs inside the strings. */
const EVENTS = Array.from({ length: 40 }, (_, id) => ({ id, tags: [1, 2], padding: '"],\\{'.repeat(10_000) }));

function split(text: string, path?: string[], pieceLength = 50_000) {
  const format = { events: path && { path }, expired: [], ignore: [] };
  const found = { ids: [] as number[], endings: [] as string[] };
  const splitter = new MessageSplitter(format, {
    take: (message) =>
      found.ids.push(...itemsOf(message, undefined, format).map((item) => (item as { id: number }).id)),
    awaitRest: () => undefined,
    hangUp: (reason) => found.endings.push(reason),
  });
  for (let at = 0; at < text.length && found.endings.length === 0; at += pieceLength)
    splitter.push(text.slice(at, at + pieceLength));
  return found;
}

it.each([
  ['a list', EVENTS, undefined],
  ['a list inside an object', { result: { members: [1, 2], events: EVENTS, more: false } }, ['result', 'events', '[]']],
])('reads each event once from %s of any length', (_, message, path) => {
  for (const indent of [0, 2]) {
    const text = JSON.stringify(message, null, indent);
    // etcd's gateway sends the end of the line in a chunk of its own.
    for (const pieceLength of [50_000, text.length])
      expect(split(`${text}\r\n`, path, pieceLength)).toEqual({ ids: EVENTS.map(({ id }) => id), endings: [] });
  }
});

it.each([
  ['one event', { id: 1, parts: EVENTS }, undefined],
  ['another list than that of the events', { events: [{ id: 1 }], others: EVENTS }, ['events']],
])('hangs up if %s is too long', (_, message, path) => {
  expect(split(`${JSON.stringify(message)}\n`, path)).toEqual({ ids: [], endings: [MESSAGE_TOO_LONG] });
});
