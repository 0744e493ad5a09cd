// The console as people use it, in a real browser: recorded runs, findings and reports.

import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { join } from 'node:path';
import type { EventLine, EventLines } from '@netreel/console';
import { type ServedConsole, lastObject, netreel, startConsole, temporaryFolder } from '../../support/command.js';
import { writeRecording } from '../../support/recorded-states.cjs';
import { browserTab, inBrowser } from './tab.js';

const folder = temporaryFolder();
const MARKUP = '</script><img src=x>';
const SCENARIO = `name: cut
seed: 11
hosts: 3
steps:
  - host1: docker network create -d overlay --attachable --subnet 10.9.0.0/24 front
  - host1: docker run -d --name web --network front nginx
  - host2: docker run -dit --name client --network front busybox sh -c 'echo "${MARKUP}"; sh'
  - workload: { name: visitors, from: client, to: http://web/, rate: 10/s, for: 4s }
  - host1: docker service create -d --name api --network front --replicas 2 nginx
  - { at: 2.5s, fault: { partition: [[host1], [host2, host3]], for: 4s } }
  - wait: 6s
`;
const FRAGILE = `name: fragile
hosts: 2
share: ./site
steps:
  - { host1: sleep 2; ping -c 1 -W 1 192.168.65.12, expect: { stdout: 1 packets received } }
explore: { faults: 2, between: [500ms, 1s], lasting: [10s, 20s], kinds: [partition] }
`;

/** A list that forgets its values, and whose reads hold markup. */
const FORGETFUL = `name: forgetful
hosts: 1
steps:
  - workload: { name: notes, from: host1, for: 2s, recover: 1s, read: touch s; cat s, add: echo $value >> s }
  - fault: { loss: 1%, for: 1s }
  - workload:
      name: lists
      from: host1
      for: 2s
      clients: 1
      settle: 1s
      # Until a transaction appends, it finds all lists empty.
      session: while read verb file item; do [ $verb = read ] || last=$verb; echo $item >> /tmp/$file;
        [ "$last" = begin ] && echo || echo $(cat /tmp/$file); done
      transactions: { begin: begin none, append: append $key $value, read: read $key, commit: commit none }
meanwhile:
  - { at: 2200ms, host1: echo '<img>' > s }
`;

const call = (...words: string[]): ReturnType<typeof netreel> => netreel(words, { home: folder });

