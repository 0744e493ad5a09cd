// Redraws docs/reference/calls.png from the page of `netreel run bad-minute.yaml --html PAGE` in examples/orders:
//
//   node test/full/console/draw-calls.mjs "$(command -v chromium)" PAGE

import { fileURLToPath, pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';

const PICTURE = fileURLToPath(new URL('../../../docs/reference/calls.png', import.meta.url));
const [executablePath, report] = process.argv.slice(2);

const browser = await chromium.launch({ executablePath });
try {
  const page = await browser.newPage({ viewport: { width: 1100, height: 800 } });
  await page.goto(pathToFileURL(report).href);
  const slowest = page.locator('.waterfall', { hasText: ' took ' }).first();
  await slowest.locator('summary').click();
  await slowest.screenshot({ path: PICTURE });
} finally {
  await browser.close();
}
