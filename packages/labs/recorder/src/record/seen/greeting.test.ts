import { greetingOf } from './greeting.js';
import { UrlTrack } from './url-track.js';

const PORT = { name: 'tcp://a:1', scheme: 'tcp', host: 'a', port: 1 } as const;

/** A server closes after a greeting that ends with `!`. Each comes five times. */
function stored(texts: string[]) {
  const track = new UrlTrack({ address: PORT }, {}, () => undefined);
  for (const [atMs, text] of texts.flatMap((each) => Array<string>(5).fill(each)).entries())
    track.begin(atMs)({ atMs, kind: 'accepted', greeting: greetingOf(Buffer.from(text), text.endsWith('!')) });
  return track.take(true)!;
}

it.each([
  [['220 mail 10:00', '220 mail 10:01'], 'ready'],
  [['220 mail', 'too busy', '220 mail'], 'ready unusual ready'],
  [['220 mail', '', '220 mail'], 'ready silent ready'],
  [['INFO {"id":1}', 'INFO {"id":2}', 'BUSY now', 'INFO {"id":3}'], 'unmarked unusual unmarked'],
  [['', 'too busy!', ''], 'none unusual none'],
  [['too busy!', 'hello', 'too busy!'], 'parting unmarked unusual'],
  [['\x01\x02', 'ab\x80\x03'], 'unmarked'],
])('judges the greetings %j as %s', (texts, expected) => {
  expect(
    stored(texts)
      .outcomes.map(({ isUp, kind, greeting }) => (isUp ? greeting : kind))
      .join(' '),
  ).toBe(expected);
});

it('stores no word of a greeting', () => {
  expect(JSON.stringify(stored(['hunter pass', 'swordfish pass']))).not.toMatch(/hunter|swordfish|pass/);
});
