// The npm package as people get it: packed or from git, installed beside the checkout, with nothing but npm there.

import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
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

  it('plays the tour in one process where the servers are missing', () => {
    const printed = run(place, COMMAND, ['tour'], { NETREEL_REDIS_SERVER: join(place, 'none') });
    expect(printed).toMatch(/in this one process, since separate ones need redis-server[^]*equal, byte for byte/);
  });

  let history: string;

  it('verifies a run', () => {
    writeFileSync(join(place, 'ping.yaml'), 'hosts: 1\nsteps: [host1: docker run busybox ping -c 1 192.168.65.11]\n');
    history = historyOf(place, ['ping.yaml']);
    expect(run(place, COMMAND, ['verify', 'last'])).toContain('every one equal');
  });

  it("writes a run's page from the library", () => {
    run(place, 'node', ['-e', "require('netreel').runScenario('ping.yaml', { html: 'ping.html' })"]);
    expect(readFileSync(join(place, 'ping.html'), 'utf8')).toContain('<script type="text/plain" id="data">');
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

  it('explains a rule with its example', () => {
    expect(run(place, COMMAND, ['explain', 'restart-limit'])).toMatch(/^ {4}\+ +restart: unless-stopped$/m);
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

  /** A copy of an example in the project, with its other packages: its runner finds netreel as an installed package. */
  const example = (name: string, packages: Readonly<Record<string, string>> = {}): string => {
    const at = join(place, name);
    cpSync(join(ROOT, 'examples/library', name), at, { recursive: true });
    for (const [each, target] of Object.entries(packages)) {
      mkdirSync(dirname(join(at, 'node_modules', each)), { recursive: true });
      symlinkSync(target, join(at, 'node_modules', each));
    }
    return at;
  };

  /** What the compiler says of the example's TypeScript, by the declarations in the package. */
  const complaintsAbout = (at: string): string => {
    const settings = '--noEmit --strict --skipLibCheck --target es2022 --module nodenext --types node --pretty false';
    const sources = readdirSync(at).filter((name) => name.endsWith('.ts'));
    const words = [...settings.split(' '), '--typeRoots', join(ROOT, 'node_modules/@types'), ...sources];
    return run(at, 'node', [join(ROOT, 'node_modules/typescript/bin/tsc'), ...words]);
  };

  it('compiles and runs the examples for Jest', () => {
    const jest = packageOf('jest', '.');
    const globals = ['@jest/core', 'jest-runtime', '@jest/globals'].reduce((from, name) => packageOf(name, from), jest);
    const at = example('jest', { '@swc/jest': packageOf('@swc/jest', '.'), '@jest/globals': globals });
    expect(complaintsAbout(at)).toBe('');
    run(at, 'node', [join(jest, 'bin/jest.js'), '--json', '--outputFile=result.json']);
    expect(JSON.parse(readFileSync(join(at, 'result.json'), 'utf8'))).toMatchObject({ numPassedTests: 2 });
  });

  it('compiles and runs the examples for Vitest', () => {
    const vitest = packageOf('vitest', 'test/full/examples');
    const at = example('vitest', { vitest });
    expect(complaintsAbout(at)).toBe('');
    expect(run(at, 'node', [join(vitest, 'vitest.mjs'), 'run'])).toMatch(/Tests +2 passed \(2\)/);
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
  expectAdded('pnpm', 'node', [join(ROOT, '.netreel/tools/node_modules/pnpm/bin/pnpm.mjs'), 'add', '--no-optional']);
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
