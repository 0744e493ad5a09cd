// Chooses the key `data`. Evidence names candidates, which begin empty. Trials then show which of them the project
// needs after all, and where else it writes.

import { existsSync, statSync } from 'node:fs';
import { relative } from 'node:path';
import { UserError } from '@netreel/errors';
import { pruneFiles, removeRun, withJournal } from '@netreel/lab';
import type { ProjectContext } from '@netreel/project';
import { type ProjectSummary, isWithin } from '@netreel/scenario';
import { ownersKey } from '../project/bind-owners.js';
import type { LabKeys } from '../project/lab-keys.js';
import type { Survey, SurveyPlan } from '../survey/survey.js';
import { type Attempt, attempt } from './attempt.js';
import { type Candidate, Evidence } from './evidence.js';
import { volumePlacesOf } from './image-volumes.js';

type Try<T> = (chosen: readonly Candidate[]) => Promise<Attempt<T>>;

/** After so many surveys, the candidates that are still in doubt stay shared. */
const ATTEMPTS_MAX = 10;

export class DataChoice {
  private chosen: readonly Candidate[];
  /** The candidates without which the project has done worse. */
  private readonly needed: Candidate[] = [];
  /** Those that stay shared for want of a trial. */
  private untried: readonly Candidate[];
  private attemptsLeft = ATTEMPTS_MAX;

  private constructor(
    private readonly context: ProjectContext,
    private readonly project: ProjectSummary,
    private readonly shareOwner: string,
    private readonly evidence: Evidence,
  ) {
    ({ chosen: this.chosen, untried: this.untried } = byEvidence(evidence.candidates()));
  }

  /** The choice by evidence alone. `ignored` has the patterns of `share-ignore`. */
  static async of(
    context: ProjectContext,
    project: ProjectSummary,
    shareOwner: string,
    ignored: readonly string[] = [],
  ): Promise<DataChoice> {
    const { home } = context.paths;
    return new DataChoice(
      context,
      project,
      shareOwner,
      new Evidence(project, await volumePlacesOf(project, home), home, ignored),
    );
  }

  /**
   * Returns the survey of the final choice. The recordings of all others are deleted, as they may hold data.
   * `isTelling` is false if imitations stand for the project's images, since those need other files.
   */
  async settle<T extends Survey>(
    plan: SurveyPlan & { readonly keys: LabKeys },
    surveyOf: (plan: SurveyPlan) => Promise<T>,
    isTelling: boolean,
  ): Promise<T> {
    const once = (): Promise<T> => surveyOf({ ...plan, keys: this.addedTo(plan.keys) });
    if (!isTelling || Object.keys(this.project.layout.writable).length === 0) return once();
    const runs = new Map<object, string[]>();
    const tryWith: Try<T> = async (chosen) => {
      if (runs.size > 0) this.context.progress?.(`Starting it again, with ${this.namesOf(chosen) || 'nothing'} empty`);
      this.attemptsLeft--;
      const own: string[] = [];
      runs.set(own, own);
      const result = await attempt(
        { ...plan, interaction: undefined, keys: this.addedTo(plan.keys, chosen) },
        surveyOf,
        own,
      );
      runs.delete(own);
      runs.set(result, own);
      return result;
    };
    try {
      const best = await this.search(tryWith);
      // The user is asked only once, when the choice is made.
      if (plan.interaction) return await once();
      runs.delete(best);
      return best.survey;
    } finally {
      await this.deleteRuns([...runs.values()].flat());
    }
  }

  addedTo(keys: LabKeys, chosen = this.chosen): LabKeys {
    return { ...keys, settings: { ...keys.settings, ...this.settings(chosen) } };
  }

