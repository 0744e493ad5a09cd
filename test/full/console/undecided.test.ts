// An undecided check in the pages of a run and of a search, in a real browser.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { netreel, temporaryFolder } from '../../support/command.js';
import { TOLERATED } from '../../support/undecided-scenarios.js';
import { browserPath, startBrowser, troublesOf } from './browser.js';

const folder = temporaryFolder();

(browserPath === undefined ? it.skip : it)('the console shows ? with the reason and the remedy', async () => {
  writeFileSync(join(folder, 'lab.yaml'), JSON.stringify(TOLERATED));
  const browser = await startBrowser();
  try {
    const page = await browser.newPage();
    const troubles = troublesOf(page);
    for (const [line, part] of [
      ['run lab.yaml', 'li'],
      ['explore lab.yaml --runs 1 --parallel 1', 'article'],
    ] as const) {
      await netreel([...line.split(' '), '--html', 'page.html'], { home: folder, cwd: folder });
      await page.goto(pathToFileURL(join(folder, 'page.html')).href);
      const shown = page.locator(`#console ${part}`, { hasText: '? no-lost-writes of items' });
      expect(await shown.innerText()).toMatch(/\nUndecided, since \w.*\nTo decide it, \w/);
    }
    expect(troubles).toEqual([]);
  } finally {
    await browser.close();
  }
});
