// The console: opening a long run from its index, forking, and playing a large lab in Chromium.

import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { on, once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ConsoleServer } from '../../../packages/interfaces/console/dist/index.js';
import { RunIndex, createRun, folderBytes, openRun, pathsOf } from '../../../packages/labs/lab/dist/index.js';
import { fileJournal } from '../../../packages/io/runtime/dist/index.js';
import { churnAt, churnCommits, churnLab } from '../lab/churn.mjs';
import { ROOT, launcher } from '../lab/command.mjs';
import { measurePlaying } from '../lab/playing.mjs';
import { measureAsync } from '../measure.mjs';

const EVENTS_A_COMMIT = 20;
const EVENTS_A_CALL = 20_000;
const WebSocket = createRequire(join(ROOT, 'packages/interfaces/console/package.json'))('ws');

const CASES = { '10,000,000 records': openLongRun, '1,000 hosts': playLargeLab, fork };
export const variants = Object.keys(CASES);
export const notes = {
  '10,000,000 records': 'the history of the seek bench; open: from a new server to the timeline and the last events',
  '1,000 hosts': 'at 1440 x 900 without a GPU, while containers start, ping and lose packets; CPU: of a frame at 60 Hz',
  'fork': 'a swarm after an hour of 3 requests a second; fork: from the click until the new run can be shown',
};

const scenario = (hosts) => `name: large
hosts: ${hosts}
coordinator: false
think-time: 5ms
steps:
  - fault: { loss: 30%, from: host1 }
  - each: { host: hosts }
    do: [{ "\${host}": docker run -d --name box busybox ping 192.168.65.11, background: true }]
  - wait: 2500ms # The page opens at the end, and lists the losses of the last half second.
`;

const swarmScenario = (seconds) => `name: hour
hosts: 3
steps:
  - host1: docker network create -d overlay --attachable front
  - host1: docker service create -d --name web --network front --replicas 3 nginx
  - host2: docker run -dit --name client --network front busybox
  - wait: 2s
  - workload: { name: visitors, from: client, to: http://web/, rate: 3/s, for: ${seconds}s }
  - wait: ${seconds}s
`;

const netreel = ({ home }, ...words) =>
  execFileSync(launcher(), words, {
    env: { ...process.env, NETREEL_HOME: home },
    stdio: ['ignore', 'ignore', 'inherit'],
  });

function record(paths, text) {
  writeFileSync(join(paths.home, 'bench.yaml'), text);
  netreel(paths, 'run', join(paths.home, 'bench.yaml'));
}

async function withServer(paths, work) {
  const server = await ConsoleServer.start({
    paths,
    journal: fileJournal(paths.runs),
    choice: {},
    address: { host: '127.0.0.1', port: 0 },
    report: console.error,
  });
  const url = new URL(server.addressFor());
  return work(getterOf(url), url).finally(() => server.close());
}

/** The command's own server: only the build that wrote an index reads it. */
async function withCommand({ home }, work) {
  const server = spawn(launcher(), ['console'], {
    env: { ...process.env, NETREEL_HOME: home },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const url = new URL(String(await once(server.stdout, 'data')).trim());
  return work(getterOf(url), url).finally(() => {
    server.kill();
    return once(server, 'exit');
  });
}

function getterOf(url) {
  return async (path, body) => {
    const response = await fetch(`${url.origin}/api/${path}`, {
      headers: { 'x-netreel-token': url.hash.slice(1) },
      ...(body === undefined ? {} : { method: 'POST', body: JSON.stringify(body) }),
    });
    if (!response.ok) throw new Error(await response.text());
    return response.json();
  };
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
    const open = await measureAsync(() =>
      Promise.all(
        ['runs', `runs/${name}/density`, `runs/${name}/events?at=${end}&kinds=neighbour`].map((path) => get(path)),
      ),
    );
    const table = await measureAsync(() => get(`runs/${name}/table?at=${end / 3}&host=host1&name=neighbours`));
    return {
      openMs: open.wallUs / 1000,
      openCpuMs: open.cpuUs / 1000,
      tableCpuMs: table.cpuUs / 1000,
      indexedPerCpuSecond: (count / indexing.cpuUs) * 1e6,
      indexBytes: folderBytes(paths.seek),
    };
  });
}

async function playLargeLab(paths, quick) {
  const executablePath = spawnSync('sh', ['-c', 'command -v chromium'], { encoding: 'utf8' }).stdout.trim();
  if (executablePath === '') return { skipped: 'no chromium on the path' };
  record(paths, scenario(quick ? 10 : 1_000));
  return withCommand(paths, (_, url) => measurePlaying(executablePath, url.href));
}

/** A fork from the start, and forks that the console prepared: at the shown moment, and ten seconds before it. */
async function fork(paths, quick) {
  const seconds = quick ? 20 : 3_600;
  record(paths, swarmScenario(seconds));
  const cold = await measureAsync(() => netreel(paths, 'fork', 'last', '--at', `${seconds}s`, '--live', '--detach'));
  netreel(paths, 'down');
  return withCommand(paths, async (get, url) => {
    const {
      runs: [{ run: name }],
    } = await get('runs');
    const socket = new WebSocket(`ws://${url.host}/standby/${name}`, ['netreel', url.hash.slice(1)]);
    await once(socket, 'open');
    socket.send(JSON.stringify({ at: seconds * 1e9, isMoving: false }));
    for await (const [data] of on(socket, 'message')) if (!JSON.parse(data).isBusy) break;
    const forkAt = async (moment) => {
      const { wallUs } = await measureAsync(async () => {
        await get('command', { words: ['fork', name, '--at', `${moment}s`, '--live', '--detach'] });
        await get(`runs/${(await get('lab')).run}/density`);
      });
      netreel(paths, 'down');
      return wallUs / 1000;
    };
    return {
      commandMs: cold.wallUs / 1000,
      forkMs: await forkAt(seconds),
      tenSecondsBackMs: await forkAt(seconds - 10),
    };
  });
}

export async function run(variant, { quick }) {
  const home = mkdtempSync(join(tmpdir(), 'netreel-bench-'));
  return CASES[variant](pathsOf(ROOT, { NETREEL_HOME: home }), quick).finally(() =>
    rmSync(home, { recursive: true, force: true }),
  );
}
