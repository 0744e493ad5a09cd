import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { forkCalls } from './fork-calls.js';

const PRELUDE = `
const { forkCalls, forkProcess } = require('./index.js');
const system = forkCalls.get();
const say = (value) => fs.writeSync(1, value + '\\n');
function inCopy(action, calls = system) {
  const copy = forkProcess(calls);
  if (copy === 0) system.exit((action(), 0));
  if (system.waitFor(copy) !== 0) say('crashed');
}`;

function linesOf(program: string): string[] {
  const { stdout, stderr } = spawnSync(process.execPath, ['--single-threaded', '-e', PRELUDE + program], {
    cwd: join(__dirname, '../../dist'),
    encoding: 'utf8',
    timeout: 25_000,
    killSignal: 'SIGKILL',
  });
  return (stdout + stderr).trim().split('\n');
}

(forkCalls.get() === undefined ? describe.skip : describe)('a copy of a process', () => {
  it('has the pages that V8 has mapped just before the fork', () => {
    const program = `let late;
      const fork = () => ((late ??= Array(1e5).fill(7)), system.fork());
      inCopy(() => say(late.at(-1)), { ...system, fork });`;
    expect(linesOf(program)).toEqual(['7']);
  });

  it('is made when no other thread is at work', () => {
    const program = `const stage = new Int32Array(new SharedArrayBuffer(4));
      function work(stage) {
        Atomics.store(stage, 0, 1);
        Atomics.notify(stage, 0);
        for (let count = 0; count < 5e6; count++) Atomics.load(stage, 0);
        Atomics.store(stage, 0, 2);
        Atomics.wait(stage, 0, 2);
      }
      const code = '(' + work + ')(require("node:worker_threads").workerData)';
      new worker_threads.Worker(code, { eval: true, workerData: stage }).unref();
      Atomics.wait(stage, 0, 0);
      inCopy(() => say(stage[0]));`;
    expect(linesOf(program)).toEqual(['2']);
  });

  it('has a pid and UUIDs of its own', () => {
    const program = `const tell = () => (say(process.pid), say(require('node:crypto').randomUUID()));
      tell(), inCopy(tell), inCopy(tell);`;
    expect(new Set(linesOf(program)).size).toBe(6);
  });
});
