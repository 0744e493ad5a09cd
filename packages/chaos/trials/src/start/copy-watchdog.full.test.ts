import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { forkCalls, threadsOf } from '@netreel/native';
import { CopyWatchdog } from './copy-watchdog.js';

const WAIT = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0';

const PROGRAM = `
const { LabProcess } = require('./lab-process.js');
LabProcess.fork({ lock: () => ${WAIT}), answer: () => 'its copy ' }, String).then(async (holder) => {
  const locked = await holder.inCopy({}, async (copy) => (await copy.call('lock')) ?? 'died');
  process.stdout.write((await holder.call('answer')) + locked);
  await holder.end();
});`;

(forkCalls.get() === undefined ? describe.skip : describe)('the watchdog of a copy', () => {
  it('kills one that is deadlocked, and not its parent', () => {
    const { stdout, stderr } = spawnSync(process.execPath, ['--single-threaded', '-e', PROGRAM], {
      cwd: join(__dirname, '../../dist/start'),
      encoding: 'utf8',
      timeout: 25_000,
      killSignal: 'SIGKILL',
    });
    expect(stdout + stderr).toBe('its copy died');
  }, 30_000);

  it.each([
    ['another process', 'child_process.spawnSync("cat", { stdio: "inherit" })'],
    ['a time', `${WAIT}, 1e6)`],
    ['a thread that is at work', `new worker_threads.Worker('for (;;);', { eval: true }), ${WAIT})`],
  ])('spares one that waits for %s', async (_, code) => {
    const child = spawn(process.execPath, ['-e', `fs.writeSync(1, 'ready'), ${code}`]);
    const ended = once(child, 'exit');
    await once(child.stdout, 'data');
    const watchdog = new CopyWatchdog(child.pid!, process.pid);
    for (let polls = 0; polls < 50 && child.signalCode === null; await setTimeout(1)) {
      polls = threadsOf(child.pid!)[0]!.isAsleep ? polls + 1 : 0;
      watchdog.poll();
    }
    child.kill('SIGTERM');
    child.stdin.end();
    expect(await ended).toEqual([null, 'SIGTERM']);
  });
});
