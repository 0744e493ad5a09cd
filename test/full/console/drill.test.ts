// The page of a drill in a browser, and a cell's scenario in `netreel console`.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { DrillTable } from '@netreel/drill';
import { lastObject, netreel, startConsole, temporaryFolder } from '../../support/command.js';
import { browserPath, startBrowser, troublesOf, violationsOf } from './browser.js';

const home = temporaryFolder();
const page = join(home, 'drill.html');
let table: DrillTable;

beforeAll(async () => {
  const file = join(home, 'web.yaml');
  writeFileSync(
    file,
    `name: <i>shop</i>
hosts: 1
steps:
  - host1: docker run -d --name web -p 8080:80 nginx
  - workload: { name: visitors, from: router, to: "http://host1:8080/", rate: 2/s, for: 1m }
`,
  );
  const ended = await netreel(
    ['drill', file, '--fault', 'kill,partition', '--lasting', '3s', '--parallel', '1', '--html', page, '--json'],
    { home },
  );
  expect(ended).toMatchObject({ status: 1, stderr: expect.stringContaining(' passed, 1 failed') });
  table = lastObject<DrillTable>(ended);
});

(browserPath === undefined ? it.skip : it)('shows the chosen cell, and the run of one that failed', async () => {
  const browser = await startBrowser();
  try {
    const tab = await browser.newPage();
    const troubles = troublesOf(tab);
    await tab.goto(pathToFileURL(page).href);
    const shown = tab.locator('.cell:visible');
    expect(await tab.locator('header h1').first().innerText()).toBe('<i>shop</i>');
    expect(await shown.innerText()).toContain('it has no restart policy');
    expect(await tab.locator('#console').isVisible()).toBe(false);
    await tab.getByRole('link', { name: 'Show the run' }).click();
    await tab.locator('.clock', { hasText: (table.cells[0]!.faultAt / 1e9).toFixed(3) }).waitFor();
    await tab.getByRole('link', { name: /hung/ }).click();
    expect(await shown.innerText()).toMatch(/web is cut off[^]*web-partition\.yaml[^]*Lost packets/);
    await tab.locator('#console').waitFor({ state: 'hidden' });
    expect(await violationsOf(tab)).toEqual([]);
    expect(troubles).toEqual([]);
  } finally {
    await browser.close();
  }
});

it('opens a cell that was not recorded', async () => {
  const { file, run } = table.cells[1]!;
  expect(run).toBeUndefined();
  const served = await startConsole([file!], { home });
  await served.stop();
  expect(served.address.href).toMatch(/^http:.*run=.*shop/);
});
