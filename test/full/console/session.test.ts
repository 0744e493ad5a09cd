// A session in the console: its faults, comparisons and export. The tests share one lab and build on each other.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { lastObject, netreel, temporaryFolder } from '../../support/command.js';
import { itInRelease } from '../../support/extent.js';
import { browserTab, inBrowser } from './tab.js';

afterAll(() => call('down'));
const home = temporaryFolder();
const tab = browserTab();
const { button, showTab, select, see, texts } = tab;
const PASSWORD = 'Heron82Biscuit';

const CUT_OFF = `hosts: 3
engine: 29.7.2
swarm: true
steps:
  - host1: docker network create -d overlay --attachable --subnet 10.9.0.0/24 front
  - host1: docker service create --name api --network front --replicas 4 nginx
  - host1: docker run -d --name web --network front --ip 10.9.0.99 nginx
  - host2: docker run -d --name box --network front busybox ping web
  - { at: 30s, fault: { partition: [[host2], [host1, host3]], for: 60s, optional: true } }
  - { at: 130s, wait: 1s }
`;

const call = (line: string): ReturnType<typeof netreel> => netreel(line.split(' '), { home, cwd: home });

async function type(...lines: readonly string[]): Promise<void> {
  for (const line of lines) expect(await call(line)).toMatchObject({ status: 0 });
}

async function act(place: string, label: string): Promise<void> {
  await select(place);
  await button(label).click();
  if (label === 'Delay') await tab.page.getByLabel('Lasts').selectOption('until it is lifted');
  await button('Run').click();
  await tab.page.locator('.command pre').waitFor();
  expect(await texts('.command pre.bad')).toEqual([]);
  await button('Close').click();
}

inBrowser('a session', () => {
  let session: string;
  let address: URL;

  beforeAll(async () => {
    const { stdout } = await call('up --hosts 2 --swarm --detach --no-ports');
    await type(
      'docker host1 network create -d overlay --attachable front',
      `docker host1 run -d --name box --network front -e DB_PASSWORD=${PASSWORD} busybox sleep 999`,
      'docker host1 service create --name api --network front --constraint node.hostname==host1 nginx',
      'fault add --loss 10% --port 53 --from host1',
    );
    address = new URL(/http:\S+/.exec(stdout)![0]);
    await tab.visit(address.href);
    await see('.outline', 'api.1');
    session = await tab.page.getByLabel('Runs').inputValue();
  });

  it("takes a delay on each host, and lists a fault's port", async () => {
    await act('host1', 'Delay');
    await see('.inspector li', 'loss 10% host1 (port 53)');
    await act('host2', 'Delay');
    await see('.inspector li', 'delay 50ms host2');
    await type('fault rm delay delay-2');
  });

  it('traces the way back from a local backend, and keeps the ends over a reload', async () => {
    await showTab('Trace');
    await tab.page.getByLabel('Sender').selectOption('box');
    await tab.page.getByLabel('Target', { exact: true }).fill('api:80');
    await tab.press('Enter');
    await tab.page.waitForURL(/from=box&target=api/);
    await tab.page.reload();
    await see('.answer', 'box → api:80: open');
    expect(await texts('.answer dt:text-is("Back") + dd')).toEqual([expect.stringMatching(/balancer.*box eth0$/)]);
    expect(await tab.page.getByLabel('Target', { exact: true }).inputValue()).toBe('api:80');
  });

  it("compares the swarm's objects, and faults by all that they match", async () => {
    await showTab('Events');
    await button('Compare').click();
    writeFileSync(join(home, 'key'), 'Marmot31Ladder');
    await type(
      'docker host1 network create -d overlay unused',
      'docker host1 config create key key',
      'docker host1 node update --availability drain host2',
      'fault clear',
      'fault add --loss 10% --port 4789 --from host1',
    );
    await see('.comparison', /port 53active.*port 4789active/);
    for (const text of ['network unusedexists', 'config keyexists', 'Availability of node host2activedrain'])
      await see('.comparison', text);
    await type('fault clear');
  });

  it('shows a replay while it plays', async () => {
    writeFileSync(join(home, 'slow.csv'), 'time,rtt (ms)\n2026-03-03 14:00:00,74\n2026-03-03 15:00:00,20');
    await type('fault add --replay slow.csv --from host1 --to host2');
    await select('host2');
    await see('.series p', /slow.csv 2026-03-03 14:0.* UTC.*round trip 74 ms/);
    await see('.inspector dd', '↔ host1 round trip 74 ms');
    await type('fault clear');
    await tab.page.locator('.inspector dd', { hasText: '74 ms' }).waitFor({ state: 'detached' });
  });

  it('is exported as a file that passes, and that Compare finds equal but for the masked password', async () => {
    await select('box');
    await showTab('Terminal');
    await see('.xterm-rows', '#');
    await tab.page.locator('.xterm textarea').pressSequentially('echo $((6 * 7))x\n');
    await see('.xterm-rows', '42x');
    await act('box', 'Kill');
    await see('.outline', 'exited');
    const text = String(await tab.downloaded('Export'));
    expect(text).toMatch(/^# Exported from .*\n# Asterisks stand for secrets/);
    expect(text).toMatch(/docker wait box[^]*exit: 137/);
    expect(text).not.toContain('|| true');
    writeFileSync(join(home, 'session.yaml'), text);
    const ended = await call('run session.yaml --json');
    expect(ended).toMatchObject({ status: 0 });
    await tab.page.getByLabel('Runs').focus();
    await tab.page.getByLabel('Compared with').selectOption(lastObject<{ run: string }>(ended).run);
    await see('.comparison', 'The runs have the same faults and changes.');
    await see('.comparison', 'That run has reached only');
    await see('.comparison details', /verdict: passed → unfinished/);
    await see('.comparison details', new RegExp(`only in ${session}`));
    await see('.comparison li', /env of box.*DB_PASSWORD/);
    expect(await tab.page.content()).not.toContain(PASSWORD);
    await tab.expectAccessible();
  });

  itInRelease(
    "names a cut and its end under Since, and Docker's bug behind a balancer that lacks backends",
    async () => {
      writeFileSync(join(home, 'cut-off.yaml'), CUT_OFF);
      const { run } = lastObject<{ run: string }>(await call('run cut-off.yaml --json'));
      const trace = async (target: string, at: string): Promise<string> => {
        await tab.visit(`${address.origin}/?run=${run}&tab=trace&from=box&target=${target}&at=${at}${address.hash}`);
        return tab.page.locator('.answer').innerText();
      };
      expect(await trace('10.9.0.99:80', '32s')).toMatch(/Since\s+30\.\d+ s\s+fault requested/);
      expect(await trace('10.9.0.99:80', '130s')).toMatch(/Since\s+90\.\d+ s\s+fault .* lifted/);
      expect(await trace('api:80', '130s')).toMatch(/the balancer on host2 lacks .*known bug/);
      await tab.visit(`${address.origin}/?run=${run}&host=host2&container=◆ api&at=130s${address.hash}`);
      await see('.inspector p.warn', /^The balancer on host2 lacks 3 of the 4 tasks of api: .*known bug/);
    },
  );
});
