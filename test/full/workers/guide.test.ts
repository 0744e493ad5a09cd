// Types docs/experiments/many-machines.md, with the loopback for its machines and a folder for its bucket.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '@netreel/outside';
import { connectRedis, findServer } from '@netreel/runtime';
import { describeWith } from '../../../packages/io/runtime/test/servers-here.js';
import { blocksOf, pageText } from '../../support/markdown.js';
import { isInstalled } from '../../support/terminal.js';
import { warmTerminal } from '../../support/warm-terminal.js';
import { PATIENCE_MS, isGone, urlOf } from './processes.js';
import { until } from '../../support/until.js';

jest.setTimeout(PATIENCE_MS);

const PAGE = 'docs/experiments/many-machines.md';
const STORE = { 's3://netreel/runs': 'bucket' };
const SIGN_IN = '. accounts/submitter.env\n';

describeWith('redis', PAGE, () => {
  const pids: number[] = [];
  afterAll(async () => {
    for (const pid of pids.reverse()) {
      if (!isGone(pid)) process.kill(pid, 'SIGTERM');
      await until(() => isGone(pid));
    }
  });
  const { folder, type } = warmTerminal();
  const [batch, queue, worker, submit, explore, stored, lab, browser, monitor, ...more] = blocksOf(PAGE, 'sh');
  const read = (file: string): string => readFileSync(join(folder, file), 'utf8');
  const serve = async (block: string, replaced: Record<string, string | number>, log: string, ready: string) => {
    const pid = Number(await type(`: >${log}; (${block}) >${log} 2>&1 & echo $!`, replaced));
    pids.push(pid);
    await until(() => read(log).includes(ready) || isGone(pid));
    expect(read(log)).toContain(ready);
  };
  let metricsPort: number;

  beforeAll(async () => {
    mkdirSync(join(folder, 'checks'));
    for (const file of ['checks/ping.yaml', 'checks/restart.yaml']) {
      writeFileSync(join(folder, file), blocksOf(PAGE, `yaml ${file}`)[0]!);
    }
    const { file, environment } = findServer('redis')!;
    const settings = Object.entries(environment)
      .map(([name, value]) => `${name}='${value}'`)
      .join(' ');
    await serve(
      queue!,
      { '10.0.0.5': '127.0.0.1', 6379: await freePort('tcp'), 'redis-server': `${settings} exec '${file}'` },
      'redis.log',
      'Ready to accept',
    );
    metricsPort = await freePort('tcp');
    await serve(
      worker!,
      {
        ...STORE,
        '10.0.0.11': '127.0.0.1',
        9464: metricsPort,
        '--labs 2': '--labs 1 --parallel 2',
        'netreel worker': 'NETREEL_HOME=worker exec netreel worker',
      },
      'worker.log',
      'worker ready',
    );
  });

  it('has no block that is not typed', () => expect(more).toEqual([]));

  it('a batch has the same histories here and on workers', async () => {
    const histories = (): string[] => read('results.xml').match(/sha256:\w+/g)!;
    expect(await type(batch!)).toContain('2 held, 0 failed');
    const local = histories();
    expect(await type(submit!)).toMatch(/ 0\/2 +0\/1 [^]*ping.yaml .* on [^]*2 held[^]*docker run -d/);
    expect(histories()).toEqual(local);
  });

  it('a search finds the same here and on workers', async () => {
    const findings = async (replaced: Record<string, string>): Promise<unknown[]> => {
      const output = await type(`${SIGN_IN}rm -rf .netreel/explore\n${explore}`, {
        1000: '8 --json --no-record',
        ...replaced,
      });
      expect(output).toContain('exit status 1');
      return JSON.parse(/^\{.*/m.exec(output)![0], (key, value) => (key === 'file' ? undefined : value)).failures;
    };
    expect(await findings({})).toEqual(await findings({ '--on "$NETREEL_REDIS"': '--parallel 0' }));
  });

  it('another machine reads and prunes the store', async () => {
    expect(await type(`export NETREEL_HOME=other\n${stored}`, STORE)).toMatch(
      /ping-.* held[^]* web\n[^]*2 runs deleted/,
    );
  });

  it('a sweep gets its measures from workers', async () => {
    writeFileSync(join(folder, 'distance.yaml'), blocksOf('docs/experiments/README.md', 'yaml')[0]!);
    await type(`${SIGN_IN}netreel run distance.yaml --seed 1 --sweep delay=5ms,35ms --csv d.csv --on "$NETREEL_REDIS"`);
    expect(read('d.csv')).toMatch(/^5ms,1,0\.020.*\n35ms,1,0\.140/m);
  });

  (isInstalled('docker') && isInstalled('openssl') ? it : it.skip)(
    'a lab serves only its own client (needs docker)',
    async () => {
      await type(`${SIGN_IN}netreel up checks/ping.yaml --for 1s --on "$NETREEL_REDIS"
        cp -r .netreel/remote/* earlier`);
      await until(() => read('worker.log').includes('lab ended'));
      expect(await type('netreel events last --store bucket')).toContain('ContainerStarted');
      const output = await type(SIGN_IN + lab + browser, {
        'netreel down': `
        echo 'input and output' | docker run -i --rm busybox cat
        docker --tlscert earlier/cert.pem --tlskey earlier/key.pem ps || echo 'other certificate refused'
        netreel up --wait 5s --on "$NETREEL_REDIS" || true
        netreel down`,
      });
      expect(output).toContain('input and output');
      expect(output).toMatch(/host2 +tcp:[^]* web\n[^]*other certificate refused[^]*slots .* are taken; gave up/);
      await until(() => read('worker.log').match(/lab ended/g)!.length === 2);
      expect(await type('netreel at last end --store bucket -- docker ps')).toMatch(/ web\n/);
    },
  );

  it('the worker serves what the page, the dashboard and the autoscaler name', async () => {
    const output = await type(monitor!, { 9464: metricsPort });
    expect(output).toMatch(/netreel_runs_total\{verdict="held".*\} 5\n/);
    // A rate shows the first crash only if its series existed before.
    expect(output).toMatch(/netreel_job_seconds_count\{.*result="crashed".*\} 0\n/);
    for (const name of ['windows', 'trials']) expect(output).toMatch(new RegExp(`netreel_${name}_total.* [1-9]`));
    const dashboard = JSON.stringify(JSON.parse(pageText('deploy/workers/grafana.json')));
    for (const name of (dashboard + pageText(PAGE)).match(/netreel_\w+/g)!) expect(output).toContain(name);
    expect(JSON.parse(output.split('\n')[0]!)).toHaveProperty(
      /valueLocation: (.*)/.exec(pageText('deploy/workers/keda.yaml'))![1]!,
      expect.any(Number),
    );
  });

  it.each([
    ['submitter', 'worker'],
    ['submitter', 'reply'],
    ['worker', 'submit'],
  ])('the %s account can neither write %s keys nor read the journal', async (account, keys) => {
    const redis = await connectRedis(urlOf(join(folder, 'accounts'), account));
    const answers = await Promise.all(
      [redis.hset(`{netreel}:${keys}:x`, 'a', 1), redis.hget('netreel:runs', 'x'), redis.flushall()].map((answer) =>
        answer.catch(String),
      ),
    );
    redis.disconnect();
    for (const answer of answers) expect(answer).toMatch(/NOPERM/);
  });
});
