// A live lab deployed as deploy/README.md says, with TLS and accounts: its users, its failures and its limits.

import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { get } from 'node:https';
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { DockerClient, dialerOf } from '@netreel/docker-socket';
import { freePort } from '../../../packages/io/runtime/src/servers.js';
import { until } from '../../support/until.js';
import { ROOT } from '../../support/command.js';
import { itInRelease, sample } from '../../support/extent.js';
import { testImageFolders } from '../../support/images/store.js';
import { blocksOf } from '../../support/markdown.js';
import { isInstalled, terminal } from '../../support/terminal.js';
import { Deployment, type Started, canDeploy } from './deployment.js';

type Strings = Readonly<Record<string, string>>;

(canDeploy ? describe : describe.skip)('a deployed live lab (needs Redis 7, NATS and openssl)', () => {
  const shell = terminal();
  const deployment = new Deployment(join(shell.folder, 'etc'));
  const [setUp, startLab, workInLab] = blocksOf('deploy/README.md', 'sh');
  const etc = { '/etc/netreel': deployment.folder };
  const ports = { redis: 0, nats: 0, host1: 0, host2: 0, web: 0 };
  const certificates = join(deployment.folder, 'docker-client');
  const parts = new Map<string, Started>();
  let redisConfig: string;
  let run: string;

  const settingsOf = (part: string): Strings =>
    part !== 'host1' && part !== 'host2'
      ? {}
      : {
          NETREEL_LISTEN: `tcp://127.0.0.1:${ports[part]}`,
          NETREEL_TLS: join(deployment.folder, 'docker-agent'),
          NETREEL_IMAGE_STORE: join(shell.folder, `images-of-${part}`),
        };

  async function start(...names: string[]): Promise<void> {
    for (const name of names) {
      if (name === 'redis') parts.set(name, await deployment.redis(redisConfig));
      else if (name !== 'nats') parts.set(name, deployment.service(name, run, settingsOf(name)));
      else parts.set(name, await deployment.nats('nats.conf', ['--addr', '127.0.0.1', '--port', String(ports.nats)]));
    }
  }

  const kill = (...names: string[]): Promise<unknown> => Promise.all(names.map((name) => parts.get(name)!.kill()));

  const userSettings = (): Strings => ({ NETREEL_RUN: run, DOCKER_CERT_PATH: certificates });
  const user = (words: readonly string[]): Started => deployment.netreel('lab-user', words, userSettings());

  const exits = (status: number, words: readonly string[], more: Strings = {}, account = 'lab-user') =>
    deployment.command(status, account, words, { ...userSettings(), ...more });

  const output = async (line: string): Promise<string> => (await exits(0, line.split(' '))).stdout;

  const remove = (status: number, account: string) =>
    exits(status, ['rm', run, '--redis', deployment.settingsOf(account)['NETREEL_REDIS']!], {}, account);

  async function prepare(name: string, ...words: string[]): Promise<void> {
    run = name;
    await exits(0, ['cluster', 'prepare', name, '--live', ...words], {}, 'operator');
  }

  /** The status of a Docker API call; 0 if the connection failed. */
  async function post(host: 'host1' | 'host2', path: string, body: Strings): Promise<number> {
    const client = new DockerClient(dialerOf(`tcp://127.0.0.1:${ports[host]}`, certificates));
    return (await client.send({ method: 'POST', path, query: {}, body }).answer.catch(() => ({ status: 0 }))).status;
  }

  /** NATS numbers its connections, and greets each with its number. */
  async function nextNatsClientId(): Promise<number> {
    const socket = connect(ports.nats, '127.0.0.1');
    const greeting = String(await once(socket, 'data'));
    socket.destroy();
    return Number(/"client_id":(\d+)/.exec(greeting)![1]);
  }

  const isServed = (): Promise<boolean> =>
    fetch(`http://127.0.0.1:${ports.web}`, { headers: { connection: 'close' } })
      .then(async (response) => (await response.text()).includes('Welcome to nginx'))
      .catch(() => false);

  async function expectShopServes(): Promise<void> {
    await until(isServed);
    expect(await output('docker host2 exec box wget -qO- web')).toContain('Welcome to nginx');
  }

  beforeAll(async () => {
    symlinkSync(join(ROOT, 'deploy'), join(shell.folder, 'deploy'));
    for (const name of ['redis', 'nats', 'host1', 'host2', 'web'] as const) ports[name] = await freePort();
    const addresses = { ':6379': `:${ports.redis}`, ':4222': `:${ports.nats}`, '10.0.0.1': '127.0.0.1' };
    await shell.type(setUp!, { ...addresses, ...etc });
    redisConfig = deployment.redisConfig('redis', ['bind 127.0.0.1', `tls-port ${ports.redis}`]);
    await start('redis', 'nats');
  });
  afterAll(() => deployment.end());

  (isInstalled('docker') ? it : it.skip)('starts and serves as the page says, and all its processes exit', async () => {
    const printed = await shell.type(`trap 'kill $(jobs -p) || true' EXIT\n${startLab}\n${workInLab}\nwait`, {
      '10.0.0.1:2376': `127.0.0.1:${ports.host1}`,
      '10.0.0.2:2376': `127.0.0.1:${ports.host2}`,
      ...etc,
    });
    expect(printed).toMatch(new RegExp(`^hosts +host1 +tcp://127.0.0.1:${ports.host1}$`, 'm'));
    expect(printed).toMatch(/Welcome to nginx[^]*^partition [^]* web$[^]*team is down[^]*every one equal/m);
    expect(existsSync(join(shell.folder, 'team.reel'))).toBe(true);
  });

  it('runs its steps once, and opens published ports at the agent', async () => {
    const file = join(shell.folder, 'shop.yaml');
    const steps = [
      { host1: 'docker network create -d overlay --attachable net' },
      { host1: `docker run -d --name web --network net -p ${ports.web}:80 nginx` },
      { host2: 'docker run -d --name box --network net busybox sleep 1d' },
    ];
    writeFileSync(file, JSON.stringify({ hosts: 2, steps }));
    await prepare('shop', file);
    await start('host1', 'host2', 'overlay', 'conductor');
    await output('env');
    expect(await output('status')).toContain(`localhost:${ports.web}  host1:${ports.web}/tcp`);
    expect(await isServed()).toBe(true);
    expect(await output('fault add --delay 1ms --from host1')).toMatch(/^delay /m);
  });

  it.each(
    sample(
      [['host1'], ['overlay'], ['conductor'], ['nats'], ['redis'], ['redis nats host1 host2 overlay conductor']],
      ['redis nats host1 host2 overlay conductor'],
    ),
  )('goes on with its containers, ports and faults after a kill of %s', async (names) => {
    await kill(...names.split(' '));
    await start(...names.split(' '));
    await expectShopServes();
    expect(await output('fault ls')).toMatch(/^delay /m);
  });

  it('loses no acknowledged command while its conductor and an agent are killed under load', async () => {
    const created: string[] = [];
    let isLoaded = true;
    const load = (['host1', 'host2'] as const).map(async (host) => {
      for (let number = 0; isLoaded; number++) {
        const name = `${host}-${number}`;
        if ((await post(host, '/volumes/create', { Name: name })) === 201) created.push(name);
        else await sleep(20);
      }
    });
    for (const names of [['conductor', 'host2'], ['conductor']]) {
      const before = created.length;
      await until(() => created.length > before + 10);
      await kill(...names);
      const fault = user(['fault', 'add', '--loss', '0.001%', '--id', `round${before}`]);
      await start(...names);
      await fault.exits(0);
    }
    isLoaded = false;
    await Promise.all(load);
    const listed = `${await output('docker host1 volume ls -q')}${await output('docker host2 volume ls -q')}`;
    expect(listed.split('\n')).toEqual(expect.arrayContaining(created));
    expect((await output('fault ls')).match(/^(delay|round\d+) /gm)).toHaveLength(3);
    await expectShopServes();
  });

  it('says which part it is waiting for, and that it can be resumed after a down without that part', async () => {
    await kill('host2');
    const impatient = await exits(5, ['fault', 'clear'], { NETREEL_PATIENCE: '10s' });
    expect(impatient.stderr).toMatch(/is waiting: no answer from host2 on .*; the command may still take effect/);
    expect(await output('status')).toMatch(/^waiting +no answer from host2/m);
    expect((await exits(5, ['down'])).stderr).toMatch(/its run is unfinished \(no answer from host2/);
    await kill('conductor', 'host1', 'overlay');
    expect((await exits(5, ['status'], { NETREEL_PATIENCE: '3s' })).stderr).toContain('conductor of the lab shop');
    await start('host1', 'host2', 'overlay', 'conductor');
    await output('fault clear');
  });

  it('shows itself in a console on another machine, to those who have the token', async () => {
    const server = user(['console']);
    await server.says('/#');
    const [origin, token] = server.stdout.trim().split('/#');
    expect((await fetch(`${origin}/api/lab`)).status).toBe(401);
    const lab = await fetch(`${origin}/api/lab`, { headers: { 'x-netreel-token': token! } });
    expect(await lab.json()).toMatchObject({ run: 'shop', hosts: ['host1', 'host2'], ports: [{ port: ports.web }] });
    const before = await nextNatsClientId();
    for (let round = 0; round < 3; round++) {
      expect((await fetch(`${origin}/api/lab`, { headers: { 'x-netreel-token': token! } })).status).toBe(200);
    }
    expect(await nextNatsClientId()).toBe(before + 1);
    await server.kill();
  });

  it.each([
    ['ca.pem', 'server.pem', 'sslserver'],
    ['ca.pem', 'server.pem', 'sslclient'],
    ['docker-client/ca.pem', 'docker-agent/cert.pem', 'sslserver'],
    ['docker-agent/ca.pem', 'docker-client/cert.pem', 'sslclient'],
  ])('satisfies a strict verifier that trusts %s with %s as %s', (authority, certificate, purpose) => {
    const words = ['verify', '-x509_strict', '-purpose', purpose, '-CAfile', authority, certificate];
    expect(execFileSync('openssl', words, { cwd: deployment.folder, encoding: 'utf8' })).toContain('OK');
  });

  it('takes no client without the certificate, and no command without the account', async () => {
    const read = (...path: string[]): Buffer => readFileSync(join(deployment.folder, ...path));
    for (const credentials of [{}, { cert: read('server.pem'), key: read('server.key') }]) {
      const request = get(`https://127.0.0.1:${ports.host1}/_ping`, { ca: read('docker-ca.pem'), ...credentials });
      await expect(once(request, 'response')).rejects.toThrow();
    }
    expect((await exits(2, ['fault', 'ls'], {}, 'host1')).stderr).toContain('NATS');
    expect((await remove(2, 'operator')).stderr).toContain('shop is not down');
    expect((await exits(2, ['reset'])).stderr).toContain('shop is deployed');
    const open = deployment.service('host1', run, { NETREEL_LISTEN: `tcp://0.0.0.0:${ports.host1}` });
    expect((await open.exits(2)).log.at(-1)!['msg']).toContain('set NETREEL_TLS');
  });

  it('ends with one history, which one process re-executes', async () => {
    expect(await output('down')).toBe('shop is down; its history is kept\n');
    for (const part of ['host1', 'host2', 'overlay', 'conductor']) await parts.get(part)!.exits(0);
    expect(await output('verify shop')).toContain('every one equal');
    expect((await remove(2, 'lab-user')).stderr).toContain('Redis');
    expect((await exits(3, ['env'])).stderr).toContain('the run shop of NETREEL_RUN is over');
    expect((await remove(0, 'operator')).stdout).toBe('shop deleted\n');
  });

  it('completes a fault that only some nodes had recorded when the conductor died', async () => {
    // With so long a window, the orders of all nodes fall into one, which host1's order begins.
    const file = join(shell.folder, 'slow.yaml');
    writeFileSync(file, JSON.stringify({ hosts: 2, coordinator: false, underlay: { latency: '1s' } }));
    await prepare('partial', file);
    await start('host1', 'host2', 'overlay', 'conductor');
    // host2 answers in a later window than the first, so host1 has finished all that it was granted.
    await output('docker host2 volume create data');
    await kill('host1');
    await exits(5, ['fault', 'add', '--loss', '5%'], { NETREEL_PATIENCE: '10s' });
    const nodesWithFault = async (): Promise<unknown> =>
      (await output('events partial')).match(/^\w+(?= .* FaultAdded )/gm)?.sort();
    expect(await nodesWithFault()).toEqual(['host2', 'router']);
    await kill('conductor');
    await start('host1', 'conductor');
    expect(await output('fault ls')).toMatch(/^loss /m);
    await until(async () => String(await nodesWithFault()) === 'host1,host2,router');
    await output('down');
    await parts.get('host1')!.exits(0);
    expect(await output('replay partial')).toContain('the conductor has restarted');
    expect(await output('verify partial')).toContain('every one equal');
  });

  it('says what it is doing while it waits for an agent, and while it runs its steps', async () => {
    const file = join(shell.folder, 'long.yaml');
    const steps = [{ host1: 'docker run -d busybox ping 192.168.65.12' }, { wait: '1000h' }];
    writeFileSync(file, JSON.stringify({ hosts: 2, steps }));
    await prepare('long', file);
    const status = user(['status']);
    await status.says('the lab does not answer; still waiting');
    await start('host1', 'overlay', 'conductor');
    expect((await status.exits(0)).stdout).toMatch(/^lab +starting.*\nnow +it gathers its nodes/);
    await start('host2');
    await until(async () => /^now +it runs its steps, [12] of 2 done$/m.test(await output('status')));
    await kill('host1', 'host2', 'overlay', 'conductor');
  });

  itInRelease('brings real images to its agents, and ends in good order at the limit of its history', async () => {
    await exits(0, ['image', 'load', testImageFolders('busybox')[0]!]);
    await prepare('real', '--hosts', '2', '--images', 'test/busybox=real', '--max-history', '2MB');
    await start('host1', 'host2', 'overlay', 'conductor');
    expect(await output('docker host2 run --rm test/busybox sha256sum /bin/busybox')).toMatch(/^[\da-f]{64} /);
    const label = 'x'.repeat(200_000);
    while ((await post('host1', '/volumes/create', { Name: '', Driver: label })) !== 0);
    expect((await parts.get('conductor')!.exits(0)).stdout).toContain('has reached --max-history and is kept whole');
    expect(await output('verify real')).toContain('every one equal');
  });
});
