// Another Linux machine in an overlay, by the vxlan device of its own kernel. Here it is a network namespace.

import { execFile, spawn, spawnSync } from 'node:child_process';
import { promisify } from 'node:util';
import { type Ended, netreel, temporaryFolder } from '../../support/command.js';

const home = temporaryFolder();
const call = (...words: string[]): Promise<Ended> => netreel(words, { home });
const docker = (host: string, ...words: string[]): Promise<Ended> => call('docker', host, ...words);

const MACHINE = `netreel-${process.pid}`;
const DEVICE = `nr-${process.pid}`;
const SUBNET = `198.18.${process.pid % 256}`;
const [HERE, THERE] = [`${SUBNET}.1`, `${SUBNET}.2`];
const ip = (...words: string[]): string => {
  const { status, stdout, stderr, error } = spawnSync('ip', words, { encoding: 'utf8' });
  if (status !== 0) throw error ?? new Error(stderr);
  return stdout;
};

/** Runs something on the other machine; what it printed. */
const there = async (...words: string[]): Promise<string> =>
  (await promisify(execFile)('ip', ['netns', 'exec', MACHINE, ...words])).stdout;

const takeAway = (): void => {
  spawnSync('ip', ['netns', 'del', MACHINE]);
};

/** Why this machine cannot have another one beside it; empty when it can. */
function missing(): string {
  try {
    ip('netns', 'add', MACHINE);
    ip('-n', MACHINE, 'link', 'add', 'type', 'veth');
    ip('-n', MACHINE, 'link', 'add', 'x', 'type', 'vxlan', 'id', '9', 'dstport', '4789');
    return '';
  } catch (error) {
    return (error as Error).message;
  } finally {
    takeAway();
  }
}

const why = missing();
if (why !== '') process.stderr.write(`machines that join a lab are not tested here: ${why}\n`);

(why === '' ? describe : describe.skip)('a machine that joins an overlay', () => {
  let script = '';

  beforeAll(async () => {
    ip('netns', 'add', MACHINE);
    ip('link', 'add', DEVICE, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', MACHINE);
    ip('address', 'add', `${HERE}/24`, 'dev', DEVICE);
    ip('link', 'set', DEVICE, 'up');
    ip('-n', MACHINE, 'address', 'add', `${THERE}/24`, 'dev', 'eth0');
    for (const device of ['lo', 'eth0']) ip('-n', MACHINE, 'link', 'set', device, 'up');
    expect(await call('up', '--hosts', '2', '--swarm', '--detach')).toMatchObject({ status: 0 });
    await docker('host1', 'network', 'create', '-d', 'overlay', '--attachable', 'net');
    await docker('host1', 'run', '-d', '--name', 'web', '--network', 'net', 'nginx');
    const joined = await call('join', 'net', THERE, '--host', 'host2', '--name', 'laptop', '--port', '24789');
    expect(joined).toMatchObject({ status: 0 });
    script = joined.stdout;
    await there('sh', '-c', script);
  });
  afterAll(async () => {
    await call('down');
    takeAway();
  });

  const GET = `require('http').get(process.argv[1], { timeout: 1000 }, (response) => response.pipe(process.stdout))
    .on('timeout', () => process.exit()).on('error', ({ code }) => console.log(code));`;
  const ask = (url: string): Promise<string> => there(process.execPath, '-e', GET, url);
  const NAMES = `const resolver = new (require('dns').Resolver)(); resolver.setServers(['169.254.11.53']);
    resolver.resolve4('web', (_, found) => process.stdout.write(found[0]));`;
  let web = '';

  it('finds containers by their names, and asks them', async () => {
    web = `http://${await there(process.execPath, '-e', NAMES)}`;
    expect(await ask(web)).toContain('Welcome to nginx!');
  });

  it('is found by its own name, and serves more than a frame holds', async () => {
    const server = spawn('ip', [
      'netns',
      'exec',
      MACHINE,
      process.execPath,
      '-e',
      `
      require('http').createServer((_, response) => response.end('0123456789'.repeat(50_000)))
        .listen(80, () => console.log('ready'))`,
    ]);
    await new Promise((resolve) => {
      server.stdout.once('data', resolve);
    });
    const { stdout } = await docker('host1', 'exec', 'web', 'curl', '-s', 'http://laptop');
    server.kill();
    expect(stdout === '0123456789'.repeat(50_000)).toBe(true);
  });

  it('feels what happens to its host, and comes back with its container', async () => {
    await call('fault', 'add', '--partition', 'host1|host2');
    expect(await ask(web)).toBe('');
    await call('fault', 'clear');
    await docker('host2', 'restart', 'laptop');
    const deadline = Date.now() + 30_000;
    while (!(await ask(web)).includes('Welcome') && Date.now() < deadline);
    expect(await ask(web)).toContain('Welcome to nginx!');
  });

  it('leaves, and is not needed when the run is verified', async () => {
    await there('sh', '-c', script, 'sh', 'leave');
    expect(await there('ip', 'link')).not.toContain('vxlan');
    expect((await docker('host2', 'inspect', '-f', '{{.State.Status}}', 'laptop')).stdout).toBe('running\n');
    await call('down');
    expect((await call('verify', 'last')).stdout).toMatch(/every one equal/);
  });
});
