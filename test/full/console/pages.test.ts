// What the pages of runs and sweeps say of faults, times and figures, in a real browser.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, netreel, temporaryFolder } from '../../support/command.js';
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
    expect(await figure.locator('text', { hasText: /^\[\w(,\w){3,}\]$/ }).count()).toBe(2);
    expect(await cutOff()).toEqual([]);
  });

  it('says why a figure has no interval, and which is only a lower bound', async () => {
    expect(await shown('examples/experiments/retry-storm.yaml')).toMatch(/^3 +at least 19\.83 s/m);
    await see('.key', /^There is no confidence interval for outage, attempts, .* such as seed: \[1, 2/);
    expect((await texts('.table td:nth-child(2)')).slice(0, 2)).toEqual([
      '6.923 s',
      'at least 19.83 sit was still open when the clients stopped',
    ]);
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
  });
});
