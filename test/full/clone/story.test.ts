// The stories of a made-up recording with an incident of each kind, and of a real one.

import { join } from 'node:path';
import { pathsOf } from '@netreel/lab';
import { replayRecording } from '@netreel/recorder';
import { rulesetText } from '../../../packages/labs/clone/src/host/read-firewall.js';
import { Adjustments } from '../../../packages/labs/clone/src/plan/adjustments.js';
import { planReplay } from '../../../packages/labs/recorder/src/record/replay-plan.js';
import { readStretch } from '../../../packages/labs/recorder/src/record/stretch.js';
import { differencesOf } from '../../../packages/labs/recorder/src/story/differences.js';
import { ROOT, temporaryFolder } from '../../support/command.js';
import { itInRelease } from '../../support/extent.js';
import { inventedWords } from '../../support/invented-words.js';
import { BEGAN_MS, link, route, writeRecording } from '../../support/recorded-states.cjs';

const home = temporaryFolder();
const [DB, WEB] = [
  { name: 'db', network: 1, number: 9 },
  { name: 'web', network: 1, number: 4, needs: 'db', port: 8080 },
];
const OUTSIDE = { peers: ['10.7.0.70:5432'], callers: ['10.7.0.20:80'] };
const server = (more = {}, db = {}, web = {}) => ({
  containers: [
    { ...DB, ...db },
    { ...WEB, facts: OUTSIDE, ...web },
  ],
  ...more,
});
const NEW_DB = { number: 2, startedS: 700, port: 6379 };
const later = (more: object, both: object) => server(more, { ...NEW_DB, ...both }, both);

const chain = {
  family: 'inet',
  table: 'own',
  name: 'guard',
  type: 'filter',
  hook: 'forward',
  prio: 0,
  policy: 'accept',
};
const match = { op: '==', left: { payload: { protocol: 'tcp', field: 'dport' } }, right: 5432 };
const rule = { family: 'inet', table: 'own', chain: 'guard', expr: [{ match }, { drop: null }] };
const NFT = rulesetText([{ table: { family: 'inet', name: 'own' } }, { chain }, { rule }]);
const withOffice = (state: ReturnType<typeof server>) => ({
  ...state,
  containers: [...state.containers, { name: 'tool', network: 7, number: 2, startedS: 110, listeners: [] }],
});
const silence = {
  peer: '10.7.0.70:5432',
  address: '10.7.0.70',
  firstMs: BEGAN_MS + 160_000,
  lastMs: BEGAN_MS + 169_000,
  answeredMs: BEGAN_MS + 170_000,
};

const STATES = [
  [0, server()],
  [50, server({ rules: ['-A INPUT -s 45.1.2.3/32 -j DROP'] })],
  [60, server()],
  [100, server({ rules: ['-A DOCKER-USER -s 10.1.0.0/24 -d 10.1.0.0/24 -j DROP'] })],
  [102, server()],
  [110, withOffice(server())],
  [125, server()],
  [130, server({ nft: NFT })],
  [135, server()],
  [190, server({}, {}, { facts: { ...OUTSIDE, silences: [silence] } })],
  [200, server({ links: [link('tun0', 'tun', '10.8.0.2/32')], routes: [route('10.1.0.0/25', 'tun0')] })],
  [225, server()],
  [300, server({}, { listeners: [] })],
  [310, server()],
  [350, server({ listeners: [] })],
  [355, server()],
  [400, server({}, { inside: { firewall: { iptables: '*filter\n-A NOWHERE -j DROP\nCOMMIT' } } })],
  [410, server()],
  [450, server({ host: { blindness: 'the host did not answer' } })],
  [460, server()],
  [600, server({}, {}, { failing: { attempts: 9, failures: 9 } })],
  [620, server()],
  [700, server({}, NEW_DB)],
  [800, later({ host: { contact: 'lost', isEngineDown: true } }, { isStopped: true, finishedS: 800 })],
  [820, later({}, { startedS: 820 })],
  [900, later({ host: { contact: 'lost', blindness: 'the host did not answer' } }, { startedS: 820 })],
  [960, later({ bootId: 'second' }, { startedS: 960 })],
  [990, later({ bootId: 'second' }, { startedS: 960 })],
] as const;

const context = { paths: pathsOf(ROOT, { NETREEL_HOME: home }), notice: () => undefined };
const replay = (folder: string) => replayRecording(context, { folder, fromMs: 0, toMs: Infinity });

