import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { TestHome } from '../../testing.js';
import { replayCommand } from '../replay/replay.js';
import { type TraceOptions, traceCommand } from './trace.js';

const home = new TestHome('trace');
afterAll(() => home.close());

beforeAll(() =>
  home.record(`name: trace
engine: 28
hosts: 1
steps:
  - host1: docker network create back
  - host1: docker run -d --name db --network back busybox httpd -f -p 5432
  - host1: docker run -d --name app --network back busybox sleep 1d
  - host1: docker run -d --name worker --network back busybox sleep 1d
  - wait: 10s
  - host1: iptables -I DOCKER-USER -p tcp --dport 5432 -j DROP
  - wait: 10s
  - host1: iptables -D DOCKER-USER -p tcp --dport 5432 -j DROP
  - wait: 10s
  - host1: docker rm -f db && docker run -e DB_PASSWORD=tulip-42 -d --name db
      --network back busybox httpd -f -p 127.0.0.1:5432
  - wait: 10s
  - host1: docker run --name late busybox true
`),
);

const trace = (from: string, target: string, options: TraceOptions = {}) =>
  home.run((context) => traceCommand(context, from, target, options));

it('names the cause, the command since which it holds, and a fix that was tried', async () => {
  const { text, status } = await trace('app', 'db:5432');
  expect(text.split('\n')).toEqual([
    '✗ app cannot connect to db:5432: db listens only on 127.0.0.1, which is its own loopback',
    "  name   db is 172.18.0.2 on back, by Docker's DNS server",
    '  there  app eth0 → bridge of back → db eth0: refused by db',
    expect.stringMatching(/^ {2}since {2}3\d\.\d+s: .*\$ docker rm -f db && docker run/),
    '  fix    make db listen on 0.0.0.0:5432',
    '  tried  app then gets through. It also opens db 5432/tcp for worker and host1',
    '         It holds with other addresses for app and db, as after a recreation or a reboot',
    '',
  ]);
  expect(status).toBe(1);
});

it.each([false, true])('masks a secret in the command that it quotes, with json %s', async (json) => {
  const { text } = await trace('app', 'db:5432', { json });
  expect(text).toContain('-e DB_PASSWORD=*** -d --name db');
  expect(text).not.toContain('tulip');
});

it('answers for an earlier moment', async () => {
  const { text, status } = await trace('app', 'db:5432', { at: '5s' });
  expect([status, text]).toEqual([
    0,
    expect.stringMatching(/^✓.*same path.*sees the client as 172\.18\.0\.3.*MTU is 1500/s),
  ]);
  expect(JSON.parse((await trace('app', 'db:5432', { at: '15s', json: true })).text)).toMatchObject({
    state: 'closed',
    cause: { id: 'firewall' },
    path: [{ end: { reason: 'filtered' } }],
    since: { event: expect.stringContaining('iptables -I DOCKER-USER') },
    fixes: [{ tried: { state: 'open' } }],
  });
});

const answerOf = async (from: string, target: string, options: TraceOptions) =>
  JSON.parse((await trace(from, target, { ...options, json: true })).text) as { since: { event: string } | null };

it('says since when a connection works, if it has failed before', async () => {
  expect((await answerOf('app', 'db:5432', { at: '25s' })).since?.event).toContain('iptables -D DOCKER-USER');
  expect(await answerOf('app', 'db:5432', { at: '5s' })).toMatchObject({ state: 'open', since: null });
});

it('says why it cannot ask', async () => {
  await expect(trace('ap', 'db')).rejects.toThrow('did you mean app?');
  await expect(trace('late', 'db')).rejects.toThrow('late is not running');
  await expect(trace('app', 'db:http')).rejects.toThrow('expected NAME:PORT');
  await expect(trace('app', 'db', { at: '1h' })).rejects.toThrow('ended after');
});

describe('in a partition', () => {
  let run: string;
  beforeAll(async () => {
    run = await home.record(`name: partition
hosts: 2
steps:
  - host1: docker run -d --name one -p 80:80 nginx
  - host2: docker run -d --name two -p 80:80 nginx
  - wait: 5s
  - fault: { partition: [[host1], [host2]], for: 10s }
  - wait: 20s
`);
  });

  it.each([
    ['host1', '192.168.65.12:80', 'host1 to host2'],
    ['host2', '192.168.65.11:80', 'host2 to host1'],
  ])('names the rule that stops %s, and its end', async (from, target, direction) => {
    expect((await answerOf(from, target, { run, at: '10s' })).since?.event).toContain(direction);
    expect((await answerOf(from, target, { run })).since?.event).toMatch(/^fault .* lifted/);
  });
});

