// Commands and the library take their images from the user's engine.

import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { TestEngine } from '../../../packages/guests/images/src/testing.js';
import { describeWith, testServer } from '../../../packages/io/runtime/test/servers-here.js';
import { type Ended, ROOT, lastObject, netreel, temporaryFolder } from '../../support/command.js';
import { Started, stopAll } from '../workers/processes.js';

const folder = temporaryFolder();
const home = join(folder, 'home');
const environment = { NETREEL_FROM_ENGINE: '', DOCKER_HOST: `unix://${folder}/engine.sock` };
const engine = new TestEngine();
const HELD = { status: 0 };
const READ_VERSION = 'docker create --name box app:1 x >/dev/null && docker cp box:/version . && cat version';

const command = (...words: string[]): Promise<Ended> => netreel(words, { home, environment });

/** Builds a version, and returns a scenario in which two hosts expect it. */
async function scenarioFor(version: string, keys: object = {}): Promise<string> {
  await engine.build('app:1', version);
  const steps = ['host1', 'host2'].map((host) => ({ [host]: READ_VERSION, expect: { stdout: version } }));
  const file = join(folder, 'app.yaml');
  writeFileSync(
    file,
    JSON.stringify({
      'hosts': 2,
      'images': 'real',
      'image-lookup': 'engine-first',
      'steps': [...steps, { wait: '9s' }],
      ...keys,
    }),
  );
  return file;
}

beforeAll(() => engine.listen(join(folder, 'engine.sock')));
afterAll(() => engine.close());

test('--from-engine gives a run the rebuilt image', async () => {
  for (const version of ['first', 'second']) {
    const file = await scenarioFor(version, { 'image-lookup': undefined });
    expect(await command('run', file, '--from-engine', environment.DOCKER_HOST)).toMatchObject(HELD);
  }
});

test('a project has one history, whether its image is copied or the engine has stopped', async () => {
  await engine.build('shop-api:latest', 'built');
  mkdirSync(join(folder, 'api'));
  writeFileSync(join(folder, 'api/Dockerfile'), 'FROM scratch\n');
  writeFileSync(
    join(folder, 'compose.yaml'),
    JSON.stringify({
      name: 'shop',
      services: { api: { build: 'api', deploy: { replicas: 0 } }, web: { image: 'netreel/simulated/nginx' } },
    }),
  );
  const file = await scenarioFor('any', { compose: 'compose.yaml', steps: [{ host1: 'docker pull shop-api' }] });
  const copied = await command('run', file, '--json');
  const stopped = await netreel(['run', file, '--json', '--from-engine', `unix://${folder}/stopped.sock`], {
    home,
    environment,
    isCold: true,
  });
  expect([copied, stopped]).toMatchObject([HELD, { ...HELD, stderr: expect.stringContaining('may be stale') }]);
  expect(lastObject(stopped)['history']).toBe(lastObject(copied)['history']);
});

test.each(['run --mode processes', 'explore --runs 4 --parallel 2'])('%s asks the engine once', async (line) => {
  const file = await scenarioFor('pinned');
  expect(await command('image', 'pull', 'app:1')).toMatchObject(HELD);
  engine.requests.length = 0;
  expect(await command(...line.split(' '), file)).toMatchObject(HELD);
  expect(engine.requests).toEqual(['GET /images/app:1/json']);
});

test('a drill runs anew once its image is rebuilt', async () => {
  const steps = [
    { host1: READ_VERSION },
    { host1: 'docker run -d --name web -p 80:80 netreel/simulated/nginx' },
    { workload: { name: 'web', from: 'router', to: 'http://host1/', rate: '1/s', for: '9s' } },
  ];
  const file = await scenarioFor('drilled', { steps });
  const drill = async () => (await command('drill', file, '--fault', 'freeze', '--parallel', '0')).stderr;
  await drill();
  expect(await drill()).toContain('Took 2 runs');
  await engine.build('app:1', 'rebuilt');
  expect(await drill()).not.toContain('Took');
});

test('the library sees a rebuilt image in its next lab', async () => {
  await engine.build('app:1', 'before');
  const running = promisify(execFile)(
    process.execPath,
    [
      '--input-type=module',
      '-e',
      `
    import { startLab } from '${ROOT}/dist/library.mjs';
    for await (const _ of process.stdin) {
      const lab = await startLab({ images: 'real', imageLookup: 'engine-first' });
      console.log(await lab.host('host1').run('${READ_VERSION}'));
      await lab.end();
    }`,
    ],
    { env: { ...process.env, ...environment, NETREEL_HOME: home } },
  );
  const { stdin, stdout } = running.child;
  stdin!.write('\n');
  stdout!.once('data', () => void engine.build('app:1', 'after').then(() => stdin!.end('\n')));
  expect((await running).stdout).toBe('before\nafter\n');
});

describeWith('redis', 'a worker', () => {
  test("gets the image that the submitter's engine has now", async () => {
    const redis = await testServer('redis');
    const url = `redis://127.0.0.1:${redis.server.port}`;
    try {
      await new Started(['worker', '--redis', url, '--parallel', '1'], join(folder, 'w')).prints('worker ready');
      for (const version of ['never-stored', 'rebuilt']) {
        const words = ['run', await scenarioFor(version), '--on', url];
        expect(await netreel(words, { home: join(folder, 'laptop'), environment })).toMatchObject(HELD);
      }
    } finally {
      await stopAll();
      await redis.end();
    }
  });
});
