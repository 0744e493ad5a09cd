// Reads the options of htb and of its classes.

import { SECOND } from '@netreel/sim';
import { allowanceOf } from './bucket.js';
import { type HtbClassSettings, type HtbSettings, QUEUE_PACKETS } from './tables.js';
import { readRate, readSize } from './units.js';
import { type Reader, Words, positive, readCount } from './words.js';

/** The bounds of a quantum that follows from a rate. */
export const HTB_QUANTUM_BYTES = { least: 1000, most: 200_000 } as const;
const PRIORITY_MAX = 7;

const readHex: Reader = (text) => (/^(0x)?[\da-f]{1,4}$/i.test(text) ? Number.parseInt(text, 16) : undefined);

export function readHtb(words: Words): HtbSettings {
  let [defaultBand, rateToQuantum, directPackets] = [0, 10, QUEUE_PACKETS];
  for (let word = words.next(); word !== undefined; word = words.next()) {
    if (word === 'default') defaultBand = words.named(readHex, word);
    else if (word === 'r2q') rateToQuantum = Math.max(1, words.named(readCount, word));
    else if (word === 'direct_qlen') directPackets = words.named(readCount, word);
    else words.complain(`tc: "${word}" of htb is not simulated; default, r2q and direct_qlen are`);
  }
  return { kind: 'htb', defaultBand, rateToQuantum, directPackets };
}

/** A string is tc's complaint. */
export function parseHtbClass(
  options: readonly string[],
  { rateToQuantum }: Pick<HtbSettings, 'rateToQuantum'>,
): HtbClassSettings | string {
  const words = new Words(options);
  let [rate, ceil, burst, ceilBurst, priority, quantum, mtu] = [0, 0, 0, 0, 0, 0, 1600];
  for (let word = words.next(); word !== undefined; word = words.next()) {
    if (word === 'rate') rate = words.named(readRate, word);
    else if (word === 'ceil') ceil = words.named(positive(readRate), word);
    else if (/^(burst|buffer|maxburst)$/.test(word)) burst = words.named(readSize, 'buffer');
    else if (/^c(burst|buffer|maxburst)$/.test(word)) ceilBurst = words.named(readSize, 'cbuffer');
    else if (word === 'prio') priority = Math.min(PRIORITY_MAX, words.named(readCount, word));
    else if (word === 'quantum') quantum = words.named(readCount, word);
    else if (word === 'mtu') mtu = words.named(readCount, word);
    else words.complain(`tc: "${word}" of a class of htb is not simulated`);
  }
  if (rate === 0) words.complain('"rate" is required.');
  const allowance = (bytesPerSecond: number, burstBytes: number) =>
    allowanceOf(bytesPerSecond, burstBytes || Math.floor(bytesPerSecond / SECOND) + mtu);
  const { least, most } = HTB_QUANTUM_BYTES;
  return (
    words.complaint ?? {
      rate: allowance(rate, burst),
      ceil: allowance(ceil || rate, ceilBurst),
      priority,
      quantumBytes: quantum || Math.min(most, Math.max(least, Math.floor(rate / rateToQuantum))),
    }
  );
}
