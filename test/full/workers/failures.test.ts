// Real workers and submitters on a Redis with accounts, while each of them fails. The tests share their workers.

import { mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '@netreel/outside';
import { connectRedis } from '@netreel/runtime';
import { type TestServer, describeWith, testServer } from '../../../packages/io/runtime/test/servers-here.js';
import { lastObject, netreel, temporaryFolder } from '../../support/command.js';
import { PATIENCE_MS, Started, gatedScenario, isGone, stopAll, urlOf } from './processes.js';
import { until } from '../../support/until.js';

jest.setTimeout(PATIENCE_MS);

describeWith('redis', 'workers', () => {
  let redis: TestServer;
  let worker: Started;
  afterAll(() => stopAll().then(() => redis.end()));
  const folder = temporaryFolder();
  beforeAll(async () => {
    const port = await freePort('tcp');
    await local('cluster', 'accounts', '--redis', `redis://127.0.0.1:${port}`, '--out', folder);
    const configFile = join(folder, 'redis-users.conf');
    // `testServer` probes without an account.
    writeFileSync(
      configFile,
      readFileSync(configFile, 'utf8').replace(/default off.*/, 'default on nopass +ping +info'),
    );
    redis = await testServer('redis', { port, configFile, extraArguments: ['--appendonly', 'no', '--save', ''] });
  });
  const home = join(folder, 'laptop');
  const local = (...words: string[]) => netreel(words, { home });
  const remote = (...words: string[]) => local(...words, '--on', urlOf(folder, 'submitter'));
  /** For a test that watches or signals the submitter. */
  const submit = (...words: string[]): Started => new Started([...words, '--on', urlOf(folder, 'submitter')], home);
  const startWorker = (name: string, ...words: string[]): Promise<Started> =>
    new Started(
      [
        'worker',
        '--name',
        name,
        '--redis',
        urlOf(folder, 'worker'),
        '--parallel',
        '1',
        '--grace',
        '1s',
        '--stall-timeout',
        '6s',
        ...words,
      ],
      join(folder, name),
      { AWS_SECRET_ACCESS_KEY: 'of-the-worker' },
    ).prints('worker ready');

  it('a job waits for the first worker, and brings its includes, own checks and shared folders', async () => {
    const project = join(folder, 'project');
    mkdirSync(join(project, 'site'), { recursive: true });
    for (const [name, text] of Object.entries({
      'site/page': 'grüße',
      'steps.yaml': '- include: site/all.yaml\n',
      'site/all.yaml': '- include: steps.yaml\n',
      'site/steps.yaml': '- host1: docker run -v /site:/s busybox cat /s/page\n  expect: { stdout: /^grü/ }\n',
      'own.ts':
        'export default () => { process.stdout.write("from the check");\n'
        + 'return `leak: ${process.env.AWS_SECRET_ACCESS_KEY === "of-the-worker"}`; };',
      'main.yaml': 'hosts: 1\nshare: site\nsteps: [include: steps.yaml]\neventually: [own.ts]\n',
    }))
      writeFileSync(join(project, name), text);
    const words = ['run', join(project, 'main.yaml'), '--seed', '9', '--json'];
    const { history, checks } = JSON.parse((await local(...words)).stdout.replace(/^[^{]*/, ''));
    expect(checks).toMatchObject([{ held: true }, { detail: expect.stringContaining('leak: false') }]);
    const submitter = await submit(...words).prints('no worker is connected');
    rmSync(project, { recursive: true });
    worker = await startWorker('first');
    const ended = await submitter.ended;
    expect(ended).toMatchObject({ status: 1, stderr: expect.stringMatching(/grüße[^]*from the check/) });
    expect(lastObject(ended)).toMatchObject({ history, checks, worker: 'first' });
    expect(
      worker.stderr
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line)),
    ).toContainEqual(expect.objectContaining({ node: 'first', run: lastObject(ended)['run'], verdict: 'failed' }));
  });

  it("a sweep's requests and plots are the same from a worker", async () => {
    const file = join(folder, 'requests.yaml');
    const workload = '{ name: users, from: router, to: "http://host1/", arrivals: poisson, for: 1s }';
    const steps = `[{ host1: docker run -d -p 80:80 nginx }, { workload: ${workload} }]`;
    writeFileSync(file, `hosts: 1\nsweep: { seed: 1 to 2 }\nsteps: ${steps}\n`);
    const written = async (run: typeof local, name: string): Promise<string[]> => {
      const plots = join(folder, name);
      await run('run', file, '--svg', plots, '--requests-csv', join(plots, 'requests.csv'));
      // ECharts numbers its classes throughout a process.
      return ['requests.csv', 'users-distribution-of-latency.svg'].map((each) =>
        readFileSync(join(plots, each), 'utf8').replace(/zr\d+-[\w-]+/g, ''),
      );
    };
    expect(await written(remote, 'there')).toEqual(await written(local, 'here'));
  });

  it('a mistyped line does not repeat its password', async () => {
    const url = urlOf(folder, 'submitter');
    const { status, stdout, stderr } = await local('run', 'a.yaml', url);
    expect({ status, stdout, stderr }).toEqual({
      status: 2,
      stdout: '',
      stderr: `netreel: ${url.replace(/:\w+@/, ':***@')}: the URL of a queue needs --on\n`,
    });
  });

  it('Ctrl-C kills the running job, drops the waiting one, and still writes the report', async () => {
    const gates = [gatedScenario(folder, 'one'), gatedScenario(folder, 'two')];
    const pids = (): number[] => gates.flatMap((gate) => gate.pids());
    const submitter = submit('run', ...gates.map(({ file }) => file), '--junit', join(folder, 'out.xml'));
    await until(() => pids().length > 0);
    expect((await submitter.signal('SIGINT')).status).toBe(130);
    await until(() => pids().every(isGone));
    expect(pids()).toHaveLength(1);
    expect(readFileSync(join(folder, 'out.xml'), 'utf8')).toContain('errors="2"');
  });

  it('a Redis that is full delays a submission and a result, and loses neither', async () => {
    const admin = await connectRedis(urlOf(folder, 'admin'));
    const limit = (bytes: number): Promise<unknown> => admin.config('SET', 'maxmemory', bytes);
    const gate = gatedScenario(folder, 'full');
    await limit(1);
    const submitter = await submit('run', gate.file, '--json').prints('is out of memory; waiting');
    await limit(0);
    await gate.reached();
    await limit(1);
    const refusals = async (): Promise<string | undefined> =>
      /cmdstat_hset:.*rejected_calls=(\d+)/.exec(await admin.info('commandstats'))?.[1];
    const before = await refusals();
    gate.open();
    // The worker tries to leave the history.
    await until(async () => (await refusals()) !== before);
    await limit(0);
    admin.disconnect();
    const ended = await submitter.ended;
    expect(ended.status).toBe(0);
    expect(readdirSync(join(folder, 'laptop', 'runs'))).toContain(`${lastObject(ended)['run']}.reel`);
  });

  it('a job whose process always dies ends after three attempts', async () => {
    const gate = gatedScenario(folder, 'crash');
    const submitter = remote('run', gate.file);
    for (const attempt of [1, 2, 3]) process.kill(await gate.reached(attempt), 'SIGKILL');
    expect(await submitter).toMatchObject({ status: 5, stderr: expect.stringMatching(/on first, .* SIGKILL/) });
  });

  it('a job survives a killed worker, a stopped worker, and a Redis that lost its data', async () => {
    const gate = gatedScenario(folder, 'tough');
    const submitter = remote('run', gate.file, '--no-fetch', '--html', join(folder, 'tough.html'));
    await gate.reached();
    await worker.signal('SIGKILL');
    worker = await startWorker('second');
    await gate.reached(2);
    expect(await worker.signal('SIGTERM')).toMatchObject({ status: 0, stderr: expect.stringContaining('returned') });
    expect(readdirSync(join(folder, 'second', 'workers'))).toEqual([]);
    await redis.server.kill();
    await redis.again();
    gate.open();
    worker = await startWorker('third');
    const { status, stdout } = await submitter;
    expect(status).toBe(0);
    expect(stdout).toMatch(/interrupted on first; retrying on second[^]*worker +third/);
    expect(readdirSync(join(folder, 'laptop', 'runs')).join()).not.toContain('tough');
    expect(readFileSync(join(folder, 'tough.html'), 'utf8')).toContain('docker ps');
    expect(stdout.match(/docker ps/g)).toHaveLength(1);
    await until(() => gate.pids().every((pid, index) => index > 1 || isGone(pid)));
  });

  it('a run that ends while Redis and the store are away is delivered', async () => {
    const gate = gatedScenario(folder, 'away');
    const submitter = remote('run', gate.file, '--json');
    await gate.reached();
    await redis.server.kill();
    rmSync(join(folder, 'third', 'store'), { recursive: true });
    writeFileSync(join(folder, 'third', 'store'), '');
    gate.open();
    await worker.prints('not stored');
    await redis.again();
    const ended = await submitter;
    expect(ended).toMatchObject({ status: 0, stderr: expect.stringContaining('the run was not stored') });
    expect(readdirSync(join(folder, 'laptop', 'runs'))).toContain(`${lastObject(ended)['run']}.reel`);
  });

  it('a worker applies retention, and ends a job at its time limit', async () => {
    await worker.signal('SIGTERM');
    const store = join(folder, 'first', 'store');
    worker = await startWorker('fourth', '--job-timeout', '1s', '--store', store, '--max-size', '1B');
    expect(await remote('run', gatedScenario(folder, 'endless').file)).toMatchObject({
      status: 5,
      stderr: expect.stringContaining('--job-timeout'),
    });
    await worker.prints('run expired');
    expect(readdirSync(store)).toEqual([]);
  });
});
