// A sweep's search for the highest value of a variable at which all runs pass, by bisection.

import { UserError } from '@netreel/errors';
import { type Combination, type Variables, amountOf, valueBetween } from '@netreel/scenario';
import type { Entry } from './batch.js';
import type { FileRuns } from './file-runs.js';

/** What the search has found for one combination of the other variables. It is part of the JSON output. */
export interface Limit {
  readonly variable: string;
  /** The other variables. */
  readonly variables: Variables;
  /** Null if no value has passed. */
  readonly highest: string | null;
  /** The lowest value that has failed. Null if none has. */
  readonly failed: string | null;
  /** No run has failed at `failed`, but one is undecided. */
  readonly isUndecided?: true;
  /** False if a run had no result, which ends the search. */
  readonly isComplete: boolean;
}

const hasPassed = ({ ended }: Entry): boolean => !(ended instanceof UserError) && ended.outcome.verdict === 'held';

const hasFailed = ({ ended }: Entry): boolean =>
  !(ended instanceof UserError) && ended.outcome.checks.some(({ held, undecided }) => !held && !undecided);

const without = (variables: Variables, name: string): Variables =>
  Object.fromEntries(Object.entries(variables).filter(([each]) => each !== name));

/** Every method takes the entries of this file alone. Without a searched variable, they change and find nothing. */
export class LimitSearch {
  private readonly variable: string | undefined;

  constructor(private readonly sweep: FileRuns['sweep']) {
    this.variable = [...sweep].find(([, values]) => values.isSearched)?.[0];
  }

  /** The runs of the next round. */
  next(entries: readonly Entry[]): Combination[] {
    return this.linesOf(entries).flatMap((line) => {
      const { variable, highest, failed, isComplete } = this.limitOf(line);
      if (highest === null || failed === null || !isComplete) return [];
      const value = valueBetween(highest, failed, this.sweep.get(variable)!);
      if (value === undefined) return [];
      const variables = { ...line[0]!.combination!.variables, [variable]: value };
      return [...new Set(line.map(({ combination }) => combination!.seed))].map((seed) => ({ variables, seed }));
    });
  }

  limits(entries: readonly Entry[]): Limit[] {
    return this.linesOf(entries).map((line) => this.limitOf(line));
  }

  /** In the order of a table. A failure above a value that has passed is marked as expected. */
  settled(entries: readonly Entry[]): readonly Entry[] {
    if (this.variable === undefined) return entries;
    const marked = this.linesOf(entries).flatMap((line) => {
      const isFound = this.limitOf(line).highest !== null;
      const isBeyond = (entry: Entry): boolean => isFound && !hasPassed(entry) && !(entry.ended instanceof UserError);
      return line.map((entry) => (isBeyond(entry) ? { ...entry, isBeyondLimit: true } : entry));
    });
    const placesOf = ({ combination }: Entry): number[] =>
      Object.entries(combination!.variables).map(([name, value]) =>
        name === this.variable ? amountOf(value) : this.sweep.get(name)!.indexOf(value),
      );
    return marked.sort((a, b) => {
      const others = placesOf(b);
      return placesOf(a).reduce((order, place, index) => order || place - others[index]!, 0);
    });
  }

  /** The entries of each combination of the other variables. */
  private linesOf(entries: readonly Entry[]): Entry[][] {
    if (this.variable === undefined) return [];
    const lines = new Map<string, Entry[]>();
    for (const entry of entries) {
      const key = JSON.stringify(without(entry.combination!.variables, this.variable));
      if (!lines.has(key)) lines.set(key, []);
      lines.get(key)!.push(entry);
    }
    return [...lines.values()];
  }

  private limitOf(line: readonly Entry[]): Limit {
    const variable = this.variable!;
    const valuesOf = (entries: readonly Entry[]): string[] =>
      entries.map(({ combination }) => combination!.variables[variable]!).sort((a, b) => amountOf(a) - amountOf(b));
    const errors = line.filter(({ ended }) => ended instanceof UserError);
    const [failed = null] = valuesOf(line.filter((entry) => !hasPassed(entry) && !errors.includes(entry)));
    const [notPassed] = valuesOf(line.filter((entry) => !hasPassed(entry)));
    const below = valuesOf(line).filter((value) => notPassed === undefined || amountOf(value) < amountOf(notPassed));
    const variables = without(line[0]!.variables!, variable);
    const isUndecided =
      failed !== null && !line.some((entry) => entry.combination!.variables[variable] === failed && hasFailed(entry));
    const limit = { variable, variables, highest: below.at(-1) ?? null, failed, isComplete: errors.length === 0 };
    return { ...limit, ...(isUndecided && { isUndecided }) };
  }
}
