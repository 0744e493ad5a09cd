// What the pages of runs and sweeps say of faults, times and figures, in a real browser.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, netreel, temporaryFolder } from '../../support/command.js';
import { describeInRelease } from '../../support/extent.js';
import { TOLERATED } from '../../support/undecided-scenarios.js';
import { browserTab, inBrowser } from './tab.js';

const home = temporaryFolder();
const tab = browserTab();
const { see, texts } = tab;

const FAULTS = `hosts: 2
steps:
  - host1: docker run -d --name web --restart always -p 80:80 nginx
  - workload: { name: users, from: host2, to: "http://host1/", rate: 2/s, for: 8s, timeout: 400ms }
  - { at: 2s, fault: { kill: web } }
  - { at: 3s, fault: { loss: 100%, from: host2, to: host1, times: 1 } }
  - { at: 7s, host2: "wget -T 1 -qO- http://host1:81/" }
  - { at: 10s, fault: { partition: [[host1], [host2]], for: 10s } }
  - { at: 11s, host2: "wget -T 4 -qO- http://192.168.65.11/" }
  - { at: 10m, host1: "true" }
measure: { p99: { workload: users, take: p99 } }
`;
const TWO_FAULTS = `hosts: 2
steps:
  - fault: { id: lag, delay: 1ms, from: host2 }
  - fault: { id: loss, loss: 100%, from: host2, protocol: icmp, for: 2s }
  - { host2: ping -c 4 192.168.65.11, expect: { stdout: 4 packets received } }
`;
const SHORT = `hosts: 2
steps:
  - host1: docker run -d --name db -p 6379:6379 redis:7
  - host2: docker run -dit --name box redis:7 sh
  - workload:
      name: items
      from: box
      for: 1s
      append: redis-cli -h host1 rpush l $value
      read: redis-cli -h host1 lrange l 0 -1
  - wait: 3s
  - host2: docker rm -f box
`;
const COUNTER = `hosts: 2
steps:
  - host1: docker run -d --name db -p 6379:6379 redis:7 redis-server --appendonly yes
  - host2: docker run -d --name client redis:7 sleep 3600
  - workload:
      name: visits
      from: client
      for: 5s
      increment: redis-cli -h host1 incr visits
      read: redis-cli -h host1 incrby visits 0
  - wait: 5s
meanwhile:
  - { at: 10s, fault: { power-loss: [host1], unsynced: lost, restore: true, for: 1s } }
`;
const TIED = `hosts: 2
sweep: { loss: [20%, 100%], delay: [1ms, 50ms], seed: [1, 2] }
steps:
  - host1: docker run -d --name web -p 80:80 nginx
  - fault: { loss: "\${loss}", delay: "\${delay}", from: host1, to: host2 }
  - workload: { name: users, from: host2, to: "http://host1/", rate: 10/s, for: 4s, timeout: 2s }
measure:
  p50: { workload: users, take: p50, at-most: 80ms }
  ok: { workload: users, take: availability }
`;
const WEB = 'hosts: 2\nsteps:\n  - host1: docker run -d --name web -p 80:80 nginx';
const SHORT_CUT = `${WEB}
  - workload: { name: users, from: host2, to: "http://host1/", rate: 10/s, for: 10s, timeout: 300ms }
  - fault: { id: lag, delay: 2ms, from: host2, for: 1s }
  - wait: 3.4s
  - { fault: { partition: [[host1], [host2]], for: 600ms }, title: cable cut }
  - wait: 7s
`;
const EARLIER_KILL = `${WEB}
  - fault: { kill: web }
  - wait: 1s
  - fault: { id: lag, delay: 1ms, from: host2, for: 1s }
  - host2: wget -T 2 -q -O- http://host1/
`;

/** Runs a scenario's text or file, shows its page, and returns what the terminal has printed. */
async function shown(scenario: string, ...words: string[]): Promise<string> {
  const file = scenario.includes('\n') ? join(home, 'lab.yaml') : join(ROOT, scenario);
  if (scenario.includes('\n')) writeFileSync(file, scenario);
  const { stdout } = await netreel(['run', file, '--html', join(home, 'page.html'), ...words], { home });
  await tab.visit(join(home, 'page.html'));
  return stdout;
}

