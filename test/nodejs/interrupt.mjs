// Has the watchdog interrupt a regular expression at its very beginning, while V8's backtrack stack is a grown one.

import { nodeInternals } from '../../packages/nodejs/dist/internals/node.js';

const [short, deep] = [/(?:x|y)+z/, /^(?:a|b)*$/];
const text = 'ab'.repeat(40_000);
const bytes = new Uint8Array(1_048_576);
let isInterrupted = false;
nodeInternals().confined(() => {
  // Only a call of compiled code leaves the stack grown.
  for (let round = 0; round < 3; round++) short.test('xyxyq');
  for (let round = 0; round < 3; round++) deep.test(text);
  while (!isInterrupted) {
    // Takes nearly all of the time, and notices no interrupt.
    bytes.fill(1);
    short.test('xyxyq');
  }
}, { interrupted: () => !(isInterrupted = true), heapFull: () => false });
console.log('interrupted');
