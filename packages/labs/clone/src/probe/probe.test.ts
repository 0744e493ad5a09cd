import { spawnSync } from 'node:child_process';
import { readTarget, type Target } from '@netreel/reach';
import type { KnownConnection } from '@netreel/sim';
import { sh } from '@netreel/text';
import { type Container, type Host, merged } from '../cluster.js';
import { Directory } from '../evidence/directory.js';
import { HostState } from '../host/state.js';
import { ATTEMPTS_MAX, choiceForQuestion, choiceForSurvey, urlOf } from './choice.js';
import { type Watched, gapsBetween, isResent } from './gaps.js';
import { readAttempt } from './read-attempt.js';
import { PROBE_SCRIPT } from './script.js';

it.each([
  ['unknown-name', undefined, 'unknown-name'],
  ['exit 124', undefined, 'timed-out'],
  ['No route to host,exit 1', undefined, 'no-route'],
  ['Connected to,read 142,exit 0', undefined, 'accepted'],
  ['Connected to,read 1,exit 0', undefined, 'closed'],
  ['lacks curl,Connected to,read 0,exit 0', 'http', 'accepted'],
  ['lacks root', 'http', undefined],
  ['result 000 0 -1 0,exit 28', 'http', 'timed-out'],
  ['ALPN,result 000 0 40000 1,exit 28', 'https', 'silent'],
  ['Connected to,ALPN,result 000 0 40000 1,exit 35', 'https', 'tls-failed'],
  ['Connected to,result 200 100 40000 0,exit 28', 'http', 'stalled'],
  ['Connected to,result 200 100 40000 0 text/event-stream,exit 28', 'http', 'answered'],
  ['Connected to,result 200 131072 40000 0,exit 23', 'http', 'answered'],
] as const)('the lines %s of an attempt by %s mean %s', (lines, scheme, outcome) => {
  expect(readAttempt(lines.split(','), scheme).result?.outcome).toBe(outcome);
});

it('sends a URL without its credentials, and a GET only for a URL', () => {
  const typed = 'https://joe:se@same@shop.example:8443/a b?page=2&api_token=sesame#top';
  expect(urlOf(readTarget(typed) as Target, typed)?.href).toBe('https://shop.example:8443/a%20b?page=2');
  expect(choiceForQuestion('app', 'mysql://joe:sesame@db').planned).toEqual([
    { from: 'app', target: { protocol: 'tcp', host: 'db', port: 3306 }, url: undefined },
  ]);
});

describe('without a question', () => {
  const container = (name: string, image: string, ports: string[] = []) =>
    ({
      id: name,
      name,
      host: 'prod',
      image,
      ports,
      status: 'running',
      options: [],
      endpoints: [],
    }) as unknown as Container;
  const containers = [
    container('app', 'app'),
    container('db', 'mariadb:11', ['13306:3307']),
    container('git', 'gitea', ['2022:22']),
    container('proxy', 'traefik', ['8080:80']),
  ];
  const hosts = [
    { id: 'prod', name: 'prod', host: '', contact: 'read', address: '192.0.2.1', options: [] } as unknown as Host,
  ];
  const choose = (...connections: Partial<KnownConnection>[]) => {
    const known = connections.map((each) => ({ from: 'prod/app', target: '', source: 'setting', ...each }) as const);
    const { planned, leftOut } = choiceForSurvey(new Directory(merged([{ hosts, containers }]), 0), known, String);
    return { tried: planned.map(({ target, url }) => url?.href ?? `${target.host}:${target.port}`), leftOut };
  };

  it('leaves out what could lock a client out, and what only a log names', () => {
    const { tried, leftOut } = choose(
      ...['db:3307', 'git:22', '192.0.2.1:2022', 'git:53/udp', '169.254.1.1:80'].map((target) => ({ target })),
      { target: '198.51.100.9:80', source: 'log' },
      { from: 'prod/proxy', target: 'git:3000', serves: ['git.example', '*.example'] },
    );
    expect(tried).toEqual(['http://git.example:8080/', 'git:3000', '192.0.2.1:8080']);
    expect(leftOut).toHaveLength(3);
  });

  it('keeps to the limit, and takes failing connections first', () => {
    const many = Array.from({ length: ATTEMPTS_MAX }, (_, place) => ({ target: `git:${8000 + place}` }));
    const { tried, leftOut } = choose(...many, { target: 'git:9000', failure: 'timed-out' });
    expect([tried.length, tried[0]]).toEqual([ATTEMPTS_MAX, 'git:9000']);
    expect(leftOut.at(-1)).toMatch('beyond the limit of 20 attempts: prod/app → git:8019');
  });
});

