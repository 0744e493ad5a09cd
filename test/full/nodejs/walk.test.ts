// No call of a program ends the lab: neither one that Node.js documents nor a mistake, in any module.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Those with something of C++ below; all others, and what lies behind symbols, are walked by `test/soak/walk.mjs`. */
const MODULES = [
  'buffer',
  'child_process',
  'crypto',
  'dgram',
  'dns',
  'fs',
  'http',
  'http2',
  'https',
  'module',
  'net',
  'perf_hooks',
  'process',
  'stream',
  'tls',
  'url',
  'util',
  'v8',
  'vm',
  'worker_threads',
  'zlib',
  'globals',
];

test('a program may call everything that Node.js has, rightly and wrongly', () => {
  const folder = mkdtempSync(join(tmpdir(), 'netreel-walk-'));
  try {
    const call = join(folder, 'call');
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      ['--no-opt', join(__dirname, 'walk.mjs'), call, ...MODULES],
      { cwd: folder, encoding: 'utf8' },
    );
    const last = status === 0 ? '' : `${readFileSync(call, 'utf8').trim()}\n${stderr.slice(0, 2000)}`;
    expect({ status, stdout, last }).toEqual({ status: 0, stdout: '', last: '' });
  } finally {
    rmSync(folder, { recursive: true });
  }
});
