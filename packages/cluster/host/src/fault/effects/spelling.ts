// Numbers as the words and the keys of effects spell them.

import { writeDuration } from '@netreel/sim';

export const ALWAYS_PPM = 1_000_000;

export const percent = (ppm: number): string => `${ppm / 10_000}%`;
export const durationIfAny = (ns: number): string | undefined => (ns === 0 ? undefined : writeDuration(ns));
export const signed = (ns: number): string => `${ns < 0 ? '-' : '+'}${writeDuration(Math.abs(ns))}`;
