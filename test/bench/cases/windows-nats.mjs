// Windows a second with every node in a process of its own: grants and envelopes over NATS, commits in Redis.

import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { controlCodec } from '../../../packages/protocol/dist/index.js';
import { Conductor, natsBus, redisJournal, startServer } from '../../../packages/runtime/dist/index.js';
import { LATENCY_NS, littleLab } from '../lab/little-node.mjs';
import { NOBODY } from '../lab/nobody.mjs';
import { measureAsync } from '../measure.mjs';

const NODE_PROCESS = fileURLToPath(new URL('../lab/node-process.mjs', import.meta.url));
const SHARED = 'servers, nodes and conductor share the machine';

const ring = (count) => [`${count} node processes`,
  { count, load: {}, note: 'every node commits one event and one envelope in each window' }];
const local = (count) => [`${count} node processes, few envelopes`, { count, load: { sendsEvery: 50 },
  note: 'every node commits one event in each window, and one envelope in 50' }];
const VARIANTS = Object.fromEntries([...[2, 4, 8].map(ring), ...[2, 4, 8].map(local),
  ['4 node processes, one busy',
    { count: 4, load: { alone: true }, note: 'one node commits one event in each window' }]]);

export const variants = Object.keys(VARIANTS);
export const notes = Object.fromEntries(variants.map((variant) => [variant, `${VARIANTS[variant].note}; ${SHARED}`]));

/** CPU time of all threads of these processes, from the Linux scheduler; NaN on other systems. */
function cpuUsOf(pids) {
  if (!existsSync('/proc/self/schedstat')) return NaN;
  return pids.flatMap((pid) => readdirSync(`/proc/${pid}/task`).map((task) => `/proc/${pid}/task/${task}/schedstat`))
    .reduce((sum, file) => sum + parseInt(readFileSync(file, 'latin1')) / 1000, 0);
}

async function conduct(variant, servers, quick) {
  const { count, load } = VARIANTS[variant];
  const journal = redisJournal(servers.redis.url);
  const lab = littleLab(count);
  await journal.create(
    { run: 'bench', name: 'bench', createdAt: '2026-01-01T00:00:00.000Z', codeVersion: '', schemaVersion: '',
    nodeVersion: process.version, lab, scenario: '', seed: 7, mode: 'processes' });
  const bus = await natsBus(servers.nats.url);
  const children = lab.nodes.map(({ name }) => spawn(process.execPath,
    [NODE_PROCESS, servers.redis.url, servers.nats.url, String(count), name, JSON.stringify(load)],
      { stdio: ['pipe', 'ignore', 'inherit'] }));
  const ends = children.map((child) => new Promise((resolve) => { child.once('exit', resolve); }));
  const conductor = new Conductor({ run: 'bench', lab, bus, codec: controlCodec });
  await conductor.gather();
  const warmUp = quick ? 100 : 400;
  const windows = quick ? 300 : 1_500;
  await conductor.conduct(NOBODY, warmUp * LATENCY_NS);
  const parts =
    Object.entries({ conductor: [process], agents: children, redis: [servers.redis], nats: [servers.nats] });
  const cpuUs = () => parts.map(([, processes]) => cpuUsOf(processes.map(({ pid }) => pid)));
  const before = { windows: conductor.windows, grants: conductor.grants, cpuUs: cpuUs() };
  const { wallUs } = await measureAsync(() => conductor.conduct(NOBODY, (warmUp + windows) * LATENCY_NS));
  const lived = conductor.windows - before.windows;
  const shares = cpuUs().map((us, index) => [`${parts[index][0]}CpuUs`, (us - before.cpuUs[index]) / lived]);
  const cpuUsPerWindow = shares.reduce((sum, [, us]) => sum + us, 0);
  await conductor.settle();
  await conductor.stop('the bench is over');
  await Promise.all(ends);
  await bus.close();
  await journal.close();
  return { windowsPerSecond: lived / wallUs * 1e6, wallUsPerWindow: wallUs / lived, cpuUsPerWindow,
    ...Object.fromEntries(shares), windowsPerGrant: lived / (conductor.grants - before.grants),
    repeatedGrants: conductor.repeats };
}

export async function run(variant, { quick }) {
  const dataDir = mkdtempSync(join(tmpdir(), 'netreel-bench-'));
  const running = [];
  try {
    const servers = {};
    for (const kind of ['redis', 'nats']) {
      const started = await startServer(kind, { dataDir: join(dataDir, kind) });
      if (!started.ok) return { skipped: started.message };
      servers[kind] = started.server;
      running.push(started.server);
    }
    return await conduct(variant, servers, quick);
  } finally {
    for (const server of running) await server.stop();
    rmSync(dataDir, { recursive: true, force: true });
  }
}
