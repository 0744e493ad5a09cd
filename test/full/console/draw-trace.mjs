// Redraws docs/diagnose/trace.png in the console:
//
//   node test/full/console/draw-trace.mjs "$(command -v chromium)"

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { chromium } from 'playwright-core';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
const SCENARIO = 'scenarios/gallery/cloud-swarm-with-a-closed-port.yaml';

async function addressIn(output) {
  for await (const line of createInterface({ input: output })) {
    const [address] = /http:\/\/127\.0\.0\.1:\S+/.exec(line) ?? [];
    if (address !== undefined) return address;
  }
  throw new Error('the console has printed no address');
}

const browser = await chromium.launch({ executablePath: process.argv[2] });
const home = mkdtempSync(join(tmpdir(), 'netreel-picture-'));
const server = spawn('./netreel', ['console', SCENARIO], {
  cwd: ROOT,
  env: { ...process.env, NETREEL_HOME: home },
  stdio: ['ignore', 'pipe', 'inherit'],
});
const ended = once(server, 'exit');
try {
  const page = await browser.newPage({ viewport: { width: 1200, height: 640 }, deviceScaleFactor: 2 });
  await page.goto(await addressIn(server.stdout));
  await page.getByRole('slider').press('End');
  await page.getByRole('tab', { name: 'Trace' }).click();
  await page.getByLabel('Sender').selectOption('client');
  await page.getByLabel('Container', { exact: true }).selectOption('web');
  await page.getByText('does not allow').waitFor();
  await page.locator('.map').screenshot({ path: join(ROOT, 'docs/diagnose/trace.png') });
} finally {
  server.kill('SIGINT');
  await Promise.all([browser.close(), ended]);
  rmSync(home, { recursive: true });
}
