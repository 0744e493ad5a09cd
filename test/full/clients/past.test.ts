// A client library against hosts of the past: it reads as ever, talks to a shell, and changes nothing.

import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ServedMoment, createRun, pathsOf, runEmbedded } from '@netreel/lab';
import { readScenario } from '@netreel/scenario';
import { memoryJournal } from '@netreel/runtime';
import Docker from 'dockerode';

const TEXT = `name: past
hosts: { host1: {}, host2: {} }
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -d --name web --network ov nginx
  - host2: docker run -d --name box --network ov busybox sh -c "echo up; sleep 1000"
  - wait: 5s
  - host1: docker rm -f web
`;
const home = mkdtempSync(join(tmpdir(), 'netreel-past-'));
const journal = memoryJournal();
let served: ServedMoment;
const dockerOf = (host: string): Docker =>
  new Docker({ socketPath: served.state.hosts[host]!.replace('unix://', '') });

beforeAll(async () => {
  const scenario = readScenario('past.yaml', TEXT);
  const { run } = await createRun(journal, scenario, TEXT, 'embedded', new Date(0));
  await runEmbedded(scenario, run, journal, () => undefined);
  served = await ServedMoment.start(pathsOf(home, { NETREEL_HOME: home }), journal, run, '3s');
});

afterAll(async () => {
  await served.close();
  expect(readdirSync(home)).toEqual([]);
  rmSync(home, { recursive: true });
});

/** What a shell in a container writes while it is told `lines`. */
async function typed(host: string, container: string, lines: string): Promise<string> {
  const exec = await dockerOf(host).getContainer(container).exec({ Cmd: ['sh'], AttachStdin: true, AttachStdout: true,
    AttachStderr: true });
  const stream = await exec.start({ hijack: true, stdin: true });
  let text = '';
  stream.on('data', (bytes: Buffer) => { text += bytes.toString('latin1').replace(/[\0-\x02]\0\0\0\0\0../gs, ''); });
  stream.write(lines);
  stream.end();
  await new Promise((resolve) => { stream.on('end', resolve); });
  return text;
}

it('lists, inspects and reads logs as of then', async () => {
  const [web] = await dockerOf('host1').listContainers();
  expect(web).toMatchObject({ Names: ['/web'], Status: 'Up 2 seconds' });
  const logs = await dockerOf('host2').getContainer('box').logs({ stdout: true, follow: true });
  const heard: Buffer[] = [];
  for await (const piece of logs as unknown as AsyncIterable<Buffer>) heard.push(piece);
  expect(Buffer.concat(heard).subarray(8).toString()).toBe('up\n');
});

it('talks to a shell in a container of the past', async () => {
  expect(await typed('host2', 'box', 'hostname -i\ncat /etc/hostname\n')).toMatch(/^10\.0\.1\.\d+.*\n[0-9a-f]{12}\n$/);
});

it('says so where an answer would need time or packets, and keeps what was true', async () => {
  expect(await typed('host2', 'box', 'echo before; sleep 5; echo after\n'))
    .toBe('before\nthis is a recorded moment: the program would wait, and nothing moves\n');
  expect(await typed('host2', 'box', 'ping -c 1 10.0.1.2\n'))
    .toBe('this is a recorded moment: the program would send an echo to 10.0.1.2, and nothing moves\n');
});

it('changes nothing', async () => {
  const refusal = /this is a recorded moment: only commands that read can be asked of it/;
  await expect(dockerOf('host1').getContainer('web').remove({ force: true })).rejects.toThrow(refusal);
  await expect(dockerOf('host1').createNetwork({ Name: 'mine' })).rejects.toThrow(refusal);
  expect(await dockerOf('host1').listContainers()).toHaveLength(1);
});
