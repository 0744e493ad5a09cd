// A forked process has none of Node's worker threads, but V8 still signals them when it optimises WebAssembly. With
// an older glibc such a signal waits for ever for the missing threads, unless their condition variable is renewed.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { forkCalls } from '@netreel/native';
import { ROOT } from '../../support/command.js';

const SCRIPT = `
const { LabProcess } = require(${JSON.stringify(join(ROOT, 'packages/chaos/trials/dist/start/lab-process.js'))});
// Exports f(n), which counts n down. The name of the custom section at its end makes each module a new one.
const MODULE = '0061736d0100000001050160017f0003020100070501016600000a10010e000340200041016b22000d000b0b000201';
const run = () => {
  for (let name = 65; name < 85; name++) {
    const module = new WebAssembly.Module(Buffer.from(MODULE + name.toString(16), 'hex'));
    new WebAssembly.Instance(module).exports.f(3e6);
  }
  return 'done';
};
LabProcess.fork({ run }, console.log).then(async (copy) => {
  process.stdout.write(String(await copy.call('run')));
  await copy.end();
});
`;

(forkCalls.get() === undefined ? it.skip : it)('a copy in a search survives hot WebAssembly', () => {
  const { stdout } = spawnSync(process.execPath, ['--single-threaded', '-e', SCRIPT], {
    encoding: 'utf8',
    timeout: 25_000,
    killSignal: 'SIGKILL',
  });
  expect(stdout).toBe('done');
});