/** The texts of drawings that reach beyond their left or right edge. */
const cutOff = (): Promise<string[]> =>
  tab.page.evaluate(`[...document.querySelectorAll('main svg text')].filter((text) => {
    const [own, all] = [text, text.ownerSVGElement].map((each) => each.getBoundingClientRect());
    return own.left < all.left || own.right > all.right;
  }).map((text) => text.textContent)`);

async function expectLegibleOnPhone(): Promise<void> {
  await tab.page.setViewportSize({ width: 400, height: 800 });
  const sizes: number[] = await tab.page.evaluate(`[...document.querySelectorAll('main svg text')]
    .filter((text) => text.getBoundingClientRect().width > 0)
    .map((text) => [parseFloat(getComputedStyle(text).fontSize), text.getScreenCTM()])
    .map(([size, { a, b }]) => size * Math.hypot(a, b))`);
  expect(sizes.sort((a, b) => a - b)[0]).toBeGreaterThan(10);
  expect([await tab.page.evaluate('document.documentElement.scrollWidth'), await cutOff()]).toEqual([400, []]);
}

/** The first element of each selector lies below that of the one before it. */
async function expectOrder(...selectors: readonly string[]): Promise<void> {
  const boxes = await Promise.all(selectors.map((each) => tab.page.locator(each).first().boundingBox()));
  const topOf = (selector: string): number => boxes[selectors.indexOf(selector)]!.y;
  expect(selectors.toSorted((a, b) => topOf(a) - topOf(b))).toEqual(selectors);
}

inBrowser('the page of a run with faults', () => {
  let printed: string;
  beforeAll(async () => {
    printed = await shown(FAULTS);
  });

  it('draws a kill as a mark, and a fault with a count up to its last strike', async () => {
    const [kill, counted, partition] = await texts('.timeline .fault title');
    expect(kill).toMatch(/killed\nat 2\.000000s$/);
    expect(counted).toMatch(/\n3\.000000s to 3\.\d+s$/);
    expect(partition).toMatch(/\n10\.000000s to 20\.000000s$/);
    await see('.inspector', /Faults.*No active faults\./);
  });

  it('says what was active, if no cause was looked for', async () => {
    expect(await texts('.failure .under')).toEqual([
      expect.stringMatching(/^Active at that time, since 10\.000 s: host1 to host2: loses all/),
    ]);
    await see('.inspector li', /192\.168\.65\.11.*Active at that time: partition host1 \| host2/);
  });

  it('has the beginning and the end of each step, under headings', async () => {
    expect(await texts('.headings .when, #step-7 .when')).toEqual(['began', 'ended', '11.000 s', '15.000 s']);
    expect(printed).toMatch(/7\/8 +15\.000/);
  });

  it('has room for its last tick', async () => {
    expect([(await texts('.timeline .tick')).at(-1), await cutOff()]).toEqual(['10 min', []]);
  });

  it('explains the open end of an interval', async () => {
    await see('.table small', /CI [\d.]+ to \?/);
    await see('.key', 'A ? is an open end');
  });

  it('opens with what failed and its first plot, which a phone can show', async () => {
    await expectLegibleOnPhone();
    await expectOrder('.verdict a[href="#caveats"]', '.failure', '.plots figure', '#caveats', '#console');
  });
});

