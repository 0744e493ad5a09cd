// The export of a scenario's run has that run's result, wherever it is written.

import { mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Outcome } from '@netreel/lab';
import { lastObject, netreel, startConsole, temporaryFolder } from '../../support/command.js';

const folder = temporaryFolder();
const call = (...words: string[]) => netreel(words, { home: join(folder, 'home') });
const outcomeOf = async <T = Outcome>(...words: string[]) => lastObject<T>(await call(...words, '--json'));
const resultOf = ({ verdict, seed, checks, measures, history }: Outcome) => ({
  verdict,
  seed,
  checks,
  measures,
  history,
});

const FILES = {
  'lab.yaml': `
vars: { word: kept }
hosts: 1
share: data
steps:
  - host1: docker run -d --name web -p 80:80 nginx
  - { host1: docker version, expect: { stdout: '28.' } }
  - workload: { name: users, from: host1, to: 'http://localhost/', rate: 2/s, for: 4s }
  - { host1: cat /data/word, expect: { stdout: '\${word}' } }
  - { repeat: 2, do: [{ wait: 1s }] }
  - fault: { kill: web }
eventually: [checks.js#sound]
availability: [{ of: users, atLeast: 99% }]
measure:
  failures: { workload: users, take: failures, at-most: 1 }
`,
  'checks.js': 'export function sound() {}\n',
  'data/word': 'kept',
  'search.yaml': `
hosts: 1
share: data
steps:
  - host1: docker run -d --name web -v /data:/data nginx
  - wait: 5s
  - host1: docker exec web cat /data/word
explore: { kinds: [freeze, kill] }
`,
  'secret.yaml': 'hosts: 1\nsteps:\n  - host1: docker run -d -e DB_PASSWORD=hunter2hunter2 nginx\n',
};
const file = join(folder, 'project/lab.yaml');

beforeAll(() => {
  mkdirSync(join(folder, 'project/data'), { recursive: true });
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, 'project', name), text);
});

async function again(run: string, ...words: string[]): Promise<Outcome> {
  const copy = join(folder, `${run}.yaml`);
  expect(await call('export', run, '--scenario', copy)).toMatchObject({ status: 0, stderr: '' });
  return outcomeOf('run', copy, ...words);
}

it('has the options of a run, also of its rerun and of its own run', async () => {
  const first = await outcomeOf('run', file, '--seed', '7', '--engine', '28', '--var', 'word=other');
  const failed = first.checks.filter(({ held }) => !held).map(({ name }) => name);
  expect(failed).toEqual([/cat/, /availability/, /failures/].map((name) => expect.stringMatching(name)));
  const second = await again((await outcomeOf('rerun', first.run)).run);
  expect(resultOf(second)).toEqual(resultOf(first));
  expect(resultOf(await again(second.run))).toEqual(resultOf(first));
});

it('is one point of a sweep', async () => {
  const sweep = ['--sweep', 'word=kept,other', '--parallel', '1'];
  const { runs } = await outcomeOf<{ runs: Outcome[] }>('run', file, ...sweep);
  expect(runs).toHaveLength(2);
  for (const point of runs) expect(resultOf(await again(point.run))).toEqual(resultOf(point));
});

it('has the failure of a finding, whose file lies in another folder', async () => {
  await call('explore', join(folder, 'project/search.yaml'), '--first', '--runs', '20', '--parallel', '0');
  const found = await outcomeOf('rerun', 'last');
  expect(found.verdict).toBe('failed');
  expect(resultOf(await again(found.run))).toEqual(resultOf(found));
});

it('has secrets only on request', async () => {
  const { run } = await outcomeOf('run', join(folder, 'project/secret.yaml'));
  const exported = async (name: string, ...words: string[]) => {
    const { status } = await call('export', run, '--scenario', join(folder, name), ...words);
    return status === 0 && readFileSync(join(folder, name), 'utf8');
  };
  expect(await exported('refused.yaml')).toBe(false);
  expect(await exported('masked.yaml', '--without-secrets')).toContain('DB_PASSWORD=**************');
  expect(await exported('whole.yaml', '--with-secrets')).toContain('DB_PASSWORD=hunter2hunter2');
});

it("the console's list of searches has a finding's secrets only on request", async () => {
  const file = join(folder, 'project/search-secret.yaml');
  const steps = [
    { host1: 'docker run -d --name web -p 8080:80 --label hunter2hunter2 nginx' },
    { workload: { name: 'users', from: 'host2', to: 'http://host1:8080/', rate: '5/s', for: '10s' } },
    { wait: '12s' },
  ];
  // Only the shared folder shows that the label is a secret.
  mkdirSync(join(folder, 'project/settings'));
  writeFileSync(join(folder, 'project/settings/app.env'), 'SIGNING=hunter2hunter2\n');
  const search = { hosts: 2, share: 'settings', steps, availability: [{ of: 'users' }], explore: { kinds: ['kill'] } };
  writeFileSync(file, JSON.stringify(search));
  const found = await outcomeOf('explore', file, '--first', '--runs', '20', '--parallel', '0', '--no-record');
  expect(found).toMatchObject({ failures: [{}] });
  const showsSecret = async (...words: string[]) => {
    const { address, stop } = await startConsole(words, { home: join(folder, 'home') });
    const headers = { 'x-netreel-token': address.hash.slice(1) };
    const text = await (await fetch(`${address.origin}/api/searches`, { headers })).text().finally(stop);
    expect(text).toContain('search-secret');
    return text.includes('hunter2');
  };
  expect([await showsSecret(), await showsSecret('--with-secrets')]).toEqual([false, true]);
  // Earlier releases did not say which findings have secrets.
  const searches = join(folder, 'home/explore/searches');
  for (const path of readdirSync(searches).map((name) => join(searches, name))) {
    const text = readFileSync(path, 'utf8').replaceAll('--label ', '-e DB_PASSWORD=');
    writeFileSync(path, text.replaceAll(/,"hasSecrets":\w+/g, ''));
  }
  expect(await showsSecret()).toBe(false);
});
