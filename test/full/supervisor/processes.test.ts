// Programs, memory, signals and threads, each compared with this machine's kernel.

import { sameAsNative } from './guest.js';

it.each(['static', 'dynamic'] as const)('runs a %s program', (linking) => {
  expect(sameAsNative('hello.c', ['world'], linking)).toBe('hello, world\n');
});

it.each(['children.c', 'ipc.c', 'memory.c', 'own-process.c', 'signals.c', 'threads.c'])(
  'behaves as Linux does in %s',
  (source) => {
    expect(sameAsNative(source)).not.toBe('');
  },
);
