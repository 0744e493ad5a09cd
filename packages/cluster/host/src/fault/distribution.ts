// How far a delay strays from its mean, by tables of whole numbers: the same on every machine. 8192 stands for one
// jitter. 65 quantiles each, the space between two of them drawn evenly. Pareto: shape 3, moved and scaled to mean 0
// and deviation 1; the mixture is a quarter normal, three quarters Pareto, as netem has it.

import type { Draws } from '@netreel/sim';
import type { Distribution } from './effects/traffic.js';

const UNIT = 8192;
const STEP = 0x400_0000;
const WORDS = 0x1_0000_0000;

const NORMAL = [
  -19851, -16335, -14490, -13178, -12137, -11261, -10498, -9817, -9198, -8627, -8095, -7595, -7122, -6672, -6241,
  -5827, -5427, -5039, -4663, -4296, -3937, -3586, -3242, -2903, -2569, -2239, -1913, -1589, -1269, -950, -632, -316,
  0, 316, 632, 950, 1269, 1589, 1913, 2239, 2569, 2903, 3242, 3586, 3937, 4296, 4663, 5039, 5427, 5827, 6241, 6672,
  7122, 7595, 8095, 8627, 9198, 9817, 10498, 11261, 12137, 13178, 14490, 16335, 19851,
];
const PARETO = [
  -4705, -4656, -4605, -4554, -4501, -4447, -4392, -4335, -4277, -4218, -4157, -4095, -4032, -3966, -3899, -3830,
  -3760, -3687, -3612, -3535, -3456, -3375, -3290, -3204, -3114, -3021, -2925, -2826, -2723, -2617, -2506, -2391,
  -2271, -2146, -2016, -1880, -1738, -1589, -1432, -1267, -1094, -911, -717, -511, -292, -59, 192, 460, 751, 1065,
  1408, 1784, 2199, 2661, 3180, 3769, 4447, 5241, 6190, 7358, 8848, 10861, 13834, 19036, 33730,
];
const PARETO_NORMAL = [
  -8492, -7576, -7076, -6710, -6410, -6150, -5918, -5706, -5507, -5320, -5142, -4970, -4804, -4642, -4484, -4329,
  -4177, -4025, -3875, -3725, -3576, -3428, -3278, -3129, -2978, -2826, -2672, -2517, -2360, -2200, -2038, -1872,
  -1703, -1530, -1354, -1172, -986, -794, -596, -390, -178, 42, 273, 513, 765, 1030, 1310, 1605, 1920, 2256, 2616,
  3006, 3430, 3894, 4409, 4984, 5635, 6385, 7267, 8334, 9670, 11440, 13998, 18361, 30260,
];

const TABLES: Readonly<Record<Distribution, readonly number[]>> =
  { uniform: [-UNIT, UNIT], normal: NORMAL, pareto: PARETO, paretonormal: PARETO_NORMAL };

/** Draws that may be like the ones before them: a share of each is the last one's. */
export class CorrelatedDraws {
  private last = 0;
  private begun = false;

  constructor(private readonly stream: Draws, private readonly correlationPpm: number) {}

  /** From 0 to 2^32 - 1. */
  word(): number {
    const fresh = this.stream.word();
    if (this.begun) {
      const { correlationPpm } = this;
      this.last = Math.floor((fresh * (1_000_000 - correlationPpm) + this.last * correlationPpm) / 1_000_000);
    } else {
      this.last = fresh;
      this.begun = true;
    }
    return this.last;
  }
}

/** Where a draw (0 to 2^32 - 1) lies in a distribution around 0 whose deviation is `jitterNs`. */
export function strayNs(word: number, distribution: Distribution, jitterNs: number): number {
  const table = TABLES[distribution];
  const stepWords = table.length === 2 ? WORDS : STEP;
  const place = Math.floor(word / stepWords);
  const from = table[place]!;
  const value = from + Math.floor(((table[place + 1]! - from) * (word % stepWords)) / stepWords);
  return Math.trunc((jitterNs * value) / UNIT);
}
