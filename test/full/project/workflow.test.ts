import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { ROOT, temporaryFolder } from '../../support/command.js';
import { ProjectFolder } from './folder.js';

const { parse } = createRequire(join(ROOT, 'packages/chaos/init/package.json'))('yaml');
const top = temporaryFolder();
const WORKFLOW = '.github/workflows/netreel.yml';
const COMPOSE = 'services: { web: { image: nginx, restart: always, ports: ["8080:80"] } }';
const hasActionlint = spawnSync('actionlint', ['--version']).status === 0;

async function repository(files: Record<string, string>) {
  const folder = new ProjectFolder(top, { 'compose.yaml': COMPOSE, ...files });
  await folder.run('git', ['init', '--quiet']);
  return folder;
}

/** With this file, init need not pack Netreel. */
const copyFor = (service: string) => ({ [`.${service}/netreel.tgz`]: '' });
const dependingOn = (specifier: string) => JSON.stringify({ devDependencies: { netreel: specifier } });

test.each([
  ['package-lock.json', '{ "packages": { "node_modules/netreel": {} } }', /npm ci\n.*npx --no netreel drill/s],
  ['pnpm-lock.yaml', 'packages:\n  netreel@file:n.tgz: {}', /pnpm install --frozen-lockfile\n.*pnpm exec netreel/s],
  ['yarn.lock', '"netreel@file:n.tgz":\n', /yarn install --frozen-lockfile\n.*yarn exec -- netreel drill/s],
  ['yarn.lock', '__metadata:\n"netreel@file:n.tgz":\n', /yarn install --immutable/],
])('installs the Netreel of %s', async (name, text, steps) => {
  const folder = await repository({ [name]: text, 'package.json': dependingOn('file:n.tgz') });
  await folder.init('--no-trial --ci github');
  expect(folder.read(WORKFLOW)).toMatch(steps);
  expect(existsSync(join(folder.path, '.github/netreel.tgz'))).toBe(false);
});

test.each(['file:../netreel.tgz', 'file:ignored.tgz'])('takes a copy where a runner lacks %s', async (specifier) => {
  const folder = await repository({
    'package-lock.json': '{ "packages": { "node_modules/netreel": {} } }',
    'package.json': dependingOn(specifier),
    '.gitignore': '*.tgz',
  });
  expect((await folder.init('--no-trial --ci github')).stdout).toContain('git add --force .github/netreel.tgz');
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
    await folder.init('compose.yaml more.yaml --profile app --images simulated --no-trial');
    printed = (await folder.init('--ci github')).stdout;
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
    const { stdout, status } = await folder.run(
      '../package/netreel',
      'drill --fault freeze --lasting 1s --parallel 0'.split(' '),
    );
    expect([stdout, status]).toEqual([expect.stringContaining(' passed, 0 failed'), 0]);
  });

  (hasActionlint ? it : it.skip)('passes actionlint', async () => {
    expect(await folder.run('actionlint', [WORKFLOW])).toMatchObject({ stdout: '', status: 0 });
  });
});

it('logs in to registries, and then caches no images', async () => {
  const folder = await repository({ 'compose.yaml': COMPOSE.replace('nginx', 'ghcr.io/shop/web') });
  folder.write(copyFor('github'));
  await folder.init('--no-trial --ci github');
  expect(folder.read(WORKFLOW)).toMatch(/packages: read.*GITHUB_TOKEN.*REGISTRY_PASSWORD.*compose pull/s);
  expect(folder.read(WORKFLOW)).not.toContain('actions/cache');
});

