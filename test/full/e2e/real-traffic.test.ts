// Real clients of simulated containers, and simulated clients of a real server. Every socket here is of this test.

import { createSocket } from 'node:dgram';
import { readFileSync } from 'node:fs';
import { get } from 'node:http';
import { type AddressInfo, type Server, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { describeWithServers } from '../../support/cluster.js';
import { until } from '../../support/until.js';
import { type Ended, netreel, temporaryFolder } from '../../support/command.js';
import { itInRelease } from '../../support/extent.js';

const home = join(temporaryFolder(), 'home');
const call = (...words: string[]): Promise<Ended> => netreel(words, { home });
const docker = (host: string, ...words: string[]): Promise<Ended> => call('docker', host, ...words);

const ECHO = `
  require('net').createServer({ allowHalfOpen: true }, (socket) => socket.pipe(socket)).listen(7);
  const udp = require('dgram').createSocket('udp4');
  udp.on('message', (text, from) => udp.send('got ' + text, from.port, from.address)).bind(7);`;

/** Where a published port of the lab is on this machine. */
async function localPort(host: string, port: string): Promise<number> {
  for (;;) {
    const { lab } = JSON.parse((await call('status', '--json')).stdout) as {
      lab: { ports: readonly { host: string; protocol: string; port: number; localPort: number }[] };
    };
    const found = lab.ports.find((each) => each.host === host && `${each.port}/${each.protocol}` === port);
    if (found !== undefined) return found.localPort;
  }
}

function page(port: number, host = '127.0.0.1'): Promise<string> {
  return new Promise((resolve, reject) => {
    get({ port, host, agent: false }, (response) => {
      let text = '';
      response.on('data', (bytes) => {
        text += String(bytes);
      });
      response.on('end', () => resolve(text));
    }).on('error', (error: NodeJS.ErrnoException) => reject(new Error(error.code)));
  });
}

/** Sends all, ends, and gives what came back. */
function conversation(port: number, sent: Buffer): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const parts: Buffer[] = [];
    const socket = connect({ port, host: '127.0.0.1', allowHalfOpen: true }, () => socket.end(sent));
    socket
      .on('data', (bytes: Buffer) => parts.push(bytes))
      .on('end', () => resolve(Buffer.concat(parts)))
      .on('error', reject);
  });
}

function datagram(port: number, text: string): Promise<string> {
  return new Promise((resolve) => {
    const socket = createSocket('udp4');
    socket.on('message', (bytes) => {
      socket.close();
      resolve(String(bytes));
    });
    socket.send(text, port, '127.0.0.1');
  });
}

/** A server of this test at a free port of the loopback. */
async function server(answer: string): Promise<{ readonly port: number; readonly server: Server }> {
  const listening = createServer({ allowHalfOpen: true }, (socket) => {
    socket
      .on('error', () => undefined)
      .resume()
      .on('end', () => socket.end(answer));
  });
  await new Promise<void>((resolve) => {
    listening.listen(0, '127.0.0.1', resolve);
  });
  return { port: (listening.address() as AddressInfo).port, server: listening };
}

