// Sends scenarios through the paths that execute them, and compares each result with that of one process.

import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type { Outcome } from '@netreel/lab';
import { Cluster, describeWithServers } from '../../support/cluster.js';
import { type Ended, ROOT, lastObject, netreel, temporaryFolder } from '../../support/command.js';
import { turnOf } from '../../support/extent.js';
import { testImageStore } from '../../support/images/store.js';
import { Started, stopAll } from '../workers/processes.js';
import { FINDINGS } from './findings.js';

const { parseDocument } = createRequire(join(ROOT, 'packages/labs/scenario/package.json'))('yaml');

export const MIXED = 'test/full/examples/mixed';
export const TRIALS = 'test/support/images/trials';

/** Over processes each window is an exchange on NATS, so half a minute of bulk TCP can take a quarter of an hour. */
const PATH_LIMIT_MS = 3_600_000;

/** The test image of each scenario that needs one. The trials include the examples that are only lists of steps. */
export const IMAGES: Readonly<Record<string, string>> = {
  [`${MIXED}/real-image.yaml`]: 'musl',
  ...Object.fromEntries(FINDINGS.map(([name, image]) => [`examples/anomalies/${name}.yaml`, image])),
  'examples/experiments/etcd-failover.yaml': 'etcd',
  'examples/experiments/etcd-regions.yaml': 'etcd',
  'examples/experiments/postgres-standby.yaml': 'postgres',
  [`${TRIALS}/etcd.yaml`]: 'etcd',
  [`${TRIALS}/etcd-lock.yaml`]: 'etcd',
  [`${TRIALS}/keepalived.yaml`]: 'keepalived',
  [`${TRIALS}/playwright.yaml`]: 'playwright',
  [`${TRIALS}/sentinel.yaml`]: 'redis',
};

export const scenariosIn = (part: string): string[] =>
  readdirSync(join(ROOT, part))
    .filter((name) => name.endsWith('.yaml') && !name.includes('compose'))
    .map((name) => `${part}/${name}`);

/** A scenario that has run in one process. */
interface Subject {
  readonly first: Outcome;
  readonly text: string;
  /** The words that run it again. */
  readonly run: readonly string[];
  call(words: readonly string[], environment?: NodeJS.ProcessEnv, home?: string): Promise<Ended>;
}

const folder = temporaryFolder();
const homes = join(folder, 'homes');
let cluster: Cluster;

const PATHS: Readonly<Record<string, (subject: Subject) => Promise<void>>> = {
  async 'processes'({ first, run, call }) {
    expectSame(outcomeOf(await call([...run, '--mode', 'processes'])), first);
  },
  async 'sweep'({ first, run, call }) {
    const ended = await call([...run, '--sweep', 'point=1,2', '--parallel', '1'], { NODE_DEBUG: 'netreel' });
    const { runs } = outcomeOf<{ runs: Outcome[] }>(ended);
    expect(runs).toHaveLength(2);
    for (const each of runs) expectSame(each, first);
    expect(ended.stderr).toContain('a run continued a start');
  },
  async 'worker'({ first, run, call }) {
    expectSame(outcomeOf(await call([...run, '--on', cluster.url('redis'), '--with-secrets'])), first);
  },
  async 'verify'({ first, call }) {
    expect(await call(['verify', first.run])).toMatchObject({ status: 0 });
  },
  async 'fork'({ first, call }) {
    // A step that is added while a workload settles would prolong the measures.
    const isSettling = first.measures !== undefined && first.checks.some(({ evidence }) => evidence);
    const middle = isSettling ? '1s' : `${Math.ceil(first.virtualNs / 2e6)}ms`;
    expectSame(outcomeOf(await call(['fork', first.run, '--at', middle, '--add', 'wait: 1ms', '--json'])), first);
  },
  async 'rerun'({ first, call }) {
    expectSame(outcomeOf(await call(['rerun', first.run, '--json'])), first);
  },
  async 'export and import'({ first, call }) {
    const reel = join(homes, 'exported.reel');
    expect(await call(['export', first.run, '--reel', reel, '--with-secrets'])).toMatchObject({ status: 0 });
    expect(await call(['import', reel], {}, 'importer')).toMatchObject({ status: 0 });
    expectSame(outcomeOf(await call(['rerun', first.run, '--trust', '--json'], {}, 'importer')), first);
  },
};

