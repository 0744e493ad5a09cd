import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, netreelSync, temporaryFolder } from '../../support/command.js';

const top = temporaryFolder();
const folder = join(top, 'guestbook');

const netreel = (...words: readonly string[]) => netreelSync(words, { home: join(top, 'home'), cwd: folder });

test('init leads from the example to a drill that finds its flaw, whose cell shows the fix', () => {
  cpSync(join(ROOT, 'examples/guestbook'), folder, { recursive: true });
  writeFileSync(join(folder, 'package-lock.json'), '{ "packages": { "node_modules/netreel": {} } }');
  const { stdout } = netreel('init', '--images', 'simulated', '--ci', 'github');
  expect(stdout).toMatch(/web +host1 +simulated .*http:\/\/host1:8080\/\napi +host1 +your code/);
  expect(readFileSync(join(folder, '.github/workflows/netreel.yml'), 'utf8')).toMatch(
    /npm ci\n.*npx --no netreel drill --quick --junit/s,
  );
  const scenario = readFileSync(join(folder, 'netreel.yaml'), 'utf8');
  expect(scenario).toContain('project: guestbook');
  expect(netreel('init')).toMatchObject({ status: 2, stderr: expect.stringContaining('netreel.yaml exists') });
  expect(readFileSync(join(folder, 'netreel.yaml'), 'utf8')).toBe(scenario);
  writeFileSync(join(folder, 'netreel.yaml'), scenario.replace(/^defaults: .*\n/m, ''));
  expect(netreel('init', '--update').stdout).toContain('Wrote defaults: 3');
  expect(readFileSync(join(folder, 'netreel.yaml'), 'utf8')).toBe(scenario);

  const drill = netreel(...'drill --service redis --fault kill --within 10s --parallel 0 --json'.split(' '));
  expect(drill.status).toBe(1);
  const {
    cells: [cell],
  } = JSON.parse(drill.stdout) as { cells: [{ file: string; run: string }] };

  expect(netreel('run', cell.file).status).toBe(1);
  writeFileSync(join(folder, 'compose.override.yaml'), 'services: {redis: {command: redis-server --appendonly yes}}');
  expect(netreel('run', cell.file).status).toBe(0);
  for (const name of ['compose.yaml', 'compose.override.yaml', 'nginx.conf', 'api']) {
    rmSync(join(folder, name), { recursive: true });
  }
  expect(netreel('verify', cell.run).status).toBe(0);
}, 600_000);
