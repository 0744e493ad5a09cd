// The console: opening a long run from its index, forking, and playing a large lab in Chromium.

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ConsoleServer } from '../../../packages/console/dist/index.js';
import { RunIndex, createRun, folderBytes, openRun, pathsOf } from '../../../packages/lab/dist/index.js';
import { fileJournal } from '../../../packages/runtime/dist/index.js';
import { churnAt, churnCommits, churnLab } from '../lab/churn.mjs';
import { measureAsync } from '../measure.mjs';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
const EVENTS_A_COMMIT = 20;
const EVENTS_A_CALL = 20_000;
const FRAMES = 300;

const CASES = { '10,000,000 records': openLongRun, '1,000 hosts': playLargeLab, fork };
export const variants = Object.keys(CASES);
export const notes = {
  '10,000,000 records': 'the history of the seek bench; open: from a new server to the timeline and the last events',
  '1,000 hosts': `${FRAMES} frames at 1440 x 900 without a GPU, while containers start, ping and lose packets`,
  fork: 'the tour, forked into a live lab at 5 s',
};

const scenario = (hosts) => `name: large
hosts: ${hosts}
coordinator: false
think-time: 5ms
steps:
  - fault: { loss: 30%, from: host1 }
  - each: { host: hosts }
    do: [{ "\${host}": docker run -d --name box busybox ping 192.168.65.11, background: true }]
  - wait: 2s
`;

const netreel = ({ home }, ...words) => execFileSync(join(ROOT, 'netreel'), words,
  { env: { ...process.env, NETREEL_HOME: home }, stdio: ['ignore', 'ignore', 'inherit'] });

async function withServer(paths, work) {
  const server = await ConsoleServer.start({ paths, journal: fileJournal(paths.runs), choice: {},
    address: { host: '127.0.0.1', port: 0 }, report: console.error });
  const url = new URL(server.addressFor());
  const get = async (path) => {
    const response = await fetch(`${url.origin}/api/${path}`, { headers: { 'x-netreel-token': url.hash.slice(1) } });
    if (!response.ok) throw new Error(await response.text());
    return response.json();
  };
  return work(get, url).finally(() => server.close());
}

async function openLongRun(paths, quick) {
  const count = quick ? 400_000 : 10_000_000;
  const journal = fileJournal(paths.runs);
  const { run: name } = await createRun(journal, { name: 'churn', lab: churnLab }, '', 'embedded', new Date());
  const writer = await journal.writer(name, 'host1');
  for (let first = 0; first < count; first += EVENTS_A_CALL) {
    await writer.append([...churnCommits(first, EVENTS_A_CALL, EVENTS_A_COMMIT)]);
  }
  await journal.finish(name, {});
  const indexing = await measureAsync(async () => {
    const index = await RunIndex.open((await openRun(paths, journal, name)).seeker);
    await index.finish();
  });
  const end = churnAt(count, EVENTS_A_COMMIT);
  return withServer(paths, async (get) => {
    const open = await measureAsync(() => Promise.all(['runs', `runs/${name}/density`,
      `runs/${name}/events?at=${end}&kinds=neighbour`].map(get)));
    const table = await measureAsync(() => get(`runs/${name}/table?at=${end / 3}&host=host1&name=neighbours`));
    return { openMs: open.wallUs / 1000, openCpuMs: open.cpuUs / 1000, tableCpuMs: table.cpuUs / 1000,
      indexedPerCpuSecond: count / indexing.cpuUs * 1e6, indexBytes: folderBytes(paths.seek) };
  });
}

async function playLargeLab(paths, quick) {
  const executablePath = spawnSync('sh', ['-c', 'command -v chromium'], { encoding: 'utf8' }).stdout.trim();
  if (executablePath === '') return { skipped: 'no chromium on the path' };
  writeFileSync(join(paths.home, 'large.yaml'), scenario(quick ? 100 : 1_000));
  netreel(paths, 'run', join(paths.home, 'large.yaml'));
  const browser = await createRequire(join(ROOT, 'test/console/package.json'))('playwright-core').chromium
    .launch({ executablePath, args: ['--disable-gpu'] });
  return withServer(paths, async (_, url) => {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
    page.setDefaultTimeout(240_000);
    await page.goto(url.href);
    await page.locator('.inspector li b').first().waitFor();
    const session = await page.context().newCDPSession(page);
    await session.send('Performance.enable', { timeDomain: 'threadTicks' });
    const busySeconds = async () =>
      (await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration').value;
    await page.keyboard.press('Space');
    const before = await busySeconds();
    const { result: frames, wallUs } = await measureAsync(() => page.evaluate(`(async () => {
      let frames = 0;
      do await new Promise(requestAnimationFrame);
      while (++frames < ${FRAMES} && document.querySelector('[aria-label=Pause]') !== null);
      return frames;
    })()`));
    return { framesPerSecond: frames / wallUs * 1e6, frameCpuMs: (await busySeconds() - before) * 1000 / frames };
  }).finally(() => browser.close());
}

async function fork(paths) {
  netreel(paths, 'run', join(ROOT, 'tour.yaml'));
  const { wallUs } = await measureAsync(() => netreel(paths, 'fork', 'last', '--at', '5s', '--live', '--detach'));
  netreel(paths, 'down');
  return { forkMs: wallUs / 1000 };
}

export async function run(variant, { quick }) {
  const home = mkdtempSync(join(tmpdir(), 'netreel-bench-'));
  return CASES[variant](pathsOf(ROOT, { NETREEL_HOME: home }), quick)
    .finally(() => rmSync(home, { recursive: true, force: true }));
}