inBrowser('the page of a failure with a cause', () => {
  it('names the fault that it needs, and not the one that was active', async () => {
    await shown(TWO_FAULTS, '--cause', 'always');
    expect((await texts('.failure dd')).slice(0, 2)).toEqual([expect.stringMatching(/^loss, at .*: passes\)/), 'lag']);
    expect([await texts('.failure .under'), await texts('.timeline .needed title')]).toEqual([
      [],
      [expect.stringContaining('loses all')],
    ]);
    await see('.inspector li', /needs loss, at .*not needed lag/);
    await tab.expectAccessible();
  });

  it("has a failed step's output in its own lines", async () => {
    expect(await texts('.failure pre')).toEqual([expect.stringMatching(/^PING .*\n[^]*packets received/)]);
    expect(await texts('.inspector samp')).toEqual(await texts('.failure pre'));
    expect((await texts('.failure, .steps, .inspector')).join()).not.toContain('\\n');
  });

  describeInRelease('beside a harmless delay', () => {
    const bound = 'measure: { gap: { workload: users, take: longest-gap, at-most: 500ms } }';
    it.each([
      ['a short cut', `${SHORT_CUT}availability: [{ of: users, atLeast: 99% }]`, /cable cut.*, at \d/],
      ['the cut that breaks a bound', SHORT_CUT + bound, /cable cut.*, at \d/],
      ['an earlier kill', EARLIER_KILL, /kill.*, at \d/],
    ])('names %s, and its time', async (_, scenario, cause) => {
      await shown(scenario, '--cause', 'always');
      expect((await texts('.failure dd')).slice(0, 2)).toEqual([expect.stringMatching(cause), 'lag']);
      expect(await texts('.failure .under')).toEqual([]);
    });
  });
});

inBrowser('the page of a workload', () => {
  it("has the rate of a short one, the terminal's count of checks, and a remedy's keys as code", async () => {
    const printed = await shown(SHORT);
    expect((await texts('.table td')).slice(0, 3)).toEqual(['10', '0', '10 /s']);
    expect(await texts('section > details > summary')).toContain(`${/(\d+) checks held/.exec(printed)![1]} held`);
    await see('.inspector code', 'resets: [items]');
    expect(await texts('.failure code')).toEqual(['resets: [items]']);
    expect(await tab.page.locator('main').innerText()).not.toContain('`');
  });

  it('counts and marks lost increments, and calls its diagram an excerpt', async () => {
    const [, read, acknowledged] = /returned (\d+), but (\d+) increments/.exec(await shown(COUNTER))!.map(Number);
    const lost = acknowledged! - read!;
    await see('p.lost', `Lost: ${lost} of ${acknowledged} acknowledged writes.`);
    await see('.failure .under', 'Active at that time, since 10.000 s: on host1: no power');
    const marked = await texts('.bar.lost title');
    expect(marked).toEqual(Array(lost).fill(expect.stringMatching(/^increment\n9\.\d+ – 9\.\d+ s$/)));
    await see('figcaption', /An excerpt: \d+ of \d+ operations/);
    await tab.expectAccessible();
  });
});

