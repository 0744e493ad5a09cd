import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type ExploreFailed, explore } from '@netreel/library';
import { lastObject, netreel, temporaryFolder } from '../../support/command.js';
import { itInRelease } from '../../support/extent.js';
import { testImageStore } from '../../support/images/store.js';

const SCHEDULER = 'docker run test/go-scheduler scheduler';
const folder = temporaryFolder();
const home = join(folder, 'home');
const environment = { NETREEL_IMAGE_STORE: '' };

beforeAll(async () => {
  environment.NETREEL_IMAGE_STORE = await testImageStore('go-scheduler');
}, 600_000);
afterEach(() => jest.restoreAllMocks());

const typed = (...words: string[]) => netreel(words, { home, environment });

function scenario(name: string, keys: object): string {
  const file = join(folder, `${name}.yaml`);
  writeFileSync(file, JSON.stringify({ name, hosts: 1, images: 'real', ...keys }));
  return file;
}

it.each([
  ['coarse', 1, '0'],
  ['fine', 2, '0-1'],
])('with %s a Go program has %i cores, and others have two', async (interleaving, cores, list) => {
  const steps = [
    {
      host1: `${SCHEDULER} cores | grep -e ^cores -e Cpus_allowed_list`,
      expect: { stdout: `/^cores ${cores}\\sCpus_allowed_list:\\s${list}\\s*$/` },
    },
    { host1: 'docker run test/go-scheduler nproc', expect: { stdout: '2' } },
  ];
  expect(await typed('run', scenario('cores', { interleaving, steps }))).toMatchObject({ status: 0 });
});

it('a timer fires within 100 ms while another goroutine holds the only processor, and the run repeats', async () => {
  const steps = ['read', 'futex', 'epoll', 'libc-epoll', 'spin', 'clock'].map((holder) => ({
    host1: `${SCHEDULER} ${holder}`,
    expect: { stdout: '/^\\d\\d?\\s*$/' },
  }));
  const run = await typed('run', scenario('holders', { steps }));
  expect(run.stdout).not.toContain('✗');
  expect(run.status).toBe(0);
  expect(await netreel(['verify', 'last'], { home, environment, isCold: true })).toMatchObject({ status: 0 });
});

it('the monitor of an idle Go program hardly runs', async () => {
  const sleeps = async (interleaving: string) => {
    const steps = [{ host1: 'docker run --name idle test/go-scheduler scheduler idle' }];
    await typed('run', scenario('idle', { interleaving, steps }));
    return (await typed('strace', 'last', 'idle')).stdout.match(/ nanosleep\(/g)?.length ?? 0;
  };
  expect(await sleeps('coarse')).toBeLessThan((await sleeps('fine')) / 5);
});

describe('a search', () => {
  const keys = {
    explore: { kinds: ['delay'], quiet: '1s' },
    hosts: 2,
    steps: [
      { host1: 'docker run -d --name box test/go-scheduler sleep 1000' },
      { wait: '10s' },
      { host1: 'docker exec box scheduler cores', expect: { stdout: '/cores 1/' } },
    ],
  };
  const searched = (file: string, ...words: string[]) =>
    typed('explore', file, '--runs', '21', '--parallel', '0', '--no-record', '--out', join(folder, 'found'), ...words);

  it('finds what needs two cores, and writes a scenario that fails', async () => {
    const { status, stdout } = await searched(scenario('varied', keys));
    expect({ status, stdout }).toEqual({ status: 1, stdout: expect.stringContaining('has interleaving: fine') });
    const file = join(
      folder,
      'found',
      readdirSync(join(folder, 'found')).find((name) => name.endsWith('.yaml'))!,
    );
    expect(readFileSync(file, 'utf8')).toContain('\ninterleaving: fine\n');
    expect(await typed('run', file)).toMatchObject({ status: 1 });
  });

  itInRelease('gives two cores also to a program that runs only after a drawn step', async () => {
    const steps = [
      { host1: 'docker run -d --name box test/go-scheduler sleep 1000' },
      { wait: '10s' },
      { host1: 'docker exec box sh -c "test ! -e /hit || scheduler cores | grep -x \'cores 1\'"' },
    ];
    const drawn = { kinds: [], quiet: '1s', steps: [{ host1: 'docker exec box touch /hit' }] };
    const search = await searched(scenario('both', { ...keys, explore: drawn, steps }), '--json');
    expect(lastObject(search)).toMatchObject({ failures: [{ run: 21, schedule: [expect.anything()] }] });
  });

  it('reports a set-up that fails with two cores, without any fault', async () => {
    const [start, wait, cores] = keys.steps;
    const search = await searched(scenario('set-up', { ...keys, steps: [start, cores, wait] }), '--json');
    expect(search.status).toBe(1);
    expect(lastObject(search)).toMatchObject({ runs: 21, failures: [{ drawn: 0 }] });
  });

  itInRelease('of a function finds what needs two cores, and says so in the schedule to repeat', async () => {
    jest.replaceProperty(process, 'env', { ...process.env, ...environment, NETREEL_HOME: home });
    const failed = await explore(
      async (lab) => {
        await lab.hosts[0]!.run('docker run -d --name box test/go-scheduler sleep 1000');
        await lab.wait('10s');
        await lab.hosts[0]!.run('docker exec box scheduler cores | grep "cores 1"');
      },
      { runs: 21, lab: { hosts: 2, images: 'real' }, explore: keys.explore },
    ).catch((error: unknown) => error);
    expect((failed as ExploreFailed).findings).toMatchObject([{ again: expect.stringContaining('"fine"') }]);
  });

  itInRelease('keeps the interleaving that the scenario states', async () => {
    expect(await searched(scenario('stated', { ...keys, interleaving: 'coarse' }))).toMatchObject({ status: 0 });
  });
});