describe('a change of a project that builds its image', () => {
  /** Stands for Docker, whose images are files with the text of their Dockerfile. */
  const TOOLS = `npm() { :; }; apt-get() { :; }; netreel() { echo "$*"; }
docker() {
  case "$1 $2" in
    'compose build') ! grep -qx "$BROKEN" Dockerfile && cat Dockerfile $SOURCES >"$HOME/../shop-web" ;;
    'image inspect') test -e "../$3" ;;
    'tag '*) cp "../$2" "../$3" ;;
  esac
}`;

  async function changed(service: string, file: string) {
    const folder = await repository({
      'Dockerfile': 'FROM nginx:1',
      'compose.yaml': COMPOSE.replace('image: nginx', 'build: .'),
    });
    folder.write(copyFor(service));
    await folder.init(`--no-trial --ci ${service}`);
    const commit = 'git add -A && git -c user.name=a -c user.email=a@example.com commit -qm change';
    const history = `git checkout -qb main && ${commit} && git remote add origin . && git rev-parse HEAD
      git checkout -qb next && echo FROM nginx:2 >Dockerfile && ${commit}`;
    const target = (await folder.run('sh', ['-ec', history])).stdout.trim();
    const drills = async (lines: string[], variables: object) => {
      Object.assign(folder.env, { HOME: folder.path, ...variables });
      const { stdout } = await folder.run('bash', ['-ec', [TOOLS, ...lines].join('\n')]);
      return stdout.trim().split('\n');
    };
    return { folder, target, drills, job: parse(folder.read(file)) };
  }

  it('gets the upgrade on GitHub, with the images of both versions', async () => {
    const { folder, target, drills, job } = await changed('github', WORKFLOW);
    const steps = job.jobs.drill.steps.filter((step) => step.run && !/== 'schedule'/.test(step.if));
    const lines = steps.map(({ run }) => run);
    expect(await drills(lines, { UPGRADE_FROM: target })).toEqual([
      expect.stringMatching(/^drill --quick /),
      expect.stringContaining(`--upgrade-from ${target} --if-changed --old-image web=netreel-old:web `),
    ]);
    expect(['../netreel-old:web', '../shop-web'].map((image) => folder.read(image).trim())).toEqual([
      'FROM nginx:1',
      'FROM nginx:2',
    ]);
  });

  it("builds a merge request's target with its submodules, and leaves the checkout alone", async () => {
    const { folder, drills, job } = await changed('gitlab', '.gitlab-ci.yml');
    const history = `save() { git add -A; git -c user.name=a -c user.email=a@example.com commit -qm change; }
      (git init -q ../lib; cd ../lib; echo old >file; save)
      git -c protocol.file.allow=always submodule -q add "$PWD/../lib"
      save; git rev-parse HEAD; (cd lib; echo new >file; save); save; git checkout -q --detach; echo made >.env`;
    const base = (await folder.run('sh', ['-ec', history])).stdout.trim();
    const state = () => ['.git/logs/HEAD', '.git/modules/lib/HEAD', 'lib/file'].map((file) => folder.read(file));
    const before = state();
    const { script, rules } = job['netreel-drill'];
    const [, upgrade] = await drills(script, { CI_MERGE_REQUEST_DIFF_BASE_SHA: base, SOURCES: 'lib/file .env' });
    expect([rules[0].if, upgrade]).toEqual(['merge_request_event', base].map((text) => expect.stringContaining(text)));
    expect([folder.read('../netreel-old:web'), state()]).toEqual(['FROM nginx:2\nold\nmade\n', before]);
  });

  it('gets the quick drill if the target does not build, or is gone', async () => {
    const { drills, job } = await changed('gitlab', '.gitlab-ci.yml');
    for (const target of ['main', 'gone']) {
      const variables = { CI_DEFAULT_BRANCH: target, CI_COMMIT_BRANCH: 'next', BROKEN: 'FROM nginx:1' };
      expect(await drills(job['netreel-drill'].script, variables)).toEqual([
        expect.stringContaining('the upgrade is not drilled'),
        expect.stringMatching(/^drill --quick /),
      ]);
    }
  });

  it('gets it on GitLab, and the whole drill by a schedule', async () => {
    const { target, drills, job } = await changed('gitlab', '.gitlab-ci.yml');
    const { script } = job['netreel-drill'];
    const [, upgrade] = await drills(script, { CI_DEFAULT_BRANCH: 'main', CI_COMMIT_BRANCH: 'next' });
    expect(upgrade).toContain(`--upgrade-from ${target} --if-changed --old-image web=netreel-old:web `);
    expect(await drills(script, { CI_COMMIT_BRANCH: 'main', CI_PIPELINE_SOURCE: 'schedule' })).toEqual([
      'drill --junit drill.xml --html drill.html',
    ]);
  });
});

describe('for GitLab', () => {
  it('writes a job without Docker, whose script logs in and drills', async () => {
    const folder = await repository({});
    await folder.init('--no-trial --ci gitlab');
    const text = folder.read('.gitlab-ci.yml');
    expect(text).not.toContain('dind');
    const script = parse(text)['netreel-drill'].script.join('\n');
    Object.assign(folder.env, {
      HOME: folder.path,
      CI_PROJECT_DIR: '.',
      CI_DEFAULT_BRANCH: 'main',
      CI_COMMIT_BRANCH: 'main',
      CI_REGISTRY: 'registry.test',
      CI_REGISTRY_USER: 'ann',
      CI_REGISTRY_PASSWORD: 'x'.repeat(99),
    });
    expect((await folder.run('sh', ['-ec', `npm() { ls $3; }; netreel() { echo $*; }; ${script}`])).stdout).toBe(
      './.gitlab/netreel.tgz\ndrill --quick --junit drill.xml --html drill.html\n',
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
    folder.write(copyFor('gitlab'));
    expect((await folder.init('--no-trial --ci gitlab')).stdout).toContain('local: .gitlab/netreel.yml');
    expect(folder.read('.gitlab-ci.yml')).toBe('mine');
    expect(folder.read('.gitlab/netreel.yml')).not.toContain('rules:');
    expect(folder.read('.gitlab/netreel.yml')).toMatch(/dind.*docker:29-cli.*docker compose build.*netreel drill/s);
    expect((await folder.init('--ci gitlab')).stderr).toContain('overwrites nothing');
  });
});
