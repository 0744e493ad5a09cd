import { type Protocol, Protocols } from './protocols.js';
import { type Container, type Host, type Option, type Service, merged, redact } from '@netreel/clone';
import { PublishedTargets } from './published-targets.js';
import type { Reply } from './request.js';
import { type Server, ServerAddresses } from './server-addresses.js';
import { UrlTrack } from './url-track.js';

const HOUR_MS = 3_600_000;
const ITEM = { host: 'a', options: [], omitted: [] };
const RUNNABLE = { ...ITEM, entrypoint: [], command: [], createdMs: 0, endpoints: [] };
const host = (name: string, contact: Host['contact'] = 'read'): Host => ({
  ...ITEM,
  ...{ id: name, name, contact, seesSwarm: false, address: '', release: '28.5.2', clockOffsetMs: 0, daemon: {} },
});

function container(name: string, ports: string[], options: Option[] = [], image = name): Container {
  const state = { status: 'running', health: '', exitCode: 0, restarts: 0, startedMs: 1, finishedMs: 0 };
  const publish = ports.map((port): Option => ['publish', port]);
  return { ...RUNNABLE, ...state, id: name, name, image, mode: 'bridge', ports, options: [...publish, ...options] };
}
const stopped = (each: Container): Container => ({ ...each, status: 'exited', ports: [] });
const label = (text: string): Option => ['label', `traefik.${text}`];
const WEB = container('web', ['8080:80']);

function watch(server: Partial<Server> = {}, resumed: string[] = [], protocols?: Protocols) {
  const notices: string[] = [];
  const machine = { hostname: 'here', addresses: ['10.9.0.1'] };
  let cluster = merged([]);
  const published = new PublishedTargets(
    {
      addresses: new ServerAddresses(
        (name) => ({ dialled: `${name}.lan`, hostname: name, ...server }),
        () => machine,
      ),
      cluster: () => cluster,
      named: new Set(),
      resumed: new Set(resumed),
      notice: (text) => notices.push(text),
    },
    protocols,
  );
  const names = (hours: number, containers: Container[], more: Parameters<typeof merged>[0][number] = {}): string[] => {
    cluster = redact(merged([{ hosts: [host('a')], containers }, more]));
    return published.current(hours * HOUR_MS).map(({ address }) => address.name);
  };
  return { names, notices, published, machine };
}

it.each<[Partial<Server>, string, string | RegExp]>([
  [{}, '', 'http://a.lan:8080'],
  [{ dialled: '2001:db8::1' }, '', 'http://[2001:db8::1]:8080'],
  [{ dialled: '10.0.0.5' }, '10.0.0.5:', 'http://10.0.0.5:8080'],
  [{}, '127.0.0.1:', /is bound to 127.0.0.1/],
  [{}, '172.17.0.1:', /is bound to 172.17.0.1/],
  [{ dialled: undefined }, '', /through another machine/],
  [{ dialled: '', hostname: 'here' }, '', 'http://127.0.0.1:8080'],
  [{ dialled: '', hostname: 'here' }, '10.9.0.1:', 'http://10.9.0.1:8080'],
  [{ dialled: '' }, '', /a is not this machine/],
  [{ dialled: 'localhost' }, '', /a is not this machine/],
  [{}, '[::1]:', /only for IPv6/],
])('reaches the server %j, with a port at "%s", as %s', (server, bound, expected) => {
  const { names, notices } = watch(server);
  const isWatched = typeof expected === 'string';
  expect(names(0, [container('web', [`${bound}8080:80`])])).toEqual(isWatched ? [expected] : []);
  expect(notices).toEqual([expect.stringMatching(isWatched ? /^watching/ : expected)]);
});