function written(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

let server: ServedConsole;
let address: URL;
let run: string;
const tab = browserTab();
const { button, showTab, select, see, expectAccessible, pixelsOf, downloaded } = tab;

beforeAll(async () => {
  const ended = await call('run', written('cut.yaml', SCENARIO), '--json', '--html', join(folder, 'run.html'));
  expect(ended).toMatchObject({ status: 0 });
  ({ run } = lastObject<{ run: string }>(ended));
  server = await startConsole([run], { home: folder });
  ({ address } = server);
  address.searchParams.set('at', '3.5');
});
afterAll(() => server.stop());

describe('the API', () => {
  const statusOf = (headers: Record<string, string>, path = '/api/runs'): Promise<unknown> =>
    new Promise((resolve, reject) => {
      request(
        address.origin + path,
        { headers: { 'x-netreel-token': address.hash.slice(1), ...headers } },
        (response) => resolve(response.resume().statusCode),
      )
        .on('error', reject)
        .end();
    });
  const get = async <T>(path: string): Promise<T> =>
    (
      await fetch(`${address.origin}/api/runs/${run}/${path}`, {
        headers: { 'x-netreel-token': address.hash.slice(1) },
      })
    ).json() as Promise<T>;

  it('answers its own origin with its token, and refuses mistakes', async () => {
    expect(await statusOf({})).toBe(200);
    expect(await statusOf({ 'x-netreel-token': '' })).toBe(401);
    expect(await statusOf({ host: 'elsewhere.example' })).toBe(403);
    expect(await statusOf({ origin: 'http://elsewhere.example' })).toBe(403);
    expect(await statusOf({}, `/api/runs/${run}/events?at=soon`)).toBe(400);
    expect(await statusOf({}, `/api/runs/${run}/causes?node=99`)).toBe(404);
    expect(await statusOf({}, `/api/runs/${run}/trace?target=web`)).toBe(400);
    expect(await statusOf({}, `/api/runs/${run}/trace?from=client&target=web:0`)).toBe(400);
    expect(await statusOf({}, `/api/runs/${run}/trace?from=nobody&target=web`)).toBe(404);
  });

  it('traces again after a client has given up its trace', async () => {
    const path = `/api/runs/${run}/trace?from=client&target=web:80&at=3500000000`;
    const abandoned = request(address.origin + path, { headers: { 'x-netreel-token': address.hash.slice(1) } });
    await once(abandoned.on('error', () => undefined).end(), 'finish');
    expect(await statusOf({})).toBe(200);
    abandoned.destroy();
    expect(await Promise.all([statusOf({}, path), statusOf({}, path)])).toEqual([200, 200]);
  });

  it('names the fault behind a suspect', async () => {
    const { node, sequence } = (await get<EventLines>('events?kinds=gossip&text=suspect')).lines[0]!;
    expect((await get<EventLine[]>(`causes?node=${node}&sequence=${sequence}`)).at(-1)).toMatchObject({
      kind: 'fault',
      at: 2.5e9,
      text: expect.stringContaining('fault-1'),
    });
  });
});

inBrowser('a trace', () => {
  it('draws the path between two containers to where it breaks, and follows the timeline', async () => {
    await tab.visit(address.href);
    await showTab('Trace');
    await tab.page.getByLabel('Sender').selectOption('client');
    await tab.page.getByLabel('Container', { exact: true }).selectOption('web');
    await see('.answer [role=status]', /client → web:80: closed.*a fault drops the packets/);
    await see('.answer dd', /client eth0 → bridge of front → tunnel of front on host2.*✕/);
    await see('.answer dd', '2.500 s');
    expect([(await pixelsOf('bad')) > 100, await pixelsOf('accent')]).toEqual([true, 0]);
    for (let second = 0; second < 2; second++) await tab.page.getByRole('slider').press('Shift+ArrowLeft');
    await see('.answer [role=status]', 'client → web:80: open');
    await see('.answer dd', /tunnel of front on host1 → bridge of front → web eth0/);
    expect([await pixelsOf('bad'), (await pixelsOf('accent')) > 100]).toEqual([0, true]);
    await tab.page.getByLabel('Target').fill('web:81');
    await tab.page.keyboard.press('Enter');
    await see('.answer [role=status]', 'client → web:81: closed');
    await expectAccessible();
  });
});

inBrowser('a recorded run', () => {
  beforeAll(() => tab.visit(address.href));

  it('tells what was lost, where, and because of what, and saves a capture', async () => {
    await see('.inspector', 'partition host1 | host2, host3');
    await showTab('Packets');
    await button('Lost only').click();
    await see('.trace li.lost', 'on the wire to host1: partition');
    await see('.causes', 'docker exec client load');
    await select('web');
    await see('.arrow.lost', 'client → web');
    await tab.page.keyboard.press('Escape');
    await expectAccessible();
    const bytes = await downloaded('pcapng');
    // The magic number of a section, and a datagram to the port of VXLAN.
    expect(bytes.subarray(0, 4).toString('hex')).toBe('0a0d0d0a');
    expect(bytes.includes(Buffer.from('12b5', 'hex'))).toBe(true);
  });

  it("shows a service with its backends, and the tables of its balancer's namespace", async () => {
    await select('◆ api');
    await see('.inspector dl', /Virtual IP10\.9\.0\.\d+ frontBackends2 10\.9\.0\.\d+, 10\.9/);
    await button('Scale').click();
    await see('.command', 'service scale -d api=3');
    await showTab('Tables');
    await button('nat').click();
    await tab.page.getByLabel('Namespace').selectOption({ label: 'balancer of front' });
    await see('.tables pre', '--ipvs -j SNAT');
    await expectAccessible();
  });

  it('shows logs as text, and answers commands about the past', async () => {
    await select('client');
    await showTab('Logs');
    await see('.tables pre', MARKUP);
    await showTab('Terminal');
    await tab.page.getByRole('textbox', { name: 'Command' }).fill('docker ps --format {{.Names}}');
    await tab.page.keyboard.press('Enter');
    await see('.said pre span', 'client');
    await expectAccessible();
  });

  it('steps to the next event of a kind by keyboard, and everything follows', async () => {
    await showTab('Events');
    await tab.page.keyboard.press('Escape');
    await tab.page.getByLabel('Step to the next').selectOption('fault');
    await tab.page.getByRole('slider').press('ArrowRight');
    await see('.clock', '6.500000 s');
    await see('[aria-selected=true]', 'lifted');
    await see('.inspector', 'No active faults.');
  });

  it('is compared with another run', async () => {
    const fork = lastObject<{ run: string }>(
      await call('fork', run, '--at', '5s', '--add', 'host1: docker kill web', '--json'),
    ).run;
    await button('Compare').click();
    await tab.page.getByLabel('Compared with').selectOption(fork);
    await see('.comparison li', /web host1container webexited \(137\), image nginx.*on frontrunning 10\.9/);
    await see('.comparison', new RegExp(`First differenceOnly in ${fork}5\\.0.*docker kill web`));
    expect(await tab.page.locator('.comparison option:checked').innerText()).toBe(
      `fork at 5.000 s of ${run} · ${fork}`,
    );
    await expectAccessible();
  });

  it('has its view in the address, for a reload, Back, Forward and a link', async () => {
    const view = async () => {
      await see('.comparison', 'First difference');
      return [
        await tab.page.getByLabel('Compared with').inputValue(),
        ...(await tab.texts('.clock, [role=tab][aria-selected=true], .outline [aria-current=true]')),
      ];
    };
    await select('client');
    await showTab('Logs');
    const shown = await view();
    expect(shown.slice(1)).toEqual(['6.500000 s', 'client', 'Logs']);
    await tab.page.reload();
    expect(await view()).toEqual(shown);
    await tab.page.getByLabel('Runs').selectOption(shown[0]!);
    await tab.page.waitForURL(({ searchParams }) => searchParams.get('run') === shown[0]);
    await tab.page.goBack();
    expect(await view()).toEqual(shown);
    await tab.page.goBack();
    await see('[role=tab][aria-selected=true]', 'Events');
    await tab.page.goForward();
    await see('[role=tab][aria-selected=true]', 'Logs');
    await tab.page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await button('Copy a link to this view').click();
    const link = await tab.page.evaluate<string>('navigator.clipboard.readText()');
    expect(link).toBe(tab.page.url() + address.hash);
    await tab.visit(tab.page.url());
    await see('[role=alert]', 'the token is missing');
    await tab.page.goto(link);
    expect(await view()).toEqual(shown);
  });

  it('forgets the sender of a trace and the answers of the past when another run is shown', async () => {
    await tab.visit(address.href);
    await showTab('Trace');
    await tab.page.getByLabel('Sender').selectOption('client');
    await showTab('Terminal');
    await tab.page.getByRole('textbox', { name: 'Command' }).fill('hostname');
    await tab.press('Enter');
    await see('.said pre', 'host1');
    await tab.page.getByLabel('Runs').selectOption({ index: 0 });
    await tab.page.locator('.said pre').waitFor({ state: 'detached' });
    await showTab('Trace');
    expect(await tab.page.getByLabel('Sender').inputValue()).toBe('');
  });

  it('shows findings as they come, runs one, and tells when it became likely', async () => {
    await showTab('Findings');
    await see('.hint', 'No search yet');
    mkdirSync(join(folder, 'site'));
    await call(
      'explore',
      written('fragile.yaml', FRAGILE),
      '--runs',
      '4',
      '--parallel',
      '0',
      '--html',
      join(folder, 'search.html'),
    );
    await see('.finding pre', 'partition');
    expect((await tab.texts('.finding samp'))[0]).toMatch(/^PING .*\n[^]*0 packets received/);
    expect((await tab.texts('.finding')).join()).not.toContain('\\n');
    await button('Run it').click();
    await see('.inspector', /Failed checks.*ping/);
    await button('When did it become likely?').click();
    await see('.likelihood button', '100 %');
    await expectAccessible();
  });

  it('saves a finding that runs where the page says', async () => {
    await see('.finding', `Save it beside ${join(folder, 'fragile.yaml')}`);
    const saved = written('saved.yaml', String(await downloaded('Save scenario')));
    expect(await call('run', saved)).toMatchObject({ status: 1, stdout: expect.stringMatching(/✗.*ping/) });
  });
});

inBrowser('a report', () => {
  it('of a search holds its findings and their runs', async () => {
    await tab.visit(join(folder, 'search.html'), { colorScheme: 'dark' });
    await button('Open').click();
    await see('.inspector', /Failed checks.*ping/);
    await expectAccessible();
  });

  it('of a run holds the console with its losses, and loads nothing', async () => {
    await tab.visit(join(folder, 'run.html'));
    for (const key of ['Home', 'Shift+ArrowRight', 'Shift+ArrowRight', 'Shift+ArrowRight']) {
      await tab.page.getByRole('slider').press(key);
    }
    await see('.inspector li', /client → web partition/);
    expect(await tab.page.evaluate('document.images.length + performance.getEntriesByType("resource").length')).toBe(0);
    expect(tab.troubles).toEqual([]);
  });

  it('draws contradicting operations beside the faults, and a cycle of transactions, as the console does', async () => {
    const file = join(folder, 'forgetful.html');
    const failed = lastObject<{ run: string }>(
      await call('run', written('forgetful.yaml', FORGETFUL), '--json', '--html', file),
    );
    for (const url of [file, `${address.origin}/?run=${failed.run}${address.hash}`]) {
      await tab.visit(url);
      await see('.violation .fault', 'loses 1%');
      await see('.violation .wrong', 'final read → ["<img>"]');
      await see('.cycle svg', /rw key \d/);
      await see('.cycle li', /T\d read key \d without \d+, which T\d appended/);
      const lost = tab.page.locator('.violation .bar.lost').first();
      await lost.click();
      await see('.clock', /– (\S+ s)/.exec((await lost.locator('title').textContent())!)![1]!);
      await expectAccessible();
    }
  });
});

inBrowser('a replayed recording', () => {
  it("marks an outage on the timeline, and goes to it by the browser's time of day", async () => {
    const containers = [{ name: 'web', network: 1, number: 2, port: 8080 }];
    const rules = [[], ['-A DOCKER-USER -j DROP'], []];
    writeRecording(
      join(folder, 'recording'),
      rules.map((each, minute) => [60 * minute, { containers, rules: each }] as const),
    );
    const replay = lastObject<{ run: string }>(await call('record', '--json', '-o', join(folder, 'incident.yaml')));
    await tab.visit(`${address.origin}/?run=${replay.run}${address.hash}`);
    await see('li', /15:01:00.*a firewall rule was added.*✗ would break outside → web:8080.*drops the packets/);
    await see('li', /drops the packets.*DROPthe cause went away at 15:02:00/);
    await tab.page.getByRole('button', { name: '✗ would break outside' }).click();
    await see('output', /^15:01:00\.\d{3}/);
    expect(await pixelsOf('warn', 'canvas.timeline')).toBeGreaterThan(10);
    await expectAccessible();
  });
});
