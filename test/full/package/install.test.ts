// The npm package as people get it: packed or from git, installed beside the checkout, with nothing but npm there.

import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findServer } from '@netreel/runtime';
import { itInRelease } from '../../support/extent.js';
import { describeOrdinaryUser } from './ordinary-user.js';
import { ROOT, emptyProject, folder, lastLine, packageOf, project, run, tarball } from './projects.js';

const COMMAND = join('node_modules', '.bin', 'netreel');
const TOUR = join('node_modules', 'netreel', 'tour.yaml');

function historyOf(place: string, args: readonly string[], more?: Readonly<Record<string, string>>): string {
  const outcome = JSON.parse(lastLine(run(place, 'npx', ['netreel', 'run', ...args, '--json'], more))) as {
    verdict: string;
    history: string;
  };
  expect(outcome.verdict).toBe('held');
  return outcome.history;
}

/** The library, asked for by either kind of module. */
function expectLibrary(place: string): void {
  const test =
    'startLab({ hosts: 1, seed: 3 }).then(async (lab) => { '
    + 'process.stdout.write(await lab.hosts[0].run("echo made | tr a-z A-Z")); await lab.end(); })';
  expect(run(place, 'node', ['-e', `const { startLab } = require('netreel'); ${test}`])).toBe('MADE\n');
  expect(run(place, 'node', ['--input-type=module', '-e', `import { startLab } from 'netreel'; ${test}`])).toBe(
    'MADE\n',
  );
}

describe('from a tarball', () => {
  let place: string;
  beforeAll(() => {
    place = project('tarball', tarball());
  });

  it('plays the tour', () => {
    expect(historyOf(place, [TOUR])).toMatch(/^sha256:/);
    // Nothing is written beside the code: the next installation would take it away.
    expect(existsSync(join(place, 'node_modules', 'netreel', '.netreel'))).toBe(false);
    expect(readdirSync(place)).toContain('.netreel');
  });

  let history: string;

  it('verifies a run', () => {
    writeFileSync(join(place, 'ping.yaml'), 'hosts: 1\nsteps: [host1: docker run busybox ping -c 1 192.168.65.11]\n');
    history = historyOf(place, ['ping.yaml']);
    expect(run(place, COMMAND, ['verify', 'last'])).toContain('every one equal');
  });

  const [redis, nats] = [findServer('redis'), findServer('nats')];
  (redis === undefined || nats === undefined ? it.skip : it)('repeats that run over several processes', () => {
    expect(
      historyOf(place, ['ping.yaml', '--mode', 'processes'], {
        ...redis!.environment,
        NETREEL_REDIS_SERVER: redis!.file,
        NETREEL_NATS_SERVER: nats!.file,
      }),
    ).toBe(history);
  });

  it('has the library', () => expectLibrary(place));

  describeOrdinaryUser(() => place);

  it.each(['yaml', 'commander', 'preact', '@xterm/xterm'])('has the version and the notice of %s', (name) => {
    const notices = readFileSync(join(place, 'node_modules/netreel/dist/THIRD-PARTY-NOTICES.txt'), 'utf8');
    expect(notices.split(/^={80}\n/m).find((notice) => notice.startsWith(`${name}@`))).toMatch(
      /@\d+\.\d+\.\d+ [^]*Copyright[^]*Permission/,
    );
  });

  it("compiles checks of one's own, and gives them what they import", () => {
    writeFileSync(
      join(place, 'checks.ts'),
      "import { LabFold } from '@netreel/views';\n"
        + 'export const known = (lab: LabFold): string | undefined => '
        + "lab instanceof LabFold ? undefined : 'another';\n",
    );
    writeFileSync(join(place, 'own.yaml'), 'hosts: 1\nalways: [checks.ts#known]\nsteps: [{ host1: date }]\n');
    expect(run(place, COMMAND, ['run', 'own.yaml'])).toContain('2 checks held, 0 failed');
  });

  /** A copy of an example in the project: its runner finds netreel as an installed package. */
  const example = (name: string): string => {
    cpSync(join(ROOT, 'examples/library', name), join(place, name), { recursive: true });
    return join(place, name);
  };

  it('runs the example for Jest', () => {
    const jest = join(packageOf('jest', '.'), 'bin/jest.js');
    run(example('jest'), 'node', [jest, '--json', '--outputFile=result.json']);
    expect(JSON.parse(readFileSync(join(place, 'jest/result.json'), 'utf8'))).toMatchObject({ numPassedTests: 1 });
  });

  it('runs the example for Vitest', () => {
    const vitest = packageOf('vitest', 'test/full/examples');
    const at = example('vitest');
    mkdirSync(join(at, 'node_modules'));
    symlinkSync(vitest, join(at, 'node_modules/vitest'));
    expect(run(at, 'node', [join(vitest, 'vitest.mjs'), 'run'])).toMatch(/Tests +1 passed \(1\)/);
  });

  it('runs the example for node:test', () => {
    expect(run(example('node-test'), 'node', ['--test'])).toMatch(/^. pass 1$/m);
  });
});

/** Without the optional package, too, which only `--mode processes` uses. */
function expectAdded(name: string, command: string, args: readonly string[]): void {
  const place = emptyProject(name);
  run(place, command, [...args, tarball()]);
  expectLibrary(place);
  expect(run(place, COMMAND, ['ls'])).toContain('lab');
}

itInRelease('is added by pnpm', () => {
  expectAdded('pnpm', 'node', [join(ROOT, '.netreel/tools/node_modules/pnpm/bin/pnpm.cjs'), 'add', '--no-optional']);
});

(spawnSync('yarn', ['--version']).status === 0 ? itInRelease : it.skip)('is added by yarn', () => {
  expectAdded('yarn', 'yarn', ['add', '--ignore-optional']);
});

itInRelease('installs from git, without pnpm, and has types for both kinds of module', () => {
  const source = join(folder, 'source');
  run(folder, 'git', ['clone', '--quiet', '--depth', '1', `file://${ROOT}`, source]);
  const place = project('git', `git+file://${source}`);
  expect(historyOf(place, [TOUR])).toMatch(/^sha256:/);
  expect(readFileSync(join(place, 'node_modules/netreel/dist/index.d.ts'), 'utf8')).not.toContain('@netreel/');
  const test =
    "import { type Lab, startLab } from 'netreel';\n"
    + "export const started: Promise<Lab> = startLab({ hosts: 2, images: { app: (sys) => sys.run(['date']) } });\n";
  for (const name of ['module.mts', 'script.cts']) writeFileSync(join(place, name), test);
  writeFileSync(
    join(place, 'tsconfig.json'),
    JSON.stringify({
      compilerOptions: {
        noEmit: true,
        strict: true,
        skipLibCheck: false,
        target: 'es2022',
        module: 'node16',
        types: ['node'],
        typeRoots: [join(ROOT, 'node_modules/@types')],
      },
    }),
  );
  expect(run(place, 'node', [join(ROOT, 'node_modules/typescript/bin/tsc'), '-p', '.', '--pretty', 'false'])).toBe('');
});

it('says in the examples how to install what the release has', () => {
  const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as { version: string };
  expect(readFileSync(join(ROOT, 'examples/README.md'), 'utf8')).toContain(`netreel-${version}.tgz`);
});