/** A mixed scenario takes all paths. An example takes one, and the next one after each release. */
function pathsOf(file: string): string[] {
  const names = Object.keys(PATHS);
  return file.startsWith(MIXED) ? names : [names[turnOf(file, names.length)]!];
}

/** `files` count from the repository's root. */
export function describePaths(files: readonly string[]): void {
  describeWithServers('as in one process', () => {
    beforeAll(async () => {
      for (const part of [MIXED, TRIALS, 'examples', 'scenarios', 'tour.yaml']) {
        cpSync(join(ROOT, part), join(folder, part), {
          recursive: true,
          filter: (path) => !path.endsWith('node_modules'),
        });
      }
      cluster = await Cluster.start(folder);
      const words = ['worker', '--redis', cluster.url('redis'), '--parallel', '1'];
      await new Started(words, join(folder, 'worker')).prints('worker ready');
    });
    afterAll(async () => {
      await stopAll();
      await cluster.stop();
    });

    describe.each(files)('%s', (file) => {
      let subject: Subject;
      beforeAll(async () => {
        subject = await runInOneProcess(file);
      });
      afterAll(() => rmSync(homes, { recursive: true, force: true }));

      it.each(pathsOf(file))('%s', (name) => PATHS[name]!(subject), PATH_LIMIT_MS);
    });
  });
}

async function runInOneProcess(file: string): Promise<Subject> {
  const path = join(folder, file);
  const cwd = dirname(path);
  const text = readFileSync(path, 'utf8');
  writeFileSync(path, withEqualPoints(text));
  writeFileSync(join(cwd, 'shared.txt'), 'shared');
  if (existsSync(join(cwd, 'package.json')))
    execFileSync('npm', ['install', '--prefer-offline', '--no-audit'], { cwd });
  const image = IMAGES[file];
  const store = image === undefined ? {} : { NETREEL_IMAGE_STORE: await testImageStore(image) };
  const call: Subject['call'] = (words, environment, home = 'own') =>
    netreel(words, { home: join(homes, home), environment: { ...store, ...environment } });
  const run = ['run', path, '--json', ...(text.includes('${image}') ? ['--var', `image=test/${image!}`] : [])];
  const first = outcomeOf(await call(run));
  // A run whose set-up fails would agree on every path, and show nothing.
  const failedSteps = first.checks.filter(({ kind, undecided }) => kind === 'step' && undecided === undefined);
  if (!file.endsWith('paid-twice.yaml')) expect(failedSteps).toEqual([]);
  return { first, text, run, call };
}

/**
 * Reduces a sweep to one point, and adds the variable `point`, which changes only the name. A sweep of a lab with
 * shared files copies its start, however cheap that is.
 */
function withEqualPoints(text: string): string {
  const document = parseDocument(text);
  const { vars = {}, sweep: { seed: _seeds, ...swept } = {} } = document.toJS() as Record<
    string,
    Record<string, unknown[]>
  >;
  const firsts = Object.fromEntries(Object.entries(swept).map(([name, [value]]) => [name, value]));
  document.delete('sweep');
  document.set('vars', { ...firsts, ...vars, point: 0 });
  document.set('name', 'point ${point}');
  if (!document.has('share')) document.set('share', 'shared.txt');
  return document.toString({ lineWidth: 0 });
}

function outcomeOf<T = Outcome>(ended: Ended): T {
  if ((ended.status !== 0 && ended.status !== 1) || ended.stdout === '')
    throw new Error(`status ${ended.status}: ${ended.stderr.slice(-3000)}`);
  return lastObject<T>(ended);
}

function expectSame(outcome: Outcome, first: Outcome): void {
  const compared = ({ verdict, checks, measures, workloads, ways, caveats, history }: Outcome) => ({
    verdict,
    checks,
    measures,
    workloads,
    ways,
    caveats,
    history,
  });
  expect(compared(outcome)).toEqual(compared(first));
}
