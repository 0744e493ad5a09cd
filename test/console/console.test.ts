// The console as people use it: a recorded run and a lab that is up, in a real browser.

import { type ChildProcess, spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { ROOT, netreel, temporaryFolder } from '../e2e/command.js';
import { browserPath, startBrowser, troublesOf } from './browser.js';

jest.setTimeout(300_000);
if (browserPath === undefined)
  process.stderr.write('no Chromium on the path: tests of the console\'s page are skipped\n');
const inBrowser = browserPath === undefined ? it.skip : it;

const folder = temporaryFolder();
const SCENARIO = `name: cut
seed: 11
hosts: 3
steps:
  - host1: docker network create -d overlay --attachable --subnet 10.9.0.0/24 front
  - host1: docker run -d --name web --network front nginx
  - host2: docker run -dit --name client --network front busybox
  - workload: { name: visitors, from: client, to: http://web/, rate: 10/s, for: 8s }
  - wait: 2s
  - fault: { partition: [[host1], [host2, host3]], for: 2s }
  - wait: 6s
`;

/** `netreel console`, and the address that it prints. */
function startConsole(...words: string[]): Promise<{ readonly console: ChildProcess; readonly address: URL }> {
  const console = spawn(process.execPath, [join(ROOT, 'netreel'), 'console', ...words],
    { env: { ...process.env, NETREEL_HOME: folder }, stdio: ['ignore', 'pipe', 'inherit'] });
  return new Promise((resolve, reject) => {
    console.stdout.once('data', (bytes) => resolve({ console, address: new URL(String(bytes).trim()) }));
    console.once('exit', (status) => reject(new Error(`the console ended with status ${status}`)));
  });
}

const ask = ({ port, origin }: URL, headers: Readonly<Record<string, string>>): Promise<number> =>
  new Promise((resolve, reject) => {
    request(`${origin}/api/runs`, { port, headers }, (response) => {
      response.resume();
      resolve(response.statusCode!);
    }).on('error', reject).end();
  });

let browser: Browser;
beforeAll(async () => {
  const file = join(folder, 'cut.yaml');
  writeFileSync(file, SCENARIO);
  expect(await netreel(['run', file], { home: folder })).toMatchObject({ status: 0 });
  if (browserPath !== undefined) browser = await startBrowser();
});
afterAll(() => browser?.close());

describe('a recorded run', () => {
  let console: ChildProcess;
  let address: URL;
  let page: Page;
  let troubles: readonly string[];

  beforeAll(async () => {
    ({ console, address } = await startConsole());
    if (browserPath === undefined) return;
    page = await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce', locale: 'en-US' });
    troubles = troublesOf(page);
    const shown = new URL(address);
    shown.searchParams.set('at', '3.5');
    page.setDefaultTimeout(120_000);
    await page.goto(shown.href);
  });
  afterAll(() => { console.kill(); });

  it('is shown to its own page with its token, and to nothing else', async () => {
    const token = address.hash.slice(1);
    expect(await ask(address, { 'x-netreel-token': token })).toBe(200);
    expect(await ask(address, {})).toBe(401);
    expect(await ask(address, { 'x-netreel-token': token, host: 'elsewhere.example' })).toBe(403);
    expect(await ask(address, { 'x-netreel-token': token, origin: 'http://elsewhere.example' })).toBe(403);
  });

  inBrowser('tells what was lost, where, and because of what', async () => {
    await page.getByText('partition host1 | host2, host3').waitFor();
    await page.getByRole('tab', { name: 'Packets' }).click();
    await page.getByRole('button', { name: 'Lost only' }).click();
    await page.locator('.trace li.lost', { hasText: 'on the wire to host1: partition' }).waitFor();
    await page.locator('.causes').getByText('docker exec client load').waitFor();
  });

  inBrowser('saves a capture for Wireshark', async () => {
    const saved = page.waitForEvent('download');
    await page.getByRole('button', { name: 'pcapng' }).click();
    const bytes = readFileSync(await (await saved).path());
    // The magic number of a section, and a datagram to the port of VXLAN.
    expect(bytes.subarray(0, 4).toString('hex')).toBe('0a0d0d0a');
    expect(bytes.includes(Buffer.from('12b5', 'hex'))).toBe(true);
  });

  inBrowser('goes from change to change by keyboard, and everything follows', async () => {
    await page.getByRole('tab', { name: 'Events' }).click();
    const slider = page.getByRole('slider');
    const before = Number(await slider.getAttribute('aria-valuenow'));
    await slider.press('ArrowRight');
    expect(Number(await slider.getAttribute('aria-valuenow'))).toBeGreaterThan(before);
    await page.locator('[aria-selected=true]', { hasText: 'lifted' }).waitFor();
    await page.getByText('No fault holds.').waitFor();
  });

  inBrowser('answers lines that are typed at a moment of the past', async () => {
    await page.getByRole('tab', { name: 'Terminal' }).click();
    await page.getByRole('textbox', { name: 'Command' }).fill('docker ps --format {{.Names}}');
    await page.keyboard.press('Enter');
    await page.locator('.said pre span', { hasText: 'web' }).waitFor();
  });

  inBrowser('stands in the way of no screen reader', async () => {
    const source = readFileSync(require.resolve('axe-core/axe.min.js'), 'utf8');
    for (const tab of ['Events', 'Packets', 'Tables', 'Terminal']) {
      await page.getByRole('tab', { name: tab }).click();
      await page.waitForTimeout(300);
      // As a script of the page it would be refused by its security policy.
      const found = await page.evaluate(`(async () => { ${source}; return (await axe.run()).violations
        .map(({ id, nodes }) => id + ': ' + nodes[0].html.slice(0, 120)); })()`);
      expect({ tab, found }).toEqual({ tab, found: [] });
    }
    expect(troubles).toEqual([]);
  });
});

describe('a lab that is up', () => {
  const call = async (...words: string[]): Promise<string> => (await netreel(words, { home: folder })).stdout;
  afterAll(() => call('down'));

  inBrowser('is cut by a drawn line, heals, and can be looked back at', async () => {
    const said = await call('up', '--hosts', '2', '--detach');
    await call('docker', 'host1', 'run', '-dit', '--name', 'box', 'busybox');
    await call('docker', 'host1', 'exec', '-d', 'box', 'ping', '192.168.65.12');
    const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, locale: 'en-US' });
    page.setDefaultTimeout(120_000);
    await page.goto(/http:\S+/.exec(said)![0]);
    await page.getByRole('button', { name: 'box' }).waitFor();
    const { x, y, width, height } = (await page.locator('.map').boundingBox())!;
    await page.keyboard.press('c');
    await page.mouse.move(x + width / 2, y + 4);
    await page.mouse.down();
    await page.mouse.move(x + width / 2, y + height - 4, { steps: 4 });
    await page.mouse.up();
    await page.getByText('netreel fault add --partition \'host1 | host2\' --for 10s').waitFor();
    await page.getByRole('button', { name: 'Run', exact: true }).click();
    await page.locator('.inspector li', { hasText: 'box → host2' }).waitFor();
    // Before the cut nothing was lost.
    await page.getByRole('slider').press('Home');
    await page.getByText('No fault holds.').waitFor();
    // Who watches changes nothing: without a console the same history comes out.
    await call('down');
    expect(await netreel(['verify', 'last'], { home: folder })).toMatchObject({ status: 0 });
  });
});
