// A replayed history, failed requests and simultaneous faults, in the console and in pages.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { lastObject, netreel, startConsole, temporaryFolder } from '../../support/command.js';
import { itInRelease } from '../../support/extent.js';
import { browserTab, inBrowser } from './tab.js';

const cwd = temporaryFolder();
const home = join(cwd, 'home');
const call = (...words: string[]) => netreel(words, { home, cwd });
const tab = browserTab();

const ROWS = ['00:00,20,0', '00:03,740,0', '00:05,20,100', '00:07,30,0', '01:00,50,0', '09:00,20,0'];
const AT_ONCE = [
  ...['1ms', '2ms', '3ms', '4ms', '5ms'].map((delay) => ({ delay, from: 'host3', for: '8s' })),
  { replay: 'rate.csv', from: 'host3', to: 'host1' },
  { replay: 'down.csv' },
];
const scenario = (faults: readonly object[]) => ({
  hosts: 3,
  behaviour: 'fixed',
  underlay: { links: [{ between: ['host1', 'host2'], latency: '2ms', bandwidth: '100Mbit' }] },
  included: {
    'past.csv': ['time,rtt (ms),loss (%)', ...ROWS.map((row) => `2026-03-03 14:${row}`)].join('\n'),
    'rate.csv': 'time,rate\n0s,8Mbit\n3s,2Mbit\n6s,8Mbit',
    'down.csv': 'time,container,state\n0s,,begin\n3s,idle,paused\n4s,idle,up\n8s,,end',
  },
  steps: [
    { host2: 'docker run -d --name web --network host nginx' },
    { host3: 'docker run -d --name idle nginx' },
    { at: '2s', fault: { replay: 'past.csv', from: 'host1', to: 'host2' } },
    ...faults.map((fault) => ({ fault: { ...fault, optional: true } })),
    // The workload begins between two whole seconds.
    { wait: '700ms' },
    { workload: { name: 'users', from: 'host1', to: 'http://192.168.65.12/', rate: '2/s', for: '9s', timeout: '1s' } },
    { wait: '10s' },
  ],
  availability: [{ of: 'users', atLeast: '100%' }],
});

const values = async (): Promise<string> => (await tab.texts('.series p span')).join('; ');

/** The page has opened at the moment of the failed check. */
async function expectCountOfCheck(): Promise<void> {
  await tab.see('.inspector li', 'worst in the second');
  const [, failed] = /s: (\d+) of \d+ failed/.exec((await tab.texts('.inspector li')).join())!;
  await tab.see('.series p span', 'failures');
  expect(await values()).toMatch(new RegExp(`failures ${failed!}$`));
}

async function expectWaterfall(): Promise<void> {
  const request = tab.page.locator('.failed-requests button').last();
  await request.click();
  await tab.see('.waits', /^request \d+.*the request 1 s.* for the /s);
  expect(await request.textContent()).toContain(await tab.page.getByRole('slider').getAttribute('aria-valuetext'));
}

