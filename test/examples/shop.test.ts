// The worked example does what its page says: a partition makes a customer pay twice, and the mended program does not.

import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const root = join(__dirname, '../..');
let folder: string;

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'netreel-shop-'));
  cpSync(join(root, 'examples/shop'), join(folder, 'shop'), { recursive: true,
    filter: (path) => !path.includes('node_modules') });
  const installed = spawnSync('npm', ['ci', '--prefer-offline', '--no-audit', '--no-fund', '--loglevel=error'],
    { cwd: join(folder, 'shop'), encoding: 'utf8' });
  expect(installed.stderr).toBe('');
}, 240_000);

afterAll(() => rmSync(folder, { recursive: true }));

/** What a scenario of the example prints, with its text changed. */
function run(file: string, change: (text: string) => string = (text) => text): string {
  const path = join(folder, 'shop', file);
  writeFileSync(path, change(readFileSync(path, 'utf8')));
  // Optimising compilers cost more than so short a run gains.
  return spawnSync(process.execPath, ['--liftoff-only', '--no-opt', join(root, 'netreel'), 'run', path],
    { encoding: 'utf8', env: { ...process.env, NETREEL_HOME: join(folder, 'home') } }).stdout;
}

it('charges what was ordered while all is well', () => {
  expect(run('shop.yaml')).toContain('50 orders at 100 cents, 5000 cents charged');
}, 240_000);

it('charges twice when the answer to a COMMIT is lost', () => {
  expect(run('paid-twice.yaml')).toContain('50 orders at 100 cents, 5100 cents charged');
}, 240_000);

it('re-executes a run without the flow cache to the same history', () => {
  const runs = join(folder, 'home', 'runs');
  const [reel = ''] = readdirSync(runs).filter((name) => name.endsWith('.reel')).sort();
  expect(spawnSync(process.execPath, [join(root, 'netreel'), 'verify', reel.replace('.reel', '')],
    { env: { ...process.env, NETREEL_HOME: join(folder, 'home') } }).status).toBe(0);
}, 240_000);

it('charges once with the mended program', () => {
  expect(run('paid-twice.yaml', (text) => text.replace('payments: payments.js', 'payments: payments-once.js')))
    .toContain('50 orders at 100 cents, 5000 cents charged');
}, 240_000);
