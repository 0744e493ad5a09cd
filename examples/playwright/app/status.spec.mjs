import { expect, test } from '@playwright/test';

test.use({ launchOptions: { executablePath: '/usr/bin/chromium' } });

test('the page shows an outage, and recovers', async ({ page }) => {
  await page.goto('http://web/');
  await page.getByRole('button', { name: 'Watch' }).click();
  for (const status of ['online', 'offline', 'online']) {
    await expect(page.getByRole('status')).toHaveText(status, { timeout: 15_000 });
  }
});
