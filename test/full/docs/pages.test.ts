// Types the shell blocks of the introductory pages, as a reader would.

import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { freePort } from '../../../packages/io/runtime/src/servers.js';
import { ROOT } from '../../support/command.js';
import { itInRelease } from '../../support/extent.js';
import { blocksOf, transcriptOf } from '../../support/markdown.js';
import { isInstalled } from '../../support/terminal.js';
import { warmTerminal } from '../../support/warm-terminal.js';
import { expectShown } from './shown.js';

const { folder, type } = warmTerminal();
const itWith = (...programs: string[]) => (programs.every(isInstalled) ? it : it.skip);
const blockWith = (page: string, text: string): string => blocksOf(page, 'sh').find((block) => block.includes(text))!;

async function greetingServer() {
  const server = createServer((socket) => socket.end('from this machine\n')).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return { port: (server.address() as AddressInfo).port, close: () => once(server.close(), 'close') };
}

describe('a recorded tour', () => {
  it('CONTRIBUTING.md debugs it', async () => {
    expect(await type(blockWith('CONTRIBUTING.md', 'netreel why'))).toMatch(/FdbAdded[^]*because[^]*every one equal/);
  });
});

it('docs/diagnose/trace.md traces a recorded run', async () => {
  writeFileSync(join(folder, 'shop.yaml'), blocksOf('docs/diagnose/trace.md', 'yaml')[0]!);
  const output = await type(`${blockWith('docs/diagnose/trace.md', 'netreel trace').trim()} || echo "exit status $?"`);
  expect(output.replace(/since .*/, 'since  …')).toContain(
    `${blocksOf('docs/diagnose/trace.md', 'text')[0]!.trim()}\nexit status 1`,
  );
});

it('docs/labs/include.md runs a scenario on an included lab', async () => {
  for (const name of ['lab.yaml', 'far.yaml']) {
    writeFileSync(join(folder, name), blocksOf('docs/labs/include.md', `yaml ${name}`)[0]!);
  }
  expect(await type('netreel run far.yaml --mode embedded')).toContain(' 0 failed');
});

it('docs/replay/regression-test.md writes the test that it shows', async () => {
  const page = 'docs/replay/regression-test.md';
  const [command, shown] = transcriptOf(page, 'console example')[0]!;
  symlinkSync(join(ROOT, 'examples'), join(folder, 'examples'));
  expectShown(await type(`TZ=UTC ${command}`), shown);
  expect(readFileSync(join(folder, 'firewall.yaml'), 'utf8')).toContain(blocksOf(page, 'yaml fragment')[0]!);
});

const expectTranscript = (page: string): Promise<void> => expectCommands(transcriptOf(page));

async function expectCommands(transcript: readonly [command: string, shown: string][]): Promise<void> {
  for (const [command, shown] of transcript) {
    expectShown(await type(shown.startsWith('✗') ? `! ${command}` : command), shown);
  }
}

itInRelease('docs/diagnose/reach.md tries a switch of the firewall backend, and switches back', async () => {
  writeFileSync(join(folder, 'switch.yaml'), blocksOf('docs/diagnose/reach.md', 'yaml')[1]!);
  const [run, there] = blockWith('docs/diagnose/reach.md', 'switch.yaml').trim().split('\n') as [string, string];
  await type(run);
  expectShown(await type(there), blocksOf('docs/diagnose/reach.md', 'text')[1]!);
  await type(run);
  const back = there.slice(there.indexOf('--try')).replace('nftables', 'iptables');
  expect(await type(`${there} ${back}`)).toMatch(/No listening port opens or closes.\s*$/);
});

it('README.md proves why a request fails, rewinds the run, replays it, and mends the request', async () => {
  const scenario = blocksOf('README.md', 'yaml overlay.yaml')[0]!;
  const [[run, shown], ...views] = transcriptOf('README.md') as [[string, string], ...[string, string][]];
  writeFileSync(join(folder, 'overlay.yaml'), scenario);
  expectShown(await type(`! ${run} --cause always`), shown);
  await expectCommands(views);
  writeFileSync(join(folder, 'overlay.yaml'), scenario.replace('-T 2', '-T 5'));
  expect(await type(run)).toContain(' 0 failed');
});

it('docs/experiments/README.md leads from a question to a table', async () => {
  writeFileSync(join(folder, 'distance.yaml'), blocksOf('docs/experiments/README.md', 'yaml')[0]!);
  await expectTranscript('docs/experiments/README.md');
});

itInRelease('docs/experiments/README.md leads from a bad p99 to its cause', async () => {
  writeFileSync(join(folder, 'prices.yaml'), blocksOf('docs/experiments/README.md', 'yaml prices.yaml')[0]!);
  const printed = await type('! netreel run prices.yaml --cause always --html prices.html');
  expectShown(printed, `…\n${blocksOf('docs/experiments/README.md', 'text').at(-1)!}`);
});

