// A run deployed as the manual says, with TLS and accounts: verdicts, lost hosts, monitoring, access rights.

import { once } from 'node:events';
import { readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { connect as secure } from 'node:tls';
import { freePort } from '../../../packages/io/runtime/src/servers.js';
import { blocksOf } from '../../support/markdown.js';
import { terminal } from '../../support/terminal.js';
import { golden } from '../../support/cluster.js';
import { until } from '../../support/until.js';
import { ROOT, TOUR, lastObject } from '../../support/command.js';
import { Deployment, type Started, canDeploy, pausing } from './deployment.js';

const outcomeOf = ({ stdout, stderr }: Started): object => lastObject({ status: 0, stdout, stderr });

(canDeploy ? describe : describe.skip)('a deployed run (needs Redis 7, NATS and openssl)', () => {
  const shell = terminal();
  const deployment = new Deployment(join(shell.folder, 'etc'));
  const [setUp] = blocksOf('deploy/README.md', 'sh');
  const [runByHand] = blocksOf('deploy/reference.md', 'sh');
  const ports = { 6379: 0, 4222: 0 };
  const etc = { '/etc/netreel': deployment.folder };
  const redis = (account: string | undefined, ...words: string[]): Promise<string> =>
    deployment.redisCli(account, ['-h', '127.0.0.1', '-p', String(ports[6379]), ...words]);

  /** The server's reply to one line of the NATS protocol. */
  async function nats(account: string | undefined, line: string): Promise<string> {
    const socket = connect(ports[4222], '127.0.0.1');
    await once(socket, 'data');
    const tls = secure({ socket, host: '127.0.0.1', ca: readFileSync(join(deployment.folder, 'ca.pem')) });
    const user = account === undefined ? {} : { user: account, pass: deployment.passwordOf(account) };
    tls.write(`CONNECT ${JSON.stringify({ verbose: false, ...user })}\r\n${line}\r\nPING\r\n`);
    let reply = '';
    for await (const chunk of tls) if (/PONG|-ERR/.test((reply += chunk))) break;
    return reply;
  }

  beforeAll(async () => {
    symlinkSync(join(ROOT, 'deploy'), join(shell.folder, 'deploy'));
    ports[6379] = await freePort();
    ports[4222] = await freePort();
    await shell.type(setUp!, {
      ':6379': `:${ports[6379]}`,
      ':4222': `:${ports[4222]}`,
      '10.0.0.1': '127.0.0.1',
      ...etc,
    });
    await deployment.redis(deployment.redisConfig('redis', ['bind 127.0.0.1', `tls-port ${ports[6379]}`]));
    await deployment.nats('nats.conf', ['--addr', '127.0.0.1', '--port', String(ports[4222])]);
  });
  afterAll(() => deployment.end());

  it('keeps its hash when an agent is restarted among summed frames', async () => {
    const file = join(shell.folder, 'bulk.yaml');
    const transfer = { host2: 'iperf3 -c host1 -u -b 2M -l 100 -t 1' };
    const steps = [{ host1: 'iperf3 -s', background: true }, transfer, { wait: '1s' }, transfer];
    writeFileSync(file, JSON.stringify({ hosts: 2, steps }));
    await deployment.netreel('operator', ['cluster', 'prepare', 'bulk', file]).exits(0);
    const [sender, ...others] = ['host2', 'host1', 'overlay'].map((account) => deployment.service(account, 'bulk'));
    const conductor = deployment.service('conductor', 'bulk', pausing(2));
    await conductor.atStep(2, () => sender!.kill());
    for (const agent of [...others, deployment.service('host2', 'bulk')]) await agent.exits(0);
    const { history } = await golden(file);
    expect(outcomeOf(await conductor.exits(0))).toMatchObject({ history });
    await deployment.netreel('operator', ['verify', 'bulk']).exits(0);
  });

  it('holds, with the history of an embedded run, and all its processes exit', async () => {
    const output = await shell.type(runByHand!, etc);
    expect(output).toContain(`"history":"${(await golden(TOUR)).history}"`);
    expect(output).toMatch(/^tour +processes +7 +held /m);
  });

  it('survives a host that is away for longer than the patience, and exits 1 for a failed check', async () => {
    const file = join(shell.folder, 'fails.yaml');
    writeFileSync(file, `${readFileSync(join(__dirname, 'two-hosts.yaml'), 'utf8')}never: [ContainerDied]\n`);
    const others = ['host1', 'overlay'].map((account) => deployment.service(account, 'lost'));
    const listening = { NETREEL_LISTEN: `unix://${join(shell.folder, 'host2.sock')}` };
    const host2 = deployment.service('host2', 'lost', { NETREEL_METRICS: '0', ...listening });
    await host2.says('waiting: the journal has no run lost');
    await deployment.netreel('operator', ['cluster', 'prepare', 'lost', file]).exits(0);
    const first = deployment.service('conductor', 'lost', { ...pausing(3), NETREEL_METRICS: '0' });
    const get = (service: Started, path: string): Promise<Response> =>
      fetch(`${service.log.find((line) => 'url' in line)!['url']}${path}`);
    await first.atStep(3, async () => {
      await host2.says('NETREEL_LISTEN has no effect');
      expect(await (await get(host2, '/metrics')).text()).toMatch(/^netreel_windows_total\{.*node="host2"\} [1-9]/m);
      host2.child.kill('SIGTERM');
      await host2.exits(143);
    });
    const reason = `no answer from host2 on ${hostname()}`;
    await until(async () => (await (await get(first, '/healthz')).text()).includes(reason));
    await first.says(`waiting: ${reason}`);
    expect((await get(first, '/readyz')).status).toBe(503);
    expect(await (await get(first, '/metrics')).text()).toMatch(/^netreel_waiting\{cause="node",run="lost".*\} 1$/m);

    const impatient = await deployment.service('conductor', 'lost', { NETREEL_PATIENCE: '100ms' }).exits(5);
    expect(impatient.log.at(-1)).toMatchObject({ run: 'lost', node: 'conductor', status: 5 });
    const last = deployment.service('conductor', 'lost');
    await first.exits(3);
    for (const agent of [...others, deployment.service('host2', 'lost')]) await agent.exits(0);
    expect(outcomeOf(await last.exits(1))).toMatchObject({
      verdict: 'failed',
      history: (await golden(file)).history,
      checks: expect.arrayContaining([expect.objectContaining({ held: false, because: expect.any(Array) })]),
    });
    for (const line of others[0]!.log) expect(line).toMatchObject({ run: 'lost', node: 'host1' });
    expect(first.stderr).not.toContain(deployment.passwordOf('conductor'));
  });

  it('is not repeated by processes that start after its end', async () => {
    await deployment.service('host1', 'lost').exits(0);
    expect(outcomeOf(await deployment.service('conductor', 'lost').exits(1))).toMatchObject({ verdict: 'failed' });
    await deployment.netreel('operator', ['cluster', 'prepare', 'lost', TOUR]).says('exists with another scenario');
  });

  it('exits 2 for a wrong setting, node or account', async () => {
    await deployment.netreel('operator', ['cluster', 'prepare', 'new', TOUR]).exits(0);
    for (const [settings, message] of [
      [{ NETREEL_PUBLISH: 'everywhere' }, 'an IP address or none'],
      [{ NETREEL_PATIENCE: '60' }, 'a duration such as'],
      [{ NETREEL_NODES: 'host9' }, 'has no node host9'],
      [{ NETREEL_NODES: 'host2' }, 'access rules'],
    ] as const) {
      expect((await deployment.service('host1', 'new', settings).exits(2)).log.at(-1)!['msg']).toContain(message);
    }
  });

  const stream = 'netreel:{tour/host2}:commits';

  it('cannot be read or ordered by a stranger', async () => {
    expect(await redis(undefined, 'HGET', 'netreel:runs', 'tour')).toContain('NOAUTH');
    expect(await redis(undefined, 'XRANGE', stream, '-', '+')).toContain('NOAUTH');
    expect(await nats(undefined, 'PUB netreel.new.control.host1 0\r\n')).toContain('Authorization Violation');
    expect(statSync(join(deployment.folder, 'host1.env')).mode & 0o077).toBe(0);
  });

  it.each([undefined, 'reader', 'host1', 'conductor'])('cannot be submitted, cut or changed by %s', async (account) => {
    const length = await redis('admin', 'XLEN', stream);
    for (const command of [
      ['HSET', 'netreel:runs', 'mine', '{}'],
      ['XTRIM', stream, 'MAXLEN', '3'],
      ['DEL', stream],
      ['XADD', stream, '*', 'a', 'b'],
      ['HINCRBY', 'netreel:{tour/host2}:head', 'epoch', '1'],
      ['EVAL', 'return redis.call("XADD", KEYS[1], "*", "a", "b")', '1', stream],
      ...(account === 'conductor' ? [] : [['HSET', 'netreel:summaries', 'new', '{}']]),
    ]) {
      expect(await redis(account, ...command)).toMatch(/NOAUTH|NOPERM|ACL|user executing the script/);
    }
    expect(await redis('admin', 'XLEN', stream)).toBe(length);
  });

  it('lets an agent speak and listen for its own node only', async () => {
    expect(await nats('host1', 'PUB netreel.new.control.conductor.host1 0\r\n')).not.toContain('-ERR');
    for (const line of [
      'PUB netreel.new.control.host2 0\r\n',
      'PUB netreel.new.control.conductor.host2 0\r\n',
      'PUB netreel.new.node.host3.host2.FrameCrossed 0\r\n',
      'SUB netreel.new.node.host2.> 1',
      'PUB netreel.new.request.anybody 0\r\n',
      'SUB > 1',
    ]) {
      expect(await nats('host1', line)).toContain('Permissions Violation');
    }
  });

  it('keeps passwords when an agent is added, and refuses a node with two agents', async () => {
    const before = deployment.settingsOf('host1');
    const accounts = (...agents: string[]): Started =>
      deployment.netreel('admin', [
        'cluster',
        'accounts',
        ...agents,
        '--redis',
        `rediss://127.0.0.1:${ports[6379]}`,
        '--nats',
        `tls://127.0.0.1:${ports[4222]}`,
        '--out',
        deployment.folder,
      ]);
    await accounts('host1', 'host4').exits(0);
    expect(deployment.settingsOf('host1')).toEqual(before);
    expect((await accounts('host1', 'host2,host1').exits(2)).stderr).toContain('host1 is named twice');
  });

  it('is listed with its verdict beside damaged entries', async () => {
    await redis('admin', 'HSET', 'netreel:runs', 'torn', '{"run":', 'empty', 'null', 'thin', '{"run":"thin"}');
    await redis('admin', 'HSET', 'netreel:summaries', 'new', '{"made":"up"}', 'tour', '{');
    const { stdout, stderr } = await deployment.netreel('reader', ['ls']).exits(0);
    expect(stdout).toMatch(/\ntour .* damaged .*\nlost .* failed .*\nnew .* damaged .*\n$/);
    expect(stderr.match(/is damaged/g)).toHaveLength(3);
  });
});