describe('after a worker of a swarm was cut off, beside a ping and other commands', () => {
  let run: string;
  beforeAll(async () => {
    run = await home.record(`name: cut
hosts: 3
swarm: true
behaviour: { faithful: [failed-hosts-lose-names] }
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker service create -q --name web --network ov --mode global nginx
  - host1: docker run -dit --name box --network ov busybox
  - host2: docker run -dit --name two --network ov busybox
  - host1: docker exec -d box ping two
  - { at: 20s, fault: { id: cut, partition: [[host2], [host1, host3]] } }
  - { at: 30s, lift: cut }
  - wait: 20s
meanwhile:
${[23, 24, 25, 26, 27, 28].map((second) => `  - { at: ${second}.1s, host1: docker exec box ping -c 1 box }`).join('\n')}
`);
  });

  it('names the cut, also for what it has left behind, and no command of that time', async () => {
    for (const at of ['29s', '49s'])
      expect((await answerOf('box', 'two', { run, at })).since?.event).toMatch(/^fault requested, cut/);
  });

  it("says why the worker's balancer lacks tasks, and since when no connection goes to them", async () => {
    const { text } = await trace('two', 'web:80', { run });
    expect(text).toMatch(/the balancer on host2 lacks 2 of the 3 tasks of web: .* known bug moby\/moby#53141/);
    expect(text).toMatch(/since {2}2\d\.\d+s: host2: knows: host\d is dead/);
  });
});

it('names no later fault that has only hidden the cause, and no rule that has gone with its container', async () => {
  const run = await home.record(`name: ended
hosts: 2
steps:
  - host1: docker network create -o com.docker.network.bridge.gateway_mode_ipv4=routed --subnet 10.9.0.0/24 net
  - host1: docker run -d --name web --network net --ip 10.9.0.5 -p 80 nginx
  - host2: ip route add 10.9.0.0/24 via 192.168.65.11
  - host1: docker stop web
  - fault: { partition: [[host1], [host2]], for: 1s }
  - wait: 5s
`);
  expect(await answerOf('host2', '10.9.0.5:80', { run })).toMatchObject({
    cause: { id: 'stopped', text: 'web, which had the address 10.9.0.5, has exited with status 0' },
    since: { event: '$ docker stop web' },
  });
});

it('names the moment of a time-out, and not the command before it', async () => {
  const file = join(__dirname, '../../../../../../scenarios/gallery/home-server-over-wireguard.yaml');
  const run = await home.record(readFileSync(file, 'utf8'));
  const { text } = await trace('vps', '10.8.0.2:8080', { run, at: '9m' });
  expect(text).toMatch(/since {2}25\d\.\d+s: router: flow \d+ ended, with no command/);
});

it("traces a lab's failed flows when no connection is named", async () => {
  const run = await home.record(`name: flows
hosts: 1
steps:
  - host1: docker network create back
  - host1: docker run -d --name db --network back busybox httpd -f -p 127.0.0.1:5432
  - host1: docker run -d --name app --network back busybox sh -c 'while sleep 1; do nc d""b 5432; done'
  - wait: 5s
`);
  const { text, status } = await home.run((context) => traceCommand(context, undefined, undefined, { run }));
  expect(text).toMatch(/^✗ db listens only on 127.0.0.1.*\n +breaks app → \S+:5432 \(seen by the kernel\)/);
  expect(status).toBe(1);
});

describe('after a rule set was loaded', () => {
  const scenario = (head: string): string => `name: rules
hosts: 1
${head}
steps:
  - host1: docker network create n; docker run -d --name db --network n nginx
  - host1: docker run -d --name app --network n nginx
  - at: 10s
    phase: recording
  - at: 18s
    host1: |
      iptables-restore --noflush <<EOF
      *filter
      -I DOCKER-USER -p tcp --dport 80 -j DROP
      -I DOCKER-USER -p tcp --dport 81 -j DROP
      COMMIT
      EOF
  - wait: 5s
`;
  const time = (seconds: number): string => new Date(2026, 2, 1, 14, 7, seconds).toISOString();

  it('says what the here-document has changed', async () => {
    const { text } = await trace('app', 'db:80', { run: await home.record(scenario('')) });
    expect(text).toMatch(/since {2}18.*s: host1: 2 firewall rules were added, after \$ iptables-restore .*EOF …\n/);
  });

  it.each([
    ['ufw was enabled', `, changes: [{ at: "${time(18)}", text: ufw was enabled }]`],
    ['host1: 2 firewall rules were added', ''],
  ])('gives the time of day in a replay, as log does: %s', async (change, key) => {
    const run = await home.record(scenario(`began: ${time(0)}\nclone: { unseen: []${key} }`));
    expect((await trace('app', 'db:80', { run })).text).toContain(`since  14:07:18: ${change}\n`);
    expect((await trace('app', 'db:99', { run })).text).toContain('since  14:07:10: the replay begins\n');
    const log = async (options = {}) => (await home.run((context) => replayCommand(context, run, options))).text;
    expect(await log()).toMatch(new RegExp(`14:07:10.000  the replay begins\n  14:07:18.\\d+  ${change}\n$`));
    expect(await log({ kind: ['command'] })).toContain('iptables-restore');
  });
});
