import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Docker from 'dockerode';
import { verifyRun } from '@netreel/lab';
import { freePort } from '@netreel/outside';
import { fileJournal } from '@netreel/runtime';
import { startLab } from '@netreel/library';

const home = mkdtempSync(join(tmpdir(), 'netreel-library-sockets-'));
const before = process.env['NETREEL_HOME'];
beforeAll(() => {
  process.env['NETREEL_HOME'] = home;
});
afterAll(() => {
  if (before === undefined) delete process.env['NETREEL_HOME'];
  else process.env['NETREEL_HOME'] = before;
  rmSync(home, { recursive: true });
});

it('a client works with the lab that lines are typed in', async () => {
  await using lab = await startLab({ hosts: 2 });
  const [one, two] = lab.hosts;
  await one!.run('docker run -d --name web nginx');
  const background = two!.run('sleep 5; hostname');
  const [place, other] = await Promise.all([one!.dockerode(), two!.dockerode()]);
  const docker = new Docker(place);
  expect((await docker.listContainers()).map(({ Names }: { Names: string[] }) => Names)).toEqual([['/web']]);
  expect(await new Docker(other).listContainers()).toEqual([]);
  const box = await docker.createContainer({ Image: 'busybox', name: 'box', Cmd: ['sleep', '600'] });
  await box.start();
  // Ten minutes of the lab's time.
  expect(await box.wait()).toMatchObject({ StatusCode: 0 });
  expect(await one!.run('docker ps -a --format "{{.Names}}"')).toBe('box\nweb\n');
  expect(await background).toBe('host2\n');
  expect(lab.now).toBeGreaterThan(600_000);
  const { now } = lab;
  await lab.wait('1h');
  expect(lab.now).toBeGreaterThanOrEqual(now + 3_600_000);
  await lab.end();
  expect(existsSync(place.socketPath)).toBe(false);
  const journal = fileJournal(join(home, 'runs'));
  expect((await verifyRun(journal, lab.run)).difference).toBeUndefined();
  await journal.close();
});

it('a client that watches sees what happens next', async () => {
  await using lab = await startLab();
  const host = lab.hosts[0]!;
  const docker = new Docker(await host.dockerode());
  await host.run('docker run -d --name ticker busybox sh -c "while true; do sleep 0.05; echo tick; done"');
  const logs = await docker.getContainer('ticker').logs({ follow: true, stdout: true });
  const first = await new Promise<Buffer>((resolve) => {
    logs.once('data', resolve);
  });
  expect(first.toString()).toContain('tick');
  logs.destroy();
});

it('clients find the lab by the environment, and see which ports its containers listen at', async () => {
  await using lab = await startLab();
  const host = lab.hosts[0]!;
  const { DOCKER_HOST, TESTCONTAINERS_HOST_OVERRIDE } = await host.environment();
  // Without it testcontainers guesses another address.
  expect(TESTCONTAINERS_HOST_OVERRIDE).toBe('127.0.0.1');
  expect(DOCKER_HOST).toBe(`unix://${(await host.dockerode()).socketPath}`);
  const docker = new Docker({ socketPath: DOCKER_HOST!.slice('unix://'.length) });
  await (await docker.createContainer({ Image: 'nginx', name: 'web' })).start();
  // As testcontainers looks for a port from inside.
  const listens = async (port: string): Promise<number> => {
    const exec = await docker
      .getContainer('web')
      .exec({ AttachStdout: true, Cmd: ['/bin/sh', '-c', `cat /proc/net/tcp* | awk '{print $2}' | grep -i :${port}`] });
    const output = await exec.start({});
    await new Promise((resolve) => {
      output.on('end', resolve).resume();
    });
    return (await exec.inspect()).ExitCode!;
  };
  expect([await listens('0050'), await listens('0051')]).toEqual([0, 1]);
});

describe('a published port of a lab with a Docker socket', () => {
  const page = async (host: string, port: number | string): Promise<string> =>
    (await fetch(`http://${host}:${port}`, { headers: { Connection: 'close' } })).text();

  const isFree = (port: number): Promise<boolean> =>
    new Promise((resolve) => {
      const server = createServer().once('error', () => resolve(false));
      server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
    });

  it('is open on the loopback until the lab ends', async () => {
    await using lab = await startLab();
    const [host] = lab.hosts;
    const port = await freePort('tcp');
    await host!.run(`docker run -d -p ${port}:80 nginx`);
    // The time of lines alone stands still between them: no real client could wait for an answer.
    expect(await isFree(port)).toBe(true);
    await host!.dockerode();
    for (const address of ['127.0.0.1', '[::1]']) expect(await page(address, port)).toContain('Welcome to nginx!');
    const later = await freePort('tcp');
    await host!.run(`docker run -d --name later -p ${later}:80 nginx`);
    expect(await page('127.0.0.1', later)).toContain('Welcome to nginx!');
    await host!.run('docker rm -f later');
    expect(await isFree(later)).toBe(true);
    await lab.end();
    expect(await isFree(port)).toBe(true);
    const journal = fileJournal(join(home, 'runs'));
    expect((await verifyRun(journal, lab.run)).difference).toBeUndefined();
    await journal.close();
  });

  it('has the number that its client is told, in labs side by side', async () => {
    await using first = await startLab({ hosts: ['first'] });
    await using second = await startLab({ hosts: ['second'] });
    const ports = await Promise.all(
      [first, second].map(async ({ hosts: [host] }) => {
        const docker = new Docker(await host!.dockerode());
        const web = await docker.createContainer({
          Image: 'busybox',
          Hostname: host!.name,
          Cmd: ['sh', '-c', 'hostname > index.html; httpd -f'],
          ExposedPorts: { '80/tcp': {}, '53/udp': {} },
          HostConfig: { PortBindings: { '80/tcp': [{ HostPort: '0' }], '53/udp': [{}] } },
        });
        await web.start();
        const { Ports } = (await web.inspect()).NetworkSettings;
        expect(Number(Ports['53/udp'][0].HostPort)).toBeGreaterThan(0);
        return Ports['80/tcp'][0].HostPort as string;
      }),
    );
    expect(await Promise.all(ports.map((port) => page('127.0.0.1', port)))).toEqual(['first\n', 'second\n']);
  });
});
