import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '../../support/command.js';
import { ProjectFolder } from './folder.js';

const top = temporaryFolder();
const WORKFLOW = '.github/workflows/netreel.yml';
const COMPOSE = 'services: { web: { image: nginx, restart: always, ports: ["8080:80"] } }';
const hasActionlint = spawnSync('actionlint', ['--version']).status === 0;

async function repository(files: Record<string, string>) {
  const folder = new ProjectFolder(top, { 'compose.yaml': COMPOSE, ...files });
  await folder.run('git', ['init', '--quiet']);
  return folder;
}

const dependingOn = (specifier: string) => JSON.stringify({ devDependencies: { netreel: specifier } });

test.each([
  ['package-lock.json', '{ "packages": { "node_modules/netreel": {} } }', /npm ci\n.*npx --no netreel drill/],
  ['pnpm-lock.yaml', 'packages:\n  netreel@file:n.tgz: {}', /pnpm install --frozen-lockfile\n.*pnpm exec netreel/],
  ['yarn.lock', '"netreel@file:n.tgz":\n', /yarn install --frozen-lockfile\n.*yarn exec -- netreel drill/],
  ['yarn.lock', '__metadata:\n"netreel@file:n.tgz":\n', /yarn install --immutable/],
])('installs the Netreel of %s', async (name, text, steps) => {
  const folder = await repository({ [name]: text, 'package.json': dependingOn('file:n.tgz') });
  await folder.netreel('init --no-trial --ci github');
  expect(folder.read(WORKFLOW)).toMatch(steps);
  expect(existsSync(join(folder.path, '.github/netreel.tgz'))).toBe(false);
});

test.each(['file:../netreel.tgz', 'file:ignored.tgz'])('takes a copy where a runner lacks %s', async (specifier) => {
  const folder = await repository({
    'package-lock.json': '{ "packages": { "node_modules/netreel": {} } }',
    'package.json': dependingOn(specifier),
    '.gitignore': '*.tgz',
  });
  expect((await folder.netreel('init --no-trial --ci github')).stdout).toContain('git add --force .github/netreel.tgz');
  expect(folder.read(WORKFLOW)).not.toMatch(/npx|npm ci/);
});

describe('a project without package.json, whose scenario is there already', () => {
  let folder: ProjectFolder;
  let printed: string;
  beforeAll(async () => {
    folder = await repository({
      '.gitignore': '.env',
      '.env': 'TAG=1',
      'Dockerfile': 'FROM busybox\nCMD true',
      'more.yaml': 'services: { job: { build: ., profiles: [app], environment: [TAG, SECRET] } }',
    });
    folder.env['SECRET'] = 'sesame';
    await folder.netreel('init compose.yaml more.yaml --profile app --images simulated --no-trial');
    printed = (await folder.netreel('init --ci github')).stdout;
  });

  it('builds that project, and drills its real images', () => {
    expect(folder.read(WORKFLOW)).toContain('docker compose -f compose.yaml -f more.yaml --profile app build');
    expect(folder.read(WORKFLOW)).toMatch(/run: netreel drill .*--markdown "\$GITHUB_STEP_SUMMARY" --images real\n/);
  });

  it('names what a runner lacks, and writes no value of it', () => {
    expect(printed).toContain('The project reads .env, which a checkout lacks');
    expect(printed).toContain('takes SECRET from your shell');
    expect(folder.read(WORKFLOW)).not.toContain('sesame');
  });

  it('gets a copy of Netreel that drills', async () => {
    await folder.run('tar', ['-xzf', '.github/netreel.tgz', '-C', '..']);
    const { stdout, status } = await folder.run('../package/netreel', ['drill', '--fault', 'freeze']);
    expect([stdout, status]).toEqual([expect.stringContaining('None of 1 cell failed'), 0]);
  });

  (hasActionlint ? it : it.skip)('passes actionlint', async () => {
    expect(await folder.run('actionlint', [WORKFLOW])).toMatchObject({ stdout: '', status: 0 });
  });
});

it('logs in to registries, and then caches no images', async () => {
  const folder = await repository({ 'compose.yaml': COMPOSE.replace('nginx', 'ghcr.io/shop/web') });
  await folder.netreel('init --no-trial --ci github');
  expect(folder.read(WORKFLOW)).toMatch(/packages: read.*GITHUB_TOKEN.*REGISTRY_PASSWORD.*compose pull/s);
  expect(folder.read(WORKFLOW)).not.toContain('actions/cache');
});

describe('for GitLab', () => {
  it('writes a job without Docker, whose script logs in and drills', async () => {
    const folder = await repository({});
    await folder.netreel('init --no-trial --ci gitlab');
    const text = folder.read('.gitlab-ci.yml');
    expect(text).not.toContain('dind');
    const script = /script:\n((?: {4}- .*\n)+)/.exec(text)![1]!.replaceAll('    - ', '');
    Object.assign(folder.env, {
      HOME: folder.path,
      CI_PROJECT_DIR: '.',
      CI_REGISTRY: 'registry.test',
      CI_REGISTRY_USER: 'ann',
      CI_REGISTRY_PASSWORD: 'x'.repeat(99),
    });
    expect((await folder.run('sh', ['-ec', `npm() { ls $3; }; netreel() { echo $*; }; ${script}`])).stdout).toBe(
      './.gitlab/netreel.tgz\ndrill --junit drill.xml --html drill.html\n',
    );
    expect(JSON.parse(folder.read('.docker/config.json'))).toEqual({
      auths: { 'registry.test': { auth: btoa(`ann:${'x'.repeat(99)}`) } },
    });
  });

  it('leaves an existing pipeline alone, and builds in Docker', async () => {
    const folder = await repository({
      '.gitlab-ci.yml': 'mine',
      'Dockerfile': 'FROM nginx',
      'compose.yaml': COMPOSE.replace('image: nginx', 'build: .'),
    });
    expect((await folder.netreel('init --no-trial --ci gitlab')).stdout).toContain('local: .gitlab/netreel.yml');
    expect(folder.read('.gitlab-ci.yml')).toBe('mine');
    expect(folder.read('.gitlab/netreel.yml')).toMatch(/dind.*docker:29-cli.*docker compose build.*netreel drill/s);
    expect((await folder.netreel('init --ci gitlab')).stderr).toContain('overwrites nothing');
  });
});
