// Plays a run in the console, in Chromium with software rendering.

import { createRequire } from 'node:module';

const { chromium } = createRequire(new URL('../../full/console/package.json', import.meta.url))('playwright-core');
const FRAMES = 300;

/**
 * Each frame advances the page's clock and timers by 1/60 s, however long it takes. So a frame does the same work on a
 * busy machine, and its CPU time can be compared.
 */
const FRAME_CLOCK = `{
  const [realFrame, realTimeout] = [requestAnimationFrame.bind(window), setTimeout.bind(window)];
  let [nowMs, timers] = [0, []];
  const tick = () => {
    nowMs += 1000 / 60;
    for (const { work } of timers.filter(({ atMs }) => atMs <= nowMs)) realTimeout(work);
    timers = timers.filter(({ atMs }) => atMs > nowMs);
    realFrame(tick);
  };
  realFrame(tick);
  performance.now = () => nowMs;
  window.requestAnimationFrame = (work) => realFrame(() => work(nowMs));
  window.setTimeout = (work, ms = 0) => (ms < 110 ? realTimeout(work, ms) : -timers.push({ work, atMs: nowMs + ms }));
}`;

const PLAY = `(async () => {
  let frames = 0;
  const button = document.querySelector('.player .main');
  do await new Promise(requestAnimationFrame);
  while (++frames < ${FRAMES} && button.ariaLabel === 'Pause');
  return frames;
})()`;

export async function measurePlaying(executablePath, address) {
  const browser = await chromium.launch({
    executablePath,
    args: [
      '--disable-gpu',
      '--disable-quic',
      '--no-first-run',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
    ],
  });
  try {
    const { frames, wallMs } = await play(browser, address, '');
    const paced = await play(browser, address, FRAME_CLOCK);
    return {
      framesPerSecond: (frames / wallMs) * 1000,
      mainThreadCpuMs: paced.mainMs / paced.frames,
      allProcessesCpuMs: paced.allMs / paced.frames,
    };
  } finally {
    await browser.close();
  }
}

async function play(browser, address, script) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
  page.setDefaultTimeout(240_000);
  await page.addInitScript(script);
  await page.goto(address);
  await page.locator('.inspector li b').first().waitFor();
  const [system, session] = [await browser.newBrowserCDPSession(), await page.context().newCDPSession(page)];
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const clocks = async () => [
    performance.now(),
    (await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration').value * 1000,
    (await system.send('SystemInfo.getProcessInfo')).processInfo.reduce((sum, { cpuTime }) => sum + cpuTime * 1000, 0),
  ];
  await page.keyboard.press('Space');
  const before = await clocks();
  const frames = await page.evaluate(PLAY);
  const [wallMs, mainMs, allMs] = (await clocks()).map((clock, place) => clock - before[place]);
  await page.close();
  return { frames, wallMs, mainMs, allMs };
}
