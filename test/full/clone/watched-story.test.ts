// The story of a made-up recording with a watched URL and the errors of logs.

import { join } from 'node:path';
import { pathsOf } from '@netreel/lab';
import { replayRecording } from '@netreel/recorder';
import type { Story } from '@netreel/sim';
import { ROOT, temporaryFolder } from '../../support/command.js';
import { BEGAN_MS, writeRecording } from '../../support/recorded-states.cjs';

const home = temporaryFolder();
const at = (second: number): number => BEGAN_MS + 1000 * second;
const SITE = { name: 'http://shop.test:8080/', scheme: 'http', host: 'shop.test', port: 8080 };
const STATUSES = {
  0: 200,
  20: 500,
  40: 200,
  60: 403,
  70: 200,
  72: 403,
  80: 200,
  100: 500,
  150: 200,
  200: 404,
  230: 200,
  300: 502,
  330: 200,
  500: 500,
  530: 200,
  600: 500,
  630: 200,
};
const outcomes = Object.entries(STATUSES).map(([second, status]) => ({
  atMs: at(Number(second)),
  kind: 'answered',
  status,
  isUp: status === 200,
  address: '192.168.65.11',
}));
const error = { host: 'db', port: 81, failure: 'refused' };
const logged = (seconds: number[], own: object) => seconds.map((second) => ({ atMs: at(second), error: own }));
const timeOuts = logged([500, 510, 520, 529], { host: 'db', port: 80, failure: 'timed-out' });
const frame = {
  watched: [{ ...SITE, outcomes }],
  logged: { 'host1/web-6': [...logged([300, 305, 310, 315, 320, 325, 329], error), ...timeOuts] },
  unreadLogs: [],
};

const NOTHING = { settings: [], checks: [], needs: [], routes: [] };
const route = { kind: 'traefik', key: 'rule', port: 80, serves: [SITE.host] };
const ROUTED = { ...NOTHING, settings: [{ key: 'UPSTREAM', host: 'db', port: 80 }], routes: [route] };
const PROXY = { declared: { ...NOTHING, proxy: { kind: 'traefik', ignored: [] } } };
const server = ({ web = {}, facts = {}, db = {}, wiki = {}, ...more }: Record<string, object> = {}) => ({
  containers: [
    { name: 'edge', network: 1, number: 2, port: 8080, facts: PROXY },
    { name: 'db', network: 1, number: 9, ...db },
    { name: 'web', network: 1, number: 4, needs: 'db', ...web, facts: { declared: ROUTED, ...facts } },
    { name: 'wiki', network: 2, number: 2, port: 8081, ...wiki },
  ],
  ...more,
});
const wiki = { startedS: 62 };
const edited = { image: 'acme/app:2', edits: [{ flag: 'env', key: 'UPSTREAM', atMs: at(102) }] };
const mended = { wiki, web: { number: 6, startedS: 150 } };
const run = (startedS: number, restarts: number, status: string, finishedS: number, db = {}) =>
  server({
    ...mended,
    db,
    wiki: { startedS, finishedS, isStopped: status !== 'running', facts: { restarts, status } },
  });

const UNKNOWN_RULE = { inside: { firewall: { iptables: '*filter\n-A NOWHERE -j DROP\nCOMMIT' } } };

let story: Story;
beforeAll(async () => {
  const folder = join(home, 'recording');
  writeRecording(folder, [
    [0, server({ frame })],
    [20, server({ db: { listeners: [] } })],
    [40, server()],
    [59, server({ wiki: { isStopped: true, finishedS: 59 } })],
    [62, server({ wiki })],
    [100, server({ wiki, web: { isStopped: true, finishedS: 100 } })],
    [102, server({ wiki, web: { number: 5, startedS: 102 }, facts: edited })],
    [150, server(mended)],
    [198, server({ ...mended, facts: { declared: NOTHING, options: [] } })],
    [229, server(mended)],
    [400, run(62, 1, 'restarting', 400)],
    [402, run(402, 1, 'running', 400)],
    [405, run(402, 2, 'restarting', 405)],
    [420, run(420, 2, 'running', 405)],
    [450, run(420, 2, 'running', 405)],
    [500, run(420, 2, 'running', 405, UNKNOWN_RULE)],
    [530, run(420, 2, 'running', 405)],
    [560, run(420, 2, 'running', 405)],
    [600, run(420, 2, 'running', 405, UNKNOWN_RULE)],
    [630, run(420, 2, 'running', 405)],
    [660, run(420, 2, 'running', 405)],
  ]);
  const context = { paths: pathsOf(ROOT, { NETREEL_HOME: home }), notice: () => undefined };
  story = (await replayRecording(context, { folder, fromMs: 0, toMs: Infinity })).report.story!;
}, 120_000);

const entryAt = (second: number) =>
  story.entries.find(({ atMs, effects }) => atMs === at(second) && effects.length > 0);

const TOLD = [
  [20, /^db stopped listening/, 20, 40, 'success', /^it answers 500; web → db:80 fails: nothing in db listens/],
  [59, /^wiki stopped$/, 59, 62, 'cause-gone', /^wiki is not running$/],
  [60, /^no change was seen$/, 60, 80, 'success', /^it answers 403, and nothing recorded shows why$/],
  [100, /^web stopped; 2 s later, .* to acme\/app:2, .* variable UPSTREAM$/, 100, 150, 'success', /nothing recorded/],
  [198, /^web lost the variable/, 200, 230, 'success', /^it answers 404; the route for shop.test is gone/],
  [300, /^no change was seen$/, 300, 330, 'success', /^it answers 502; web → db:81 fails: .*80/],
  [400, /^wiki exited/, 400, 420, 'cause-gone', /^wiki keeps restarting$/],
  [
    500,
    /^no change is known to be the cause.* in db: a firewall rule/,
    500,
    530,
    'success',
    /^it answers 500; web → db:80 fails: web logs that it gets no answer$/,
  ],
  [600, /^no change (is known|was seen)/, 600, 630, 'success', /^it answers 500, and nothing recorded shows why$/],
] as const;

it.each(TOLD)('tells at %d s: %s', (second, change, from, until, ending, cause) => {
  expect(entryAt(second)).toMatchObject({
    change: expect.stringMatching(change),
    effects: [{ kind: 'broken', fromMs: at(from), untilMs: at(until), ending, cause: expect.stringMatching(cause) }],
  });
});

it.each([500, 600])('tells the rule that the clone does not know at %d s as a gap', (second) => {
  expect(entryAt(second)!.effects[0]!.gap).toMatch(/NOWHERE/);
});

it('tells nothing else, and says what it has watched', () => {
  const told = story.entries.filter(({ effects }) => effects.length > 0);
  expect(told.map(({ atMs }) => atMs)).toEqual(TOLD.map(([second]) => at(second)));
  expect(story.watched).toEqual(expect.arrayContaining([SITE.name, 'the errors in logs']));
  expect(story.unwatched).toContain('what programs answer at other URLs');
});
