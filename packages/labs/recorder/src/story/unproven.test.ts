import type { WatchedUrl } from '../record/seen/seen.js';
import type { Stretch } from '../record/stretch.js';
import { coverageOf } from './coverage.js';

const MINUTE_MS = 60_000;
const END_MS = 10 * MINUTE_MS;
const CLUSTER = { hosts: [], containers: [], services: [], nodes: [] };
const STRETCH = { states: [{ atMs: 0, cluster: CLUSTER }], endMs: END_MS } as unknown as Stretch;

/** Each answer begins a minute after the one before. */
function watched(name: string, ...answers: object[]): WatchedUrl {
  const { protocol, hostname: host, port } = new URL(name.split(' ')[0]!);
  const outcomes = answers.map((each, place) => ({ atMs: place * MINUTE_MS, isUp: true, kind: 'answered', ...each }));
  const spans = answers.length === 0 ? [] : [{ fromMs: 0, toMs: END_MS, outcomes }];
  const scheme = protocol.slice(0, -1);
  return { name, scheme, host, port: Number(port) || (scheme === 'http' ? 80 : 443), spans } as WatchedUrl;
}

const coverage = (urls: WatchedUrl[]) => coverageOf(STRETCH, [], { urls, logs: new Map(), logSpans: [] }, false);
const OK = { status: 200 };
const port = (greeting?: string) => watched('tcp://a:25', { kind: 'accepted', greeting });

it.each<[string, WatchedUrl[]]>([
  ['a 2xx', [watched('http://a', OK)]],
  ['a greeting', [port('ready')]],
  ['a handshake', [port('none')]],
  ['a page at a port that redirects', [watched('http://a', { status: 302 }), watched('http://a/health', OK)]],
  ['a port that turned out to speak HTTP', [watched('tcp://a:3000'), watched('http://a:3000', OK)]],
  [
    "a site behind a proxy's own 404 and its redirect to HTTPS",
    [
      watched('http://a', { status: 404 }),
      watched('http://shop (a)', { status: 301, location: 'https://shop' }),
      watched('https://shop (a)', OK),
    ],
  ],
])('takes %s for evidence', (_, urls) => {
  expect([coverage(urls).isPartial, coverage(urls).unproven]).toEqual([false, undefined]);
});

it.each<[RegExp, WatchedUrl]>([
  [
    /it only answers 302, a redirect to http:..a.login\. Watch a page/,
    watched('http://a', { status: 302, location: 'http://a/login' }),
  ],
  [/it only answers 401\./, watched('http://a', { status: 401 })],
  [/it at times answers 404\./, watched('http://a', { status: 404 }, OK)],
  [/it greets with an error \(421\)\./, { ...watched('tcp://a:25'), unjudged: 'greets with an error (421)' }],
  [/it greets and closes at once/, port('parting')],
  [/older recording has no greetings/, port()],
])('says %s, although another site works', (text, url) => {
  expect(coverage([url, watched('http://b', OK)])).toMatchObject({
    isPartial: true,
    unproven: [expect.stringMatching(text)],
  });
});