  /** The keys `data` and `owners`. */
  settings(chosen = this.chosen): { readonly data?: readonly string[]; readonly owners?: object } {
    const all = outermost(chosen);
    const pattern = (path: string): string => this.nameOf(path).replace(/[\\*?[]/g, '\\$&');
    const data = all.flatMap(({ path, hasJournals, kept }) => [
      pattern(path) + (hasJournals ? '*' : ''),
      ...kept.map((file) => `!${pattern(file)}`),
    ]);
    const folders = all.map(({ path }) => path).filter((path) => existsSync(path) && statSync(path).isDirectory());
    return { ...(data.length > 0 && { data }), ...ownersKey(this.project.services, this.shareOwner, folders) };
  }

  notes(): string[] {
    const all = outermost(this.chosen);
    const lines = all.map(({ path, reason, kept }) => {
      const rest = kept.length === 0 ? '' : `, except ${kept.map((file) => relative(path, file)).join(', ')}`;
      return `  ${this.nameOf(path)}${rest}: ${reason}`;
    });
    const unknown = Object.keys(this.project.layout.writable).filter(
      (path) => existsSync(path) && !this.evidence.hasCode(path),
    );
    const shared = [...new Set([...unknown, ...[...this.needed, ...this.untried].map(({ path }) => path)])]
      .filter((path) => !all.some((each) => covers(each, path)))
      .filter((path) => statSync(path).isDirectory() || this.needed.some((each) => each.path === path))
      .map((path) => this.nameOf(path) + (this.needed.some((each) => each.path === path) ? ' (needed to run)' : ''));
    return [
      ...(lines.length > 0
        ? [
            [
              'Your data stays out of labs and runs. These begin empty, by the key data in netreel.yaml:',
              ...lines,
            ].join('\n'),
          ]
        : []),
      ...(shared.length > 0
        ? [
            `These bind mounts are copied into labs and runs, as code or settings: ${shared.join(', ')}. `
              + 'If one holds data, list it under the key data in netreel.yaml',
          ]
        : []),
    ];
  }

  private async search<T>(tryWith: Try<T>): Promise<Attempt<T>> {
    this.untried = [];
    this.chosen = this.evidence.candidates();
    let best = await tryWith(this.chosen);
    if (best.troubles > 0) best = await this.giveBack(best, tryWith);
    const isKnown = ({ path }: Candidate): boolean => this.chosen.some((each) => covers(each, path));
    const isDoubted = ({ path }: Candidate): boolean =>
      [...this.needed, ...this.untried].some((each) => each.path === path);
    const found = without(this.evidence.candidates(best.written), isDoubted).filter((each) => !isKnown(each));
    return best.troubles < Infinity ? this.takeAway(found, best, tryWith) : best;
  }

  /** Tries the project with the weaker candidates, then with all doubtful ones. If that helps, finds those it needs. */
  private async giveBack<T>(first: Attempt<T>, tryWith: Try<T>): Promise<Attempt<T>> {
    const isWeak = ({ strength, isFilled }: Candidate): boolean =>
      isFilled && ['likely', 'possible'].includes(strength);
    const isUnused = ({ path, strength, isFilled }: Candidate): boolean =>
      isFilled && strength === 'marked' && !first.written.some((each) => isWithin(each, path));
    let tried = this.namesOf(this.chosen);
    for (const isDoubtful of [isWeak, (each: Candidate) => isWeak(each) || isUnused(each)]) {
      const rest = without(this.chosen, isDoubtful);
      if (this.namesOf(rest) === tried) continue;
      tried = this.namesOf(rest);
      const generous = await tryWith(rest).catch(unlessTooLarge(first));
      if (generous.troubles >= first.troubles) continue;
      const doubtful = this.chosen.filter(isDoubtful);
      this.chosen = rest;
      return this.takeAway(doubtful, generous, tryWith, true);
    }
    // A project that never starts proves nothing, and its own failure must not hide behind a missing file.
    const { chosen, untried } = byEvidence(this.chosen);
    if (first.troubles < Infinity || untried.length === 0) return first;
    const plain = await tryWith(chosen).catch(unlessTooLarge(first));
    if (plain !== first) [this.chosen, this.untried] = [chosen, untried];
    return plain;
  }

  /** Empties as many of `candidates` as the project can spare, by bisection. `isNeeded`: it cannot spare all. */
  private async takeAway<T>(
    candidates: readonly Candidate[],
    before: Attempt<T>,
    tryWith: Try<T>,
    isNeeded = false,
  ): Promise<Attempt<T>> {
    const chosen = [...this.chosen, ...candidates];
    if (!candidates.some(({ isFilled }) => isFilled)) {
      this.chosen = chosen;
      return before;
    }
    if (!isNeeded) {
      if (this.attemptsLeft <= 0) {
        this.untried = [...this.untried, ...candidates];
        return before;
      }
      const next = await tryWith(chosen);
      if (next.troubles <= before.troubles) {
        this.chosen = chosen;
        return next;
      }
    }
    if (candidates.length === 1) {
      this.needed.push(candidates[0]!);
      const inner = candidates[0]!.inner().filter(({ path }) => !this.chosen.some((each) => each.path === path));
      return this.takeAway(inner, before, tryWith);
    }
    const half = Math.ceil(candidates.length / 2);
    const middle = await this.takeAway(candidates.slice(0, half), before, tryWith);
    const isSpared = candidates.slice(0, half).every((each) => this.chosen.includes(each));
    return this.takeAway(candidates.slice(half), middle, tryWith, isSpared);
  }

  private async deleteRuns(runs: readonly string[]): Promise<void> {
    if (runs.length === 0) return;
    const { paths, notice } = this.context;
    await withJournal(paths, {}, notice, async (journal) => {
      for (const run of runs) await removeRun(paths, journal, run);
      await pruneFiles(paths, journal);
    });
  }

  private nameOf(path: string): string {
    const name = relative(this.project.layout.folder, path);
    return name === '' ? '.' : name.startsWith('../') ? name : `./${name}`;
  }

  private namesOf(chosen: readonly Candidate[]): string {
    return outermost(chosen)
      .map(({ path }) => this.nameOf(path))
      .join(', ');
  }
}

const byEvidence = (candidates: readonly Candidate[]) => ({
  chosen: without(candidates, ({ strength }) => strength === 'possible'),
  untried: candidates.filter(({ strength, isFilled }) => strength === 'possible' && isFilled),
});

const unlessTooLarge =
  <T>(fallback: T) =>
  (error: unknown): T => {
    if (error instanceof UserError) return fallback;
    throw error;
  };

/** The candidates within one that is dropped take its place. */
const without = (candidates: readonly Candidate[], isDropped: (candidate: Candidate) => boolean): Candidate[] =>
  candidates.flatMap((each) => (isDropped(each) ? without(each.inner(), isDropped) : [each]));

const covers = ({ path, hasJournals, kept }: Candidate, inner: string): boolean =>
  (hasJournals ? inner.startsWith(path) : isWithin(inner, path)) && !kept.some((each) => isWithin(inner, each));

function outermost(candidates: readonly Candidate[]): Candidate[] {
  return [...new Map(candidates.map((each) => [each.path, each])).values()]
    .filter((each) => !candidates.some((outer) => outer.path !== each.path && covers(outer, each.path)))
    .sort((a, b) => (a.path < b.path ? -1 : 1));
}