it('sends HTTP only to a port that is known to speak it, and nothing to MySQL or SSH', () => {
  const containers = [
    container('api', ['3000:3000']),
    container('checked', ['3001:3000'], [['health-cmd', 'wget http://localhost:3000/health']]),
    container(
      'client',
      ['53:53/udp'],
      [
        ['env', 'API_URL=http://api:3000'],
        ['env', 'DB=postgres://pg:5432'],
      ],
    ),
    container('git', ['2022:22']),
    container('pg', ['5432:5432'], [label('tcp.services.a.loadbalancer.server.port=5432')]),
    container('store', ['4000:4000'], [], 'mariadb:11'),
  ];
  expect(watch().names(0, containers)).toEqual(['http://a.lan:3000', 'http://a.lan:3001', 'tcp://a.lan:5432']);
});

it("requests a site at its proxy's ports, and never at the address that its name has", () => {
  const rule = label('http.routers.a.rule=Host(`shop.test`) || Host(`203.0.113.9`) || Host(`*.shop.test`)');
  const site = container('site', [], [rule, label('enable=true'), ['expose', '80/tcp']]);
  const { names, published } = watch();
  expect(names(0, [container('traefik', ['8443:443']), site])).toEqual([
    'https://shop.test:8443 (a.lan)',
    'https://203.0.113.9:8443 (a.lan)',
    'tcp://a.lan:8443',
  ]);
  expect(published.current(0).map(({ via }) => via)).toEqual(Array(3).fill('a.lan'));
});

it("watches a service's port on each recorded host, also without a task", () => {
  const options: Option[] = [['publish', 'published=81,target=80,protocol=tcp,mode=ingress']];
  const service: Service = {
    ...RUNNABLE,
    id: 's',
    name: 's',
    image: 's',
    options,
    revision: 0,
    tasks: [],
    endedTasks: [],
  };
  const more = { hosts: [host('b'), host('c', 'unread')], services: [service] };
  expect(watch().names(0, [], more)).toEqual(['http://a.lan:81', 'http://b.lan:81']);
});

it.each<[string, Container[], Host, number]>([
  ['is stopped', [stopped(WEB)], host('a'), 24],
  ['is on a host that is lost', [WEB], host('a', 'lost'), 24],
  ['is removed', [], host('a'), 1],
])('keeps the port of a container that %s', (_, containers, server, hours) => {
  const { names } = watch();
  names(0, [WEB]);
  const counts = [hours, hours + 0.1].map((time) => names(time, containers, { hosts: [server] }).length);
  expect(counts).toEqual([1, 0]);
});

it('takes up the port of a stopped container only from the last recorder', () => {
  const found = [[], ['http://a.lan:8080']].map((resumed) => watch({}, resumed).names(0, [stopped(WEB)]).length);
  expect(found).toEqual([0, 1]);
});

it('drops a port that Docker chose, once it is closed', () => {
  const { names } = watch();
  const chosen = { ...container('web', ['80']), ports: ['32768:80'] };
  expect([names(0, [chosen]), names(0, [stopped(chosen)])]).toEqual([['http://a.lan:32768'], []]);
});

it("keeps a port for its container's replacement, and begins anew for another owner", () => {
  const { names, published } = watch();
  const targets = [WEB, container('green', ['8080:80'], [], 'web'), container('wiki', ['8080:80'])].map((each) => {
    names(0, [each]);
    return published.current(0)[0];
  });
  expect([targets[1] === targets[0], targets[2] === targets[1]]).toEqual([true, false]);
  expect(names(0, [container('wiki', ['8080:3306'])])).toEqual([]);
});

it('drops a port that answers without Docker, an address that the machine has lost, and a touchy server', () => {
  const { names, published, machine, notices } = watch({ dialled: '', hostname: 'here' });
  const own = [container('a', ['10.9.0.1:1:1']), container('b', ['2:2'])];
  names(0, [...own, WEB]);
  const [, touchy, web] = published.current(0);
  names(0, own);
  for (let count = 0; count < 5; count++) published.hear(web!, { atMs: 0, kind: 'answered', status: 200 });
  expect(published.hear(touchy!, { atMs: 0, kind: 'accepted', isTouchy: true })).toBe(false);
  machine.addresses = [];
  expect(names(0, own)).toEqual([]);
  expect(notices.filter((text) => text.startsWith('no longer'))).toHaveLength(3);
});

