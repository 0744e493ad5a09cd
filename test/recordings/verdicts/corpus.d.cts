// The types of corpus.cjs, which the recorder loads without a compiler.

import type { Ended } from '../../support/command.js';

export type Result =
  | { readonly status: number; readonly verdicts: Readonly<Record<string, 'held' | 'failed'>> }
  | { readonly refused: string };

export const RESULTS: string;
export function caseNames(): string[];
export function digestOf(name: string): string;
export function createProject(folder: string, root: string): void;
export function runCase(name: string, folder: string, netreel: (words: string[]) => Promise<Ended>): Promise<Result>;
export function readResults(release: string): (Result & { readonly name: string; readonly digest: string })[];