it.each([
  ['docs/labs/scenarios.md', 'page.yaml'],
  ['docs/experiments/capacity.md', 'shop.yaml'],
  ['docs/experiments/requests.md', 'visitors.yaml'],
])('%s shows what its first scenario prints', async (page, file) => {
  writeFileSync(join(folder, file), blocksOf(page, 'yaml')[0]!);
  await expectTranscript(page);
});

it('docs/diagnose/symptoms.md finds the cause of each symptom', async () => {
  writeFileSync(join(folder, 'broken.yaml'), blocksOf('docs/diagnose/symptoms.md', 'yaml')[0]!);
  await type('netreel run broken.yaml');
  await expectTranscript('docs/diagnose/symptoms.md');
});

itInRelease('docs/labs/processes.md kills a host agent, and gets the history of one process', async () => {
  const page = 'docs/labs/processes.md';
  writeFileSync(join(folder, 'pings.yaml'), blocksOf(page, 'yaml')[0]!);
  const hashes: string[] = [];
  for (const [command, shown] of transcriptOf(page)) {
    if (command.startsWith('cat ')) await type(blockWith(page, 'kill -9'));
    const output = await type(command);
    expectShown(output, shown);
    hashes.push(/sha256:\w{64}/.exec(output)![0]);
  }
  expect(hashes).toEqual([hashes[0], hashes[0], hashes[0]]);
});

describe('a live lab', () => {
  it.each(['embedded', 'processes'])('is traced, %s', async (mode) => {
    const output = await type(`./netreel up --hosts 1 --mode ${mode} --detach; trap './netreel down' EXIT
      ./netreel docker host1 run -d --name app busybox sleep 1d
      ./netreel trace app outside.lab:80`);
    expect(output).toContain('✓ app can connect to outside.lab:80');
  });

  itWith('docker', 'curl')('README.md', async () => {
    expect(await type(blockWith('README.md', 'netreel up'), { 8080: await freePort() })).toMatch(
      /Welcome to nginx[^]*time=100\./,
    );
    expect(await type('netreel at last end -- docker ps; netreel verify last')).toMatch(/ web\n[^]*every one equal/);
  });

  itWith('curl')('docs/labs/live-labs.md publishes a port', async () => {
    expect(await type(blockWith('docs/labs/live-labs.md', 'localhost:8080'), { 8080: await freePort() })).toContain(
      'Welcome to nginx',
    );
  });

  it('docs/labs/live-labs.md opens a port of this machine', async () => {
    const { port, close } = await greetingServer();
    expect(await type(blockWith('docs/labs/live-labs.md', '--open'), { 5432: port }).finally(close)).toContain(
      'from this machine',
    );
  });

  const hasNamespaces = spawnSync('unshare', ['-rnm', 'true']).status === 0;
  (hasNamespaces ? itWith('curl', 'ip') : it.skip)('docs/labs/live-labs.md attaches a program', async () => {
    expect(await type(blockWith('docs/labs/live-labs.md', 'netreel attach'))).toContain('Welcome to nginx');
  });

  (hasNamespaces ? itWith('docker-compose', 'curl', 'ip') : it.skip)(
    'docs/labs/live-labs.md mixes images',
    async () => {
      const port = await freePort();
      writeFileSync(join(folder, 'web.js'), 'require("http").createServer((_, to) => to.end("real web")).listen(80);');
      writeFileSync(
        join(folder, 'compose.yaml'),
        blocksOf('docs/labs/live-labs.md', 'yaml compose.yaml')[0]!
          .replace(/nginx -c .*/, 'node web.js')
          .replace('8080', String(port)),
      );
      expect(
        await type(`./netreel up --real node --real curl --detach; trap './netreel down' EXIT
      eval "$(./netreel env)"; docker-compose up -d
      curl -sS --retry 60 --retry-delay 1 --retry-all-errors http://localhost:${port}
      ./netreel docker host1 ps --format '{{.Image}}'`),
      ).toMatch(/real web[^]*nginx/);
    },
  );

  // test/full/e2e/joined-machine.test.ts runs the script on another kernel namespace.
  it('docs/labs/live-labs.md prints the script for another machine', async () => {
    expect(
      await type(blockWith('docs/labs/live-labs.md', 'netreel join'), {
        '| ssh root@10.0.0.7 sh': `--port ${await freePort()}`,
        '10.0.0.7': '127.0.0.1',
      }),
    ).toContain('type vxlan');
  });

  itWith('docker')('docs/labs/library.md prepares it for testcontainers', async () => {
    expect(
      await type(blockWith('docs/labs/library.md', 'TESTCONTAINERS'), {
        'npx vitest run': 'docker run --rm busybox echo "at $TESTCONTAINERS_HOST_OVERRIDE"',
      }),
    ).toContain('at 127.0.0.1');
  });
});