const modes = (mode: string) => (): void => {
  const opened: Server[] = [];
  let open = 0;
  let closed = 0;

  beforeAll(async () => {
    const [real, other] = [await server('from this machine\n'), await server('nobody named this port\n')];
    opened.push(real.server, other.server);
    [open, closed] = [real.port, other.port];
    expect(await call('up', '--hosts', '2', '--mode', mode, '--open', String(open), '--detach')).toMatchObject({
      status: 0,
    });
    await docker('host1', 'run', '-d', '--name', 'web', '-p', `${closed}:80`, 'nginx');
    await docker(
      'host1',
      'run',
      '-d',
      '--name',
      'echo',
      '-p',
      '127.0.0.1::7',
      '-p',
      '7/udp',
      'node:26',
      'node',
      '-e',
      ECHO,
    );
  });
  afterAll(async () => {
    await call('down');
    for (const each of opened) each.close();
  });

  it('finds a port that is taken at another one, which the lab tells', async () => {
    const port = await localPort('host1', `${closed}/tcp`);
    expect(port).not.toBe(closed);
    expect(await page(port)).toContain('Welcome to nginx!');
    expect(readFileSync(join(home, 'live.log'), 'utf8')).toContain(
      `netreel: host1:${closed}/tcp is at localhost:${port}: port ${closed} is taken\n`,
    );
  });

  it('is answered a hundred at a time', async () => {
    const port = await localPort('host1', `${closed}/tcp`);
    const pages = await Promise.all(Array.from({ length: 100 }, () => page(port)));
    expect(new Set(pages).size).toBe(1);
  });

  it('sends much, ends, and is answered all the same, at a port for the loopback alone', async () => {
    const { stdout } = await docker('host1', 'port', 'echo', '7/tcp');
    const sent = Buffer.alloc(3_000_000, 'all of it, in order; ');
    const got = await conversation(await localPort('host1', `${stdout.trim().split(':')[1]}/tcp`), sent);
    expect(got.equals(sent)).toBe(true);
  });

  it('sends datagrams', async () => {
    const { stdout } = await docker('host1', 'port', 'echo', '7/udp');
    const port = await localPort('host1', `${/:(\d+)\n/.exec(stdout)![1]}/udp`);
    expect(await datagram(port, 'one')).toBe('got one');
  });

  it('is a server for containers, at ports that were named and at no other', async () => {
    const ask = (port: number): Promise<Ended> =>
      docker(
        'host2',
        'run',
        '--rm',
        '--add-host',
        'me:host-gateway',
        'busybox',
        'sh',
        '-c',
        `echo hello | nc me ${port}; echo hello | nc -w 1 host.docker.internal ${port}`,
      );
    expect((await ask(open)).stdout).toBe('from this machine\nfrom this machine\n');
    expect((await ask(closed)).stdout).toBe('');
  });

  it('loses its port with the container, and needs nobody when the run is verified', async () => {
    const port = await localPort('host1', `${closed}/tcp`);
    await docker('host1', 'rm', '-f', 'web');
    // The port closes a moment after Docker's answer.
    await until(async () => !(await call('status', '--json')).stdout.includes(`"localPort":${port}`));
    await expect(page(port)).rejects.toThrow('ECONNREFUSED');
    await call('down');
    expect((await call('verify', 'last')).stdout).toMatch(/every one equal/);
  });

  (mode === 'embedded' ? it : itInRelease)('is told of by export, which can leave out what it said', async () => {
    const [whole, bare] = ['whole', 'bare'].map((name) => join(home, `${mode}-${name}.json`)) as [string, string];
    expect((await call('export', 'last', '--json', whole)).stderr).toContain('holds real traffic');
    expect((await call('export', 'last', '--json', bare, '--without-payload')).stderr).toBe('');
    const said = Buffer.from('all of it, in order').toString('hex');
    expect([whole, bare].map((file) => readFileSync(file, 'utf8').includes(said))).toEqual([true, false]);
    const reel = join(home, `${mode}.reel`);
    await call('export', 'last', '--reel', reel, '--without-payload');
    const other = { home: join(home, `${mode}-other`) };
    expect(await netreel(['import', reel], other)).toMatchObject({ status: 0 });
    expect((await netreel(['at', 'last', 'end', '--', 'docker', 'ps', '-q'], other)).stdout).toMatch(/^\w{12}\n$/);
    expect((await netreel(['verify', 'last'], other)).stderr).toContain('was exported without payloads');
  });
};

describe('a real program beside a lab in one process', modes('embedded'));
describeWithServers('a real program beside a lab over processes', modes('processes'));

describe('hosts that publish ports whose numbers nobody chose', () => {
  afterAll(async () => {
    await call('down');
  });

  it('give each a number that is its own on this machine, too', async () => {
    await call('up', '--hosts', '2', '--detach');
    const ports: number[] = [];
    for (const host of ['host1', 'host2']) {
      await docker(
        host,
        'run',
        '-d',
        '--name',
        'web',
        '-p',
        '80',
        'node:26',
        'node',
        '-e',
        `require('http').createServer((_, answer) => answer.end('${host}')).listen(80)`,
      );
      ports.push(Number(/:(\d+)\n/.exec((await docker(host, 'port', 'web', '80')).stdout)![1]));
    }
    expect(await Promise.all(ports.map((port) => page(port)))).toEqual(['host1', 'host2']);
  });
});

describe('a lab without real programs', () => {
  afterEach(async () => {
    await call('down');
  });

  it.each(['--no-ports', '--pace=max'])('opens no port of this machine: %s', async (option) => {
    await call('up', '--detach', option);
    const { port, server: held } = await server('');
    await new Promise((resolve) => {
      held.close(resolve);
    });
    await docker('host1', 'run', '-d', '--name', 'web', '-p', `${port}:80`, 'nginx');
    expect((await docker('host1', 'port', 'web')).stdout).toContain(`0.0.0.0:${port}`);
    await expect(page(port)).rejects.toThrow('ECONNREFUSED');
    expect(readFileSync(join(home, 'live.log'), 'utf8').includes('at pace max virtual time runs ahead')).toBe(
      option === '--pace=max',
    );
  });

  it('takes no --open at pace max', async () => {
    expect(await call('up', '--pace', 'max', '--open', '5432')).toMatchObject({
      status: 2,
      stderr: 'netreel: --open needs --pace 1x: at pace max the lab does not wait for real programs\n',
    });
  });
});