let report: Awaited<ReturnType<typeof replay>>['report'];
beforeAll(async () => {
  const folder = join(home, 'recording');
  writeRecording(folder, STATES);
  ({ report } = await replay(folder));
}, 120_000);

const TOLD = [
  [100, /^host1: a firewall rule was added: -A DOCKER-USER/, 'broken', 'web → db:80', 2, /firewall of host1/],
  [110, /the network net7 was created/, 'broken', 'web → 10.7.0.70:5432', 15, /includes 10.7.0.70, so the packets/],
  [110, /the network net7 was created/, 'broken', '10.7.0.20 → web:8080', 15, /includes 10.7.0.20, so the answers/],
  [130, /added: nft inet own guard tcp dport 5432 drop$/, 'broken', 'web → 10.7.0.70:5432', 5, /firewall of host1/],
  [160, /^no change was seen$/, 'broken', 'web → 10.7.0.70:5432', 10, /not answer, and the clone shows no cause/],
  [200, /^host1: tun0 appeared, with a route to 10.1.0.0\/25$/, 'broken', 'outside → web:8080', 25, /tun0/],
  [300, /^db stopped listening on 80\/tcp$/, 'broken', 'web → db:80', 10, /nothing in db listens/],
  [350, /^host1: a program stopped listening on 22/, 'broken', 'outside → host1:22', 5, /nothing in host1 listens/],
  [400, /^in db: a firewall rule was added/, 'unknown', 'web → db:80', 10, /chain NOWHERE/],
  [450, /^host1: the host did not answer$/, 'unknown', 'web → db:80', 10, /has not seen that time/],
  [600, /^no change was seen$/, 'unknown', undefined, 20, /kernel counts failed connections of web/],
  [700, /^db got the option --publish; db was recreated$/, 'exposed', 'db 6379/tcp', null, /^$/],
  [800, /^host1: the engine stopped/, 'broken', 'outside → web:8080', 20, /web is not running/],
  [900, /^host1: the host did not answer$/, 'broken', 'outside → host1:22', 60, /host1 is down/],
] as const;

it.each(TOLD)('tells at %d s: %s', (second, change, kind, connection, seconds, cause) => {
  const atMs = BEGAN_MS + 1000 * second;
  const isGap = kind === 'unknown' && connection !== undefined;
  expect(report.story!.entries.find((entry) => entry.atMs === atMs)).toMatchObject({
    change: expect.stringMatching(change),
    effects: expect.arrayContaining([
      expect.objectContaining({
        kind,
        connections: connection ? expect.arrayContaining([connection]) : [],
        untilMs: seconds && atMs + 1000 * seconds,
        cause: isGap ? 'nothing shows whether it works' : expect.stringMatching(cause),
        ...(isGap && { gap: expect.stringMatching(cause) }),
      }),
    ]),
  });
});

it('invents no outage', () => {
  const harmful = report.story!.entries.filter(({ effects }) => effects.length > 0);
  expect(harmful.map(({ atMs }) => (atMs - BEGAN_MS) / 1000)).toEqual([...new Set(TOLD.map(([second]) => second))]);
  expect(inventedWords(report.story!, join(home, 'recording'))).toEqual([]);
  expect([...report.failures, ...report.differences]).toEqual([]);
});

it('tells a restart of the engine from a reboot, and names the time at which it differs', () => {
  expect(report.gaps).toEqual(
    [/a restart of the engine$/, /a reboot$/, /14:06:40Z to .*14:06:50Z .* NOWHERE .* in db$/].map((each) =>
      expect.stringMatching(each),
    ),
  );
});

