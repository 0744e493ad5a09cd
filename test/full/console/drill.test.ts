// The page of a drill in a browser, and a cell's scenario in `netreel console`.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DrillTable } from '@netreel/drill';
import { lastObject, netreel, startConsole, temporaryFolder } from '../../support/command.js';
import { itInRelease } from '../../support/extent.js';
import { browserTab, inBrowser } from './tab.js';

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

inBrowser('its page', () => {
  const tab = browserTab();

  it('shows the chosen cell, and the run of one that failed', async () => {
    await tab.visit(page);
    const shown = tab.page.locator('.cell:visible');
    expect(await tab.page.locator('header h1').first().innerText()).toBe('<i>shop</i>');
    expect(await shown.innerText()).toContain('it has no restart policy');
    expect(await tab.page.locator('#console').isVisible()).toBe(false);
    await tab.page.getByRole('link', { name: 'Show the run' }).click();
    await tab.see('.clock', (table.cells[0]!.faultAt / 1e9).toFixed(3));
    await tab.page.getByRole('link', { name: /hung/ }).click();
    expect(await shown.innerText()).toMatch(/web is cut off[^]*web-partition\.yaml[^]*Lost packets/);
    await tab.page.locator('#console').waitFor({ state: 'hidden' });
    await tab.expectAccessible();
  });

  itInRelease('says which of its variants a card shows', async () => {
    const web = { image: 'nginx', restart: 'always', ports: ['8080:80'], depends_on: ['cache'] };
    writeFileSync(join(home, 'two.yaml'), JSON.stringify({ services: { web, cache: { image: 'redis' } } }));
    const steps = [
      { workload: { name: 'visitors', from: 'router', to: 'http://host1:8080/', rate: '1/s', for: '1m' } },
    ];
    writeFileSync(join(home, 'hard.yaml'), JSON.stringify({ hosts: 1, compose: 'two.yaml', steps }));
    const line = 'drill hard.yaml --service web --fault kill --parallel 1 --html hard.html --json';
    const { variants, action } = lastObject<DrillTable>(await netreel(line.split(' '), { home, cwd: home })).cells[0]!;
    await tab.visit(join(home, 'hard.html'));
    await tab.see('.cell .method', `Of ${variants!.length} variants, this is the worst: ${action}.`);
  });

  it('of a Compose project names the file with the fixes that helped', async () => {
    writeFileSync(join(home, 'compose.yaml'), 'services: { web: { image: nginx, ports: ["8080:80"] } }');
    const steps = [
      { workload: { name: 'visitors', from: 'router', to: 'http://host1:8080/', rate: '2/s', for: '1m' } },
    ];
    writeFileSync(join(home, 'project.yaml'), JSON.stringify({ hosts: 1, compose: 'compose.yaml', steps }));
    const line = 'drill project.yaml --fault kill --lasting 3s --parallel 1 --html project.html --json';
    const { overrideFile } = lastObject<DrillTable>(await netreel(line.split(' '), { home, cwd: home }));
    expect(overrideFile).toMatch(/compose\.override\.yaml$/);
    await tab.visit(join(home, 'project.html'));
    expect(await tab.texts('.override')).toEqual([
      `The fixes that helped are in ${overrideFile}. Your files are unchanged.`,
    ]);
  });
});

it('opens a cell that was not recorded', async () => {
  const { file, run } = table.cells[1]!;
  expect(run).toBeUndefined();
  const served = await startConsole([file!], { home });
  await served.stop();
  expect(served.address.href).toMatch(/^http:.*run=.*shop/);
});