inBrowser('a run with a replay', () => {
  let server: Awaited<ReturnType<typeof startConsole>>;
  const visit = (query: string) => tab.visit(Object.assign(new URL(server.address), { search: query }).href);

  beforeAll(async () => {
    writeFileSync(join(cwd, 'run.yaml'), JSON.stringify(scenario(AT_ONCE)));
    expect(await call('run', 'run.yaml', '--html', 'run.html')).toMatchObject({ status: 1 });
    server = await startConsole(['last'], { home, environment: { NETREEL_STANDBY: 'off' } });
  });
  afterAll(() => server.stop());

  it('has lanes with the date, figures on the map, and a row for each fault', async () => {
    await visit('at=5.5s&host=host2');
    await tab.see('.inspector dd', '↔ host1 round trip 740 ms');
    expect(await values()).toMatch(/^past.csv 2026-03-03 14:00:03 UTC; round trip 740 ms; loss 0 %; p99/);
    await tab.page.evaluate(`{
      const context = document.querySelector('.map canvas').getContext('2d');
      const write = context.fillText.bind(context);
      window.written = [];
      context.fillText = (...all) => (written.push(all[0]), write(...all));
    }`);
    for (let second = 0; second < 2; second++) await tab.page.getByRole('slider').press('Shift+ArrowRight');
    await tab.see('.inspector dd', '↔ host1 outage');
    expect(await values()).toContain('14:00:05 UTC; round trip 20 ms; loss 100 %; outage;');
    expect(await tab.page.evaluate('written')).toEqual(expect.arrayContaining(['↔ host2', 'outage']));
    // Each bar begins with a solid edge.
    const rows = await tab.page.evaluate(`(() => {
      const canvas = document.querySelector('.timeline');
      const { data, width, height } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
      const pixels = new Uint32Array(data.buffer);
      const has = (y) => pixels.subarray(y * width, (y + 1) * width).includes(0xff00568a);
      return Array.from({ length: height }).filter((_, y) => has(y) && !has(y - 1)).length;
    })()`);
    expect(rows).toBe(1 + AT_ONCE.length);
  });

  it('has lanes of a rate and of downtimes', async () => {
    await visit('at=6s');
    const choice = tab.page.locator('.series select').first();
    await choice.selectOption('host3 to host1');
    expect(await values()).toMatch(/^rate.csv .*; rate 2 Mbit\/s; p99/);
    await choice.selectOption({ index: 2 });
    expect(await values()).toMatch(/^down.csv .*; idle paused; p99/);
    expect((await tab.page.locator('.series .area').boundingBox())!.width).toBeGreaterThan(20);
  });

  it("has the moment's figures in place of a link's own in the topology", async () => {
    await visit('at=5.5s&host=host2');
    await tab.page.locator('.maps').getByText('Topology').click();
    await tab.page.locator('.loads button', { hasText: 'host1 → host2' }).click();
    await tab.see('.loads', 'host1 ↔ host2 round trip 740 ms');
    expect((await tab.texts('.loads'))[0]).not.toContain('2 ms');
    for (let second = 0; second < 2; second++) await tab.page.getByRole('slider').press('Shift+ArrowRight');
    await tab.see('.loads', /host1 → host2 ✕ cut.*host1 ↔ host2 outage/);
    await tab.page.getByRole('slider').press('Home');
    await tab.see('.loads', '100 Mbit/s · 2 ms');
  });

  it('counts as the check does, opens a failed request, and moves a proposed fork', async () => {
    await visit('');
    await expectCountOfCheck();
    await expectWaterfall();
    await tab.expectAccessible();
    await tab.button('Fork from here').click();
    await tab.see('.command', /Esc cancels it.*netreel down/);
    await tab.page.getByRole('slider').click({ position: { x: 300, y: 60 } });
    const seconds = Number(await tab.page.getByRole('slider').getAttribute('aria-valuenow'));
    const [, proposed] = /--at (\S+)s/.exec((await tab.texts('.command code'))[0]!)!;
    expect([seconds < 3, Number(proposed)]).toEqual([true, expect.closeTo(seconds, 6)]);
  });

  it('shows its end for a later moment, and says so', async () => {
    await visit('at=99999s');
    await tab.see('.trouble', /no moment 99999.000 s. It ends at 1\d\./);
    const slider = tab.page.getByRole('slider');
    expect(await slider.getAttribute('aria-valuenow')).toBe(await slider.getAttribute('aria-valuemax'));
    expect(await values()).toContain('round trip 30 ms');
  });

  it('has the same in its page', async () => {
    await tab.visit(join(cwd, 'run.html'));
    await expectCountOfCheck();
    await expectWaterfall();
    expect(await values()).toContain('past.csv 2026-03-03 14:00:0');
  });

  it("plots the check's seconds", async () => {
    const [, second, failed] = /second from (\d+)\.0+s: (\d+) of/.exec((await tab.texts('.failure')).join())!;
    const figure = tab.page.getByRole('figure', { name: 'users: failures' });
    const csv = String(await tab.downloaded(figure.getByRole('button', { name: 'Save CSV' })));
    expect(csv).toMatch(new RegExp(`\\busers failures,(.*,)?${second!},${failed!}\\b`));
  });
});

inBrowser("a run's page", () => {
  it('gives an undecided step a colour of its own, in the list and in the timeline', async () => {
    const steps = [{ host1: 'true' }, { fault: { loss: '100%', port: 81, for: '1s' } }, { host1: 'true' }];
    writeFileSync(join(cwd, 'idle.yaml'), JSON.stringify({ hosts: 1, steps }));
    await call('run', 'idle.yaml', '--html', 'idle.html');
    await tab.visit(join(cwd, 'idle.html'));
    const coloursOf = (selector: string, property: string) =>
      tab.page.evaluate<string[]>(
        `[...document.querySelectorAll('${selector}')].map((each) => getComputedStyle(each).${property})`,
      );
    const inList = await coloursOf('.steps li code', 'color');
    expect(new Set(inList).size).toBe(steps.length);
    expect(await coloursOf('.timeline rect.undecided', 'fill')).toEqual([inList.at(-1)]);
  });
});

inBrowser("a finding's page", () => {
  it('has the history around its window', async () => {
    writeFileSync(join(cwd, 'search.yaml'), JSON.stringify(scenario([])));
    await call('explore', 'search.yaml', '--first', '--parallel', '0', '--html', 'search.html');
    await tab.visit(join(cwd, 'search.html'));
    await tab.see('figure', /around it.*history: round trip.*1: the harmful window/s);
    await tab.see('figure', /s of past.csv, from 2026-03-03 14:00:0/);
  });

  itInRelease("counts the failures of the shop's worst second as its check does", async () => {
    const file = join(__dirname, '../../../examples/replay/shop.yaml');
    const found = await call('explore', file, '--first', '--json', '--html', 'shop.html');
    expect(lastObject(found)).toMatchObject({ failures: [{}] });
    await tab.visit(join(cwd, 'shop.html'));
    await expectCountOfCheck();
    await tab.see('figure', /around it.*history: round trip/s);
  });
});