it('keeps the outages of recorders that read less, and opens no port when one reads more', async () => {
  const folder = join(home, 'upgraded');
  const drop = { rules: ['-A DOCKER-USER -j DROP'] };
  const on = (reads?: string, more = {}, db = {}) => server({ reads, ...more }, { port: 5432, ...db });
  writeRecording(folder, [
    [0, on('engine')],
    [10, on('engine', {}, { isStopped: true, finishedS: 10 })],
    [20, on('engine', {}, { startedS: 20 })],
  ]);
  const since = (reads?: string, more = {}, db = {}) => on(reads, more, { startedS: 20, ...db });
  writeRecording(folder, [
    [100, since('host')],
    [110, since('host', drop)],
    [120, since('host')],
  ]);
  writeRecording(folder, [
    [200, since(undefined, {}, { listeners: [] })],
    [210, since()],
    [220, since(undefined, { listeners: ['*:22/tcp', '*:25/tcp'] })],
  ]);
  writeRecording(folder, [[300, since('engine')]]);
  const { story, failures, differences } = (await replay(folder)).report;
  const told = story!.entries.flatMap(({ atMs, effects }) =>
    effects.map(({ kind }) => `${Math.floor((atMs - BEGAN_MS) / 1000)} ${kind}`),
  );
  expect([...new Set(told)]).toEqual([
    '10 broken',
    '20 unknown',
    '110 broken',
    '120 unknown',
    '200 broken',
    '220 exposed',
    '220 unknown',
  ]);
  expect(story!.entries.at(-1)!.change).toMatch(/^host1: only its engine was recorded/);
  expect([...failures, ...differences]).toEqual([]);
}, 120_000);

it('names the last cause of an outage that goes on, after a real container came back without its alias', async () => {
  const folder = join(ROOT, 'test/recordings/recorder-lost-alias');
  const { story } = (await replay(folder)).report;
  expect(inventedWords(story!, folder)).toEqual([]);
  const { change, effects } = story!.entries.at(-2)!;
  expect(change).toBe('wiki-cache-1 left the network wiki_back');
  const lastCause = { atMs: story!.entries.at(-1)!.atMs, text: expect.stringMatching(/and not cache$/) };
  expect(effects).toMatchObject([
    { connections: ['wiki-app-1 → cache:6379'], cause: lastCause.text, untilMs: null, lastCause },
    { connections: ['wiki-app-1 → wiki-cache-1:6379'], untilMs: lastCause.atMs },
    { connections: ['outside → wiki-cache-1:6379'], cause: expect.stringMatching(/does not publish/) },
  ]);
}, 120_000);

it('follows a container back into its network, whose link the kernel showed first', async () => {
  const { story, gaps } = (await replay(join(ROOT, 'test/recordings/recorder-early-link'))).report;
  expect(gaps).toEqual([]);
  expect(story!.entries.flatMap(({ effects }) => effects).filter(({ untilMs }) => untilMs === null)).toEqual([]);
}, 120_000);

describe('a real server that switches to nftables and back', () => {
  const folder = join(ROOT, 'test/recordings/recorder-nftables');
  const stretch = readStretch(folder, 0, Infinity);
  const differences = differencesOf(stretch.states);

  it("tells Docker's own changes apart from the loss of its table", () => {
    expect(differences.map(({ text }) => text)).toEqual(
      expect.arrayContaining([
        expect.stringMatching(/^host1: Docker's firewall backend became nftables/),
        'job was created and started',
        'job was removed',
        'the network extra was created',
        'the network extra was removed',
        "host1: 22 firewall rules were removed, all of Docker's among them",
      ]),
    );
    expect(differences.find(({ text }) => text === 'job was removed')!.ends).toContain('172.18.0.4');
  });

  it.each([
    ['with', stretch.states, 'sync'],
    [
      'without',
      stretch.states.filter(({ cluster }) => cluster.hosts[0]!.contact === 'read'),
      'systemctl restart docker',
    ],
  ])('plans each switch, %s a recorded outage', (_, states, last) => {
    const adjustments = new Adjustments(states.map(({ cluster }) => cluster));
    const parts = { differences: [], adjustments, subnets: [], beganMs: 0 };
    const { scenario, timeline } = planReplay({ ...parts, stretch: { ...stretch, states } });
    const switches = timeline.flatMap(
      ({ step }) => /backend":"(\w+).*\n(.*)/.exec(String(step['host1']))?.slice(1).join() ?? [],
    );
    expect([...new Set(switches)]).toEqual([`nftables,${last}`, `iptables,${last}`]);
    expect(scenario).not.toContain('firewall-backend: nftables');
  });

  itInRelease(
    'is replayed without a difference',
    async () => {
      const { failures, differences: unequal, gaps, story } = (await replay(folder)).report;
      expect([...failures, ...unequal, ...gaps.filter((gap) => !gap.endsWith('a restart of the engine'))]).toEqual([]);
      expect(JSON.stringify(story)).toMatch(/FORWARD DROP.*docker-bridges are missing/);
    },
    120_000,
  );
});
