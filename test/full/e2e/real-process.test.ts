// Real programs in simulated networks. The programs are Node.js itself, which is here in any case.

import { type ChildProcess, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { describeWithServers } from '../../support/cluster.js';
import { type Ended, ROOT, netreel, startNetreel, temporaryFolder } from '../../support/command.js';
import { itInRelease } from '../../support/extent.js';

const home = join(temporaryFolder(), 'home');
const call = (...words: string[]): Promise<Ended> => netreel(words, { home });
const docker = (host: string, ...words: string[]): Promise<Ended> => call('docker', host, ...words);

/** Why this machine cannot do that; empty when it can. */
function missing(): string {
  const { status, stderr, error } = spawnSync(
    'unshare',
    [
      '--user',
      '--map-root-user',
      '--net',
      '--pid',
      '--fork',
      '--mount-proc',
      'ip',
      'link',
      'add',
      'x',
      'type',
      'vxlan',
      'id',
      '1',
      'dstport',
      '4789',
      'local',
      '127.0.0.1',
      'nolearning',
    ],
    { encoding: 'utf8' },
  );
  return status === 0 ? '' : (error?.message ?? stderr);
}

const why = missing();
if (why !== '') process.stderr.write(`real programs in simulated networks are not tested here: ${why}\n`);
const describeIf = why === '' ? describe : describe.skip;

const SERVER = `
  const server = require('http').createServer((request, response) => {
    console.log('asked', request.url);
    response.end('from a real program');
  }).listen(8000, () => console.log('ready'));
  process.on('SIGTERM', () => { console.error('told to stop'); server.close(); process.exit(5); });
  setInterval(() => undefined, 1000);`;
const GET = (url: string): string => `require('http').get('${url}', (response) => response.pipe(process.stdout))
  .on('error', (error) => { console.log(error.code); process.exit(4); })`;

/** Starts a real program in a network, and comes back once it has said so. */
function attached(network: string, ...options: string[]): Promise<ChildProcess> {
  const child = startNetreel(['attach', network, ...options, '--', process.execPath, '-e', SERVER], { home });
  child.stderr.pipe(process.stderr);
  return new Promise((resolve, reject) => {
    child.stdout.once('data', () => resolve(child));
    child.once('exit', () => reject(new Error('it ended')));
  });
}

const exited = (child: ChildProcess): Promise<number | null> =>
  new Promise((resolve) => {
    child.once('exit', resolve);
  });

const ask = (network: string, url: string, ...options: string[]): Promise<Ended> =>
  call('attach', network, '--rm', ...options, '--', process.execPath, '-e', GET(url));

const modes = (mode: string) => (): void => {
  const itInOneMode = mode === 'embedded' ? it : itInRelease;
  let server: ChildProcess;

  beforeAll(async () => {
    expect(
      await call('up', '--hosts', '2', '--swarm', '--mode', mode, '--real', process.execPath, '--detach'),
    ).toMatchObject({ status: 0 });
    await docker('host1', 'network', 'create', '-d', 'overlay', '--attachable', 'net');
    await docker('host2', 'run', '-d', '--name', 'web', '--network', 'net', 'nginx');
    server = await attached('net', '--name', 'real', '--rootless');
  });
  afterAll(async () => {
    await call('down');
  });

  it('is found by its name, by simulated programs and by real ones of another host', async () => {
    expect((await docker('host2', 'exec', 'web', 'curl', '-s', 'http://real:8000')).stdout).toBe('from a real program');
    expect((await ask('net', 'http://real:8000', '--host', 'host2', '--rootless')).stdout).toBe('from a real program');
    expect((await ask('net', 'http://web')).stdout).toContain('Welcome to nginx!');
    expect((await ask('net', 'http://outside.lab')).stdout).toMatch(/^[\d.]+\n$/);
  });

  itInOneMode('feels the faults of the lab', async () => {
    expect(await call('fault', 'add', '--delay', '300ms', '--from', 'host1')).toMatchObject({ status: 0 });
    const { stdout } = await call(
      'attach',
      'net',
      '--rm',
      '--host',
      'host2',
      '--',
      process.execPath,
      '-e',
      `
      const begun = Date.now();
      require('net').connect(8000, 'real', () => { console.log(Date.now() - begun); process.exit(); });`,
    );
    expect(Number(stdout)).toBeGreaterThanOrEqual(300);
    expect(await call('fault', 'clear')).toMatchObject({ status: 0 });
  });

  it('is a container for docker: shown, logged, stopped', async () => {
    expect((await docker('host1', 'ps', '--format', '{{.Names}} {{.Image}}')).stdout).toBe('real netreel/attached\n');
    const ended = exited(server);
    await docker('host1', 'stop', 'real');
    expect(await ended).toBe(5);
    expect((await docker('host1', 'logs', 'real')).stdout).toMatch(/^ready\nasked \/\nasked \/\n/);
    expect((await docker('host1', 'inspect', '-f', '{{.State.ExitCode}}', 'real')).stdout).toBe('5\n');
  });

  it('is what a container of netreel/real runs, which docker starts, asks, feeds and starts again', async () => {
    const run = (...words: string[]): Promise<Ended> => docker('host2', 'run', '--network', 'net', ...words);
    await run(
      '-d',
      '--name',
      'fragile',
      '--restart',
      'always',
      '-e',
      'WORD=hello',
      '-w',
      __dirname,
      'netreel/real',
      'node',
      '-e',
      `require('http').createServer((request, response) => {
        if (request.url === '/crash') process.exit(3);
        response.end([process.env.WORD, process.cwd(), process.pid].join());
      }).listen(80, () => console.log('ready'));`,
    );
    const get = (path: string): Promise<Ended> =>
      docker('host2', 'exec', 'web', 'sh', '-c', `until curl -s http://fragile/${path}; do sleep 0.2; done`);
    const [word, folder] = (await get('')).stdout.split(',');
    expect([word, folder]).toEqual(['hello', __dirname]);
    await docker('host2', 'exec', 'web', 'curl', '-s', 'http://fragile/crash');
    expect((await get('')).stdout).toMatch(/^hello,/);
    expect((await docker('host2', 'inspect', '-f', '{{.RestartCount}}', 'fragile')).stdout).toBe('1\n');
    expect((await docker('host2', 'logs', 'fragile')).stdout).toBe('ready\nready\n');
    const beside = async (...words: string[]): Promise<string> =>
      (await docker('host2', 'exec', 'fragile', ...words)).stdout;
    expect(await beside('node', '-e', GET('http://localhost'))).toMatch(/^hello,/);
    expect(await beside('ping', '-c', '1', 'web')).toContain(' 0% packet loss');
    expect(await beside('sh', '-c', 'echo fed | node -e "process.stdin.pipe(process.stdout)"')).toBe('fed\n');
    await docker('host2', 'rm', '-f', 'fragile');
    expect((await run('--rm', 'netreel/real', 'psql')).stderr).toContain('`netreel up --real psql` starts a lab');
  });

  it('ends when netreel attach is killed, and when its container is', async () => {
    const killed = await attached('net', '--name', 'one');
    killed.kill('SIGKILL');
    expect((await docker('host1', 'wait', 'one')).stdout).toBe('137\n');
    const lost = await attached('net', '--name', 'two');
    const ended = exited(lost);
    await docker('host1', 'rm', '-f', 'two');
    expect(await ended).toBe(137);
  });

  it('is not needed when the run is verified', async () => {
    await call('down');
    expect((await call('verify', 'last')).stdout).toMatch(/every one equal/);
  });
};

describeIf('a real program in a simulated network', modes('embedded'));
(why === '' ? describeWithServers : describe.skip)('a real program over processes', modes('processes'));

/** Hides TAP devices from the lab alone, as a container does. */
const WITHOUT_TAP = 'mount --bind /dev/null /dev/net/tun && exec "$@"';
const canHide = why === '' && spawnSync('unshare', ['--mount', 'sh', '-c', WITHOUT_TAP, 'sh', 'true']).status === 0;

describe('attach', () => {
  afterEach(async () => {
    await call('down');
  });

  (canHide ? it : it.skip)('makes do with a vxlan device where there are no TAP devices', async () => {
    spawnSync(
      'unshare',
      ['--mount', 'sh', '-c', WITHOUT_TAP, 'sh', process.execPath, join(ROOT, 'netreel'), 'up', '--detach'],
      { env: { ...process.env, NETREEL_HOME: home } },
    );
    await docker('host1', 'run', '-d', '--name', 'web', 'nginx');
    const { stdout } = await call(
      'attach',
      'bridge',
      '--rm',
      '--',
      'sh',
      '-c',
      `ip -details link show eth0; ${process.execPath} -e "${GET('http://172.17.0.2')}"`,
    );
    expect(stdout).toMatch(/vxlan id 1 [^]*Welcome to nginx!/);
  });

  it('says why it cannot', async () => {
    expect((await call('attach', 'bridge', '--', 'true')).stderr).toContain('no lab is up');
    await call('up', '--pace', 'max', '--detach');
    expect((await call('attach', 'bridge')).stderr).toContain('give the command after --');
    expect((await call('attach', 'nowhere', '--', 'true')).stderr).toContain('network nowhere not found');
    expect((await call('attach', 'bridge', '--', 'true')).stderr).toContain('need --pace 1x');
  });
});