describe('a port of which nothing is known', () => {
  const APP = container('app', ['3000:3000']);

  /** Each call of `request` names what it has sent. */
  function asking(answers: Protocol[], form: 'none' | 'ready' = 'none') {
    const ask = jest.fn(async () => answers.shift()!);
    const { names, published } = watch({}, [], new Protocols(ask));
    const request = async (second: number, owner = APP): Promise<string> => {
      names(0, [owner]);
      const sent: string[] = [];
      await published.request(published.current(0)[0]!, async ({ address: { scheme } }) => {
        sent.push(scheme);
        return {
          atMs: 1000 * second,
          ...(scheme === 'tcp' ? { kind: 'accepted', greeting: { form } } : { kind: 'answered' }),
        };
      });
      return sent.join();
    };
    return { ask, request };
  }

  it('is asked once for each image, and gets no Host line from the time of a new one', async () => {
    const { ask, request } = asking(['http', 'http', 'other']);
    const [next, redis] = [
      { ...APP, image: 'app:2' },
      { ...APP, image: 'redis' },
    ];
    const sent = [];
    for (const owner of [APP, APP, next, next, redis, redis]) sent.push(await request(0, owner));
    expect(sent).toEqual(['tcp', 'http', 'tcp,http', 'http', 'tcp', 'tcp']);
    expect(ask).toHaveBeenCalledTimes(3);
  });

  it.each<[Protocol, 'none' | 'ready', number]>([
    ['silent', 'none', 3],
    ['closed', 'none', 1],
    ['http', 'ready', 0],
  ])('that would answer %s, with the greeting %s, is asked %d times', async (answer, form, count) => {
    const { ask, request } = asking(Array(9).fill(answer), form);
    for (let second = 0; second < 600; second += 20) await request(second);
    expect(ask).toHaveBeenCalledTimes(count);
  });

  it("keeps the last recorder's scheme while its container is stopped", () => {
    expect(watch({}, ['http://a.lan:3000']).names(0, [stopped(APP)])).toEqual(['http://a.lan:3000']);
  });
});

it('requests at most 40, and says so once', () => {
  const { names, notices } = watch();
  const many = Array.from({ length: 45 }, (_, place) => container(`c${place}`, [`${7000 + place}:1`]));
  expect([names(0, many).length, names(0, many).length]).toEqual([40, 40]);
  expect(notices.slice(40)).toEqual(['not watching 5 more ports and sites: the limit is 40']);
});

it.each([
  ['timed-out refused 200 refused', 'unwatched, up, down'],
  ['404 502 404 200 404', 'up, down, up, up, down'],
  ['500 200 500', 'unwatched, up, down'],
  ['502 200', 'down, up'],
  ['200! 502! 200!', 'up, down, up'],
  ['200! 200 200!', 'up, up, untrusted'],
])('judges the replies %s of a found URL as %s', (replies, expected) => {
  const address = { name: 'https://a', scheme: 'https', host: 'a', port: 443 } as const;
  const track = new UrlTrack({ address, isFound: true }, {}, () => undefined);
  for (const [atMs, word] of replies.split(' ').entries()) {
    const status = parseInt(word, 10) || undefined;
    const distrust = word.endsWith('!') ? 'DEPTH_ZERO_SELF_SIGNED_CERT' : undefined;
    track.begin(atMs)({ atMs, kind: status ? 'answered' : (word as Reply['kind']), status, distrust });
  }
  const told = track.take(false)!.outcomes.map(({ kind, isUp }) => (/^un/.test(kind) ? kind : isUp ? 'up' : 'down'));
  expect(told.join(', ')).toBe(expected);
});