inBrowser('the page of a sweep', () => {
  it('is no surer of a point than its runs are, and has room for the letters of its footnotes', async () => {
    await shown(TIED);
    const figure = tab.page.getByRole('figure', { name: 'p50 by loss' });
    const [head, row] = String(await tab.downloaded(figure.getByRole('button', { name: 'Save CSV' }))).split('\n');
    const [median, low, high] = row!.split(',').slice(2).map(Number);
    expect([head, low! <= median!, high! > 2 * median!]).toEqual([expect.stringContaining('low_s,high_s'), true, true]);
    expect(await figure.locator('text:visible', { hasText: /^\[\w(,\w){3,}\]$/ }).count()).toBe(2);
    expect(await cutOff()).toEqual([]);
  });

  it('gives the reason of a failure above its plots, and not in each of them', async () => {
    const [, check] = /^loss=.*?: (.*?):/.exec((await texts('p.failure'))[0]!)!;
    const plotted = (await texts('.plots text')).join(' ');
    expect([plotted.includes('a check failed'), plotted.includes(check!)]).toEqual([true, false]);
    await expectLegibleOnPhone();
    await expectOrder('.verdict', 'p.failure', '.plots figure', '#caveats');
  });

  it('calls an undecided run so, under one heading', async () => {
    await shown(JSON.stringify({ ...TOLERATED, sweep: { seed: [1, 2] } }, null, 1), '--parallel', '1');
    await see('.verdict.undecided', '? 2 of 2 runs undecided, so the sweep has failed');
    expect((await texts('h2')).filter((text) => /failed|undecided/.test(text))).toEqual(['What is undecided']);
    expect(await texts('main .failed')).toEqual([]);
  });

  it('says why a figure has no interval, and which is only a lower bound', async () => {
    expect(await shown('examples/experiments/retry-storm.yaml', '--csv', join(home, 'runs.csv'))).toMatch(
      /^3 +at least 19\.83 s/m,
    );
    await see('.key', /^There is no confidence interval for outage, attempts, .* such as seed: \[1, 2/);
    expect((await texts('.table td:nth-child(2)')).slice(0, 2)).toEqual([
      '6.923 s',
      'at least 19.83 sit was still open when the clients stopped',
    ]);
    const [head, ...rows] = readFileSync(join(home, 'runs.csv'), 'utf8').trim().split('\n');
    expect([head, ...rows]).toEqual([
      expect.stringMatching(/^retries,seed,outage_s,.*,bound_of_outage$/),
      expect.stringMatching(/^0,1,6\.92\d+,.*,$/),
      expect.stringMatching(/^3,1,19\.83\d+,.*,at least$/),
    ]);
  });

  it('has the failed share of each line in a plot of latency', async () => {
    const lines = await texts('figure[aria-label="visitors: distribution of latency"] text:visible');
    expect(lines.join(' ')).toMatch(/retries = 0 \(\d+ of 300 failed\).*retries = 3 \(237 of 300 failed\)/);
    expect(lines.join(' ')).toMatch(/failed: 237 of 300 at retries = 3; \d+ of 300 at retries = 0/);
  });
});

inBrowser('the page of a search', () => {
  it('fails under --strict for its warnings, and leads to them', async () => {
    const [file, page] = [join(home, 'strict.yaml'), join(home, 'strict.html')];
    const steps = [{ host1: 'docker run -d --name app unknown/app' }, { wait: '5s' }];
    writeFileSync(file, JSON.stringify({ hosts: 1, images: 'any', explore: { kinds: ['kill'] }, steps }));
    const words = ['explore', file, '--runs', '2', '--parallel', '0', '--strict', '--html', page];
    expect(await netreel(words, { home })).toMatchObject({ status: 1 });
    await tab.visit(page);
    await see('.verdict.failed', 'No run failed; --strict fails on the warnings');
    await tab.page.locator('.verdict a[href="#caveats"]').click();
    await see('#caveats', 'unknown/app');
    await tab.expectAccessible();
  });
});

inBrowser('the page of a script', () => {
  it("shows the difference of the dumps, and claims nothing about Docker's bugs", async () => {
    const workload = { name: 'notes', from: 'db', script: ['echo tea >/data/log'], dump: 'cat /data/*; true' };
    const steps = [{ host1: 'docker run -d --name db -v data:/data busybox sleep 1d' }, { workload }];
    const [file, page] = [join(home, 'script.yaml'), join(home, 'script.html')];
    writeFileSync(file, JSON.stringify({ hosts: 1, steps }));
    await netreel(['explore', file, '--first', '--parallel', '0', '--html', page], { home });
    await tab.visit(page);
    await see('p', /an answered step is lost[^]*- tea/);
    expect(await tab.page.getByText('Known bug of Docker').isVisible()).toBe(false);
    await expectOrder('.verdict', '.finding', '.tried', '#page');
  });

  it('that has passed says what the terminal says of its crash points', async () => {
    const workload = { name: 'notes', from: 'db', script: ['echo tea >/data/log; sync'], dump: 'cat /data/*; true' };
    const steps = [{ host1: 'docker run -d --name db -v data:/data busybox sleep 1d' }, { workload }];
    const [file, page] = [join(home, 'synced.yaml'), join(home, 'synced.html')];
    writeFileSync(file, JSON.stringify({ hosts: 1, steps }));
    const { stdout } = await netreel(['explore', file, '--runs', '2', '--parallel', '0', '--html', page], { home });
    await tab.visit(page);
    await see('.verdict.held', 'No run failed');
    const tried = (await texts('.tried p:visible')).join('\n');
    expect(tried).toMatch(/^Crash points: \d+ of .*\n +not tried, /m);
    expect(stdout).toContain(tried);
  });
});
