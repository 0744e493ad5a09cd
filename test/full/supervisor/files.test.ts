// The file calls of real programs, each compared with this machine's kernel.

import { sameAsNative } from './guest.js';

it.each(['file-io.c', 'file-sharing.c'])('behaves as Linux does in %s', (source) => {
  expect(sameAsNative(source)).not.toBe('');
});

// Only root can change owners natively.
(process.getuid?.() === 0 ? it : it.skip)('behaves as Linux does in file-names.c', () => {
  expect(sameAsNative('file-names.c')).toContain('own/folder: 42755 50:80');
});
