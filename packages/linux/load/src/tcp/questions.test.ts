import { SERVER, WebLab, answer } from '../testing.js';
import { unescapedBytes } from './plan.js';

const TARGET = `tcp://${SERVER}:80`;
const get = (path: string) => ['send', String.raw`GET ${path} HTTP/1.1\r\nHost: a\r\n\r\n`];
const newLab = () => new WebLab(({ target }) => answer(200, `é${target}`));
const failureOf = (...words: string[]) => newLab().lab.run('a', ['load', '--once', TARGET, ...words]).stderr;
const running = (run: string) => ['--ask', JSON.stringify({ run, localPort: 81 })];

it('reads escapes as bytes, and other text as UTF-8', () => {
  expect([...unescapedBytes(String.raw`\xff\01\\né`)]).toEqual([255, 0, 49, 92, 110, 195, 169]);
});

it.each([
  [[...get('/a'), 'expect', String.raw`200.*\xc3\xa9/a`, ...get('/b'), 'expect', '/b'], undefined],
  [[...get('/a'), 'expect', '200', ...get('/b'), 'expect', '/a'], 'Unexpected answer: HTTP/1.1'],
  [[...get('/a'), 'expect', String.raw`(.+)+\1[!?]`], 'too many steps'],
  [['expect', '.'], 'No answer in time'],
  [running('wget -qO- http://localhost:81/'), undefined],
  [running('wget -qO- http://localhost:81/ | grep other'), 'exit 1'],
  [running('nc -z localhost 81'), 'without an answer from the server'],
])('judges %j', (words, failure) => {
  expect(failureOf(...words)).toMatch(failure ?? /^$/);
});

it.each([
  [['send', 'a'], 'needs expect'],
  [['expect', 'a*'], 'matches silence'],
  [['expect', '('], 'Invalid regular expression'],
  [['send', String.raw`\x1`, 'expect', 'a'], 'has the escapes'],
  [['expect'], 'is wanted after the address'],
])('refuses %j', (words, cause) => {
  expect(newLab().lab.run('a', ['load', TARGET, ...words]).stderr).toContain(cause);
});
