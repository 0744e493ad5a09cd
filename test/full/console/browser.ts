// A real browser of this machine, if it has one: found on the path, never downloaded.

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { type Browser, type Page, chromium } from 'playwright-core';

const NAMES = ['chromium', 'chromium-browser', 'google-chrome'];

export const browserPath: string | undefined = NAMES.flatMap((name) => {
  try {
    return [execFileSync('sh', ['-c', `command -v ${name}`], { encoding: 'utf8' }).trim()];
  } catch {
    return [];
  }
})[0];

/** It asks nothing of the network by itself. */
export const startBrowser = (): Promise<Browser> =>
  chromium.launch({
    executablePath: browserPath!,
    args: [
      '--disable-gpu',
      '--disable-quic',
      '--no-first-run',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
    ],
  });

/** What went wrong on the page; nothing may. */
export function troublesOf(page: Page): readonly string[] {
  const troubles: string[] = [];
  page.on('pageerror', ({ message }) => troubles.push(message));
  page.on('console', (said) => {
    if (said.type() === 'error') troubles.push(said.text());
  });
  return troubles;
}

/** What axe-core finds in the page as it is. */
export async function violationsOf(page: Page): Promise<unknown> {
  // As a script of the page it would be refused by its security policy.
  if ((await page.evaluate('typeof axe')) === 'undefined') {
    await page.evaluate(`${readFileSync(require.resolve('axe-core/axe.min.js'), 'utf8')}; 0`);
  }
  return page.evaluate(`axe.run({ resultTypes: ['violations'], preload: false }).then(({ violations }) =>
    violations.map(({ id, nodes }) => id + ': ' + nodes[0].html.slice(0, 120)))`);
}