describe('between hosts', () => {
  const state = (text: string): HostState => new HostState('test', `netreel-host-state 2\n${text}\nend`);
  const host = (number: number, counts: string, ...flows: string[]): Watched => ({
    name: `host${number}`,
    addresses: [`192.0.2.${number}`],
    before: state(`tunnels: read\n /run/docker/netns/${number}-abc 10 10`),
    after: state(
      `tunnels: read\n /run/docker/netns/${number}-abc ${counts}\nflows: read\n ${flows.join('\n ')}\n`
        + 'resending: read\n 0A:0050 0B:9C40',
    ),
  });
  const flow = (protocol: string, port: number): string =>
    `${protocol} src=192.0.2.1 dst=192.0.2.2 sport=40000 dport=${port} unreplied`;

  it('finds what one has sent and the other has not got', () => {
    const hosts = [host(1, '10 13', flow('tcp', 5432), flow('udp', 51820)), host(2, '10 10', flow('udp', 51820))];
    expect(gapsBetween(hosts).map(({ from, to, port }) => `${from} ${to} ${port}`)).toEqual([
      'host1 host2 4789/udp',
      'host1 host2 5432/tcp',
    ]);
    expect([isResent(hosts, 40000), isResent(hosts, 40001)]).toEqual([true, false]);
  });

  it('takes no unreplied flow for a loss if it arrives, or if the other table was not read', () => {
    expect(gapsBetween([host(1, '13 13', flow('udp', 4789)), host(2, '13 13', flow('udp', 4789))])).toEqual([]);
    expect(gapsBetween([host(1, '10 10', flow('tcp', 5432)), host(2, '10 10')])).toEqual([]);
  });
});

const canTry = spawnSync('unshare', ['-rnm', 'sh', '-c', 'ip link set lo up && curl -V && bash -c :']).status === 0;

(canTry ? it : it.skip)("the script takes a container's files, falls back to IPv4, and treats values as text", () => {
  const server = `require('http').createServer((request, response) => {
    response.statusCode = request.url === '/$(exit);%60' ? 200 : 302;
    response.setHeader('Location', '/loop');
    response.end('x'.repeat(response.statusCode === 200 ? 1e6 : 0));
  }).listen(80, '127.0.0.1', () => require('fs').writeSync(1, 'ready\\n'));`;
  const requests = [
    'begin',
    "echo 'attempts: read'",
    `${sh`from_container`} $$ /dev/null "$HOSTS" ${sh`0 web '' 80 ${'http://web/$(exit);%60'}`}`,
    sh`from_host 1 127.0.0.1 127.0.0.1 81 ''`,
    sh`from_host 2 web 127.0.0.1 80 http://web/loop`,
    'end\n',
  ];
  // The namespace has only its loopback, and the empty resolv.conf names no other server.
  const line = `ip link set lo up; export HOSTS=$(mktemp); printf '%s web\\n' ::1 127.0.0.1 >"$HOSTS"; exec 3<&0
    sh -c 'echo $$; exec "$0" -e "$1"' "$0" "$1" | { read -r pid; read -r _; sh -c "$2" <&3; kill "$pid"; }
    rm "$HOSTS"`;
  const { stdout } = spawnSync('unshare', ['-rnm', 'sh', '-c', line, process.execPath, server, PROBE_SCRIPT], {
    input: requests.join('\n'),
    encoding: 'utf8',
  });
  const lines = new HostState('test', stdout.slice(stdout.indexOf('end\n'))).lines('attempts')!;
  const of = (id: number) => lines.filter((each) => each.startsWith(`${id} `)).map((each) => each.slice(2));
  expect(readAttempt(of(0), 'http').result).toMatchObject({
    addresses: ['127.0.0.1', '::1'],
    outcome: 'answered',
    status: 200,
  });
  expect(readAttempt(of(1), undefined).result?.outcome).toBe('refused');
  expect(readAttempt(of(2), 'http').result).toMatchObject({ status: 302, looped: true });
});
