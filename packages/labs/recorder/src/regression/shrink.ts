// Makes a draft short by delta debugging: whatever can go while the draft is still a test of its cause, goes.

import { type Draft, type Keys, commandOf, rewritten, stepsOf } from './draft.js';
import type { Step } from '@netreel/clone';
import type { Experiments } from './experiment.js';
import { withLinkCommands } from './plain-commands.js';

/** A planned change meets these, even where the recorded one has not. */
const KEPT_OPTIONS = new Set(
  `name network network-alias alias ip ip6 publish restart cap-add privileged
  driver subnet opt internal attachable`.split(/\s+/),
);
const KEPT_KEYS = ['name', 'engine', 'coordinator', 'hosts', 'images'];
const CREATION = /^docker (?:run|create|(?:service|network) create|network connect|service update) /;
const WORD = String.raw`(?:[^\s'\\]|'[^']*'|\\.)+`;
const OPTION = new RegExp(String.raw` --[\w-]+(?: (?!--)${WORD})?| ${WORD}`, 'g');

export class Shrinker {
  /** Its time ran out, so the draft may have more than it needs. */
  isCutShort = false;

  constructor(
    private best: Draft,
    private readonly experiments: Experiments,
    private readonly hasTime: () => boolean,
  ) {}

  async shrink(): Promise<Draft> {
    await this.dropSteps();
    const plain = withLinkCommands(this.best, 'setup');
    if (this.hasTime()) await this.adopt(await this.experiments.withoutFailures(plain));
    await this.dropOptions();
    await this.dropSteps();
    await this.dropKeys();
    return this.best;
  }

  /** A step may be needed only by one that goes later, so the rounds go on until none drops anything. */
  private async dropSteps(): Promise<void> {
    for (let count = Infinity; stepsOf(this.best).length < count;) {
      count = stepsOf(this.best).length;
      for (const part of ['change', 'setup'] as const) {
        const { best } = this;
        await this.fewest(best[part], (steps) => ({ ...best, [part]: steps }));
      }
    }
  }

  private async dropOptions(): Promise<void> {
    const { best } = this;
    const options = [...best.setup, ...best.change].flatMap(optionsOf);
    await this.fewest(options, (kept) =>
      rewritten(best, (step) => {
        const dropped = options.filter((option) => option.step === step && !kept.includes(option));
        if (dropped.length === 0) return [step];
        const { host, line } = commandOf(step)!;
        const rest = dropped.reduceRight((text, { from, to }) => text.slice(0, from) + text.slice(to), line);
        return [{ ...step, [host]: rest }];
      }),
    );
  }

  private async dropKeys(): Promise<void> {
    const best = { ...this.best, keys: withUsedImages(this.best) };
    await this.adopt(best);
    const paths = [
      ...Object.keys(best.keys).flatMap((key) => (KEPT_KEYS.includes(key) ? [] : [[key]])),
      ...Object.keys(best.keys['hosts'] as Keys).map((host) => ['hosts', host]),
      ...Object.keys(best.keys['clone'] as Keys).map((key) => ['clone', key]),
    ];
    for (let count = Infinity; JSON.stringify(this.best.keys).length < count;) {
      count = JSON.stringify(this.best.keys).length;
      for (const path of paths) await this.adopt({ ...this.best, keys: without(this.best.keys, path) });
    }
  }

  /** Drops ever smaller runs of items. It begins at the end, as a step can only depend on those before it. */
  private async fewest<T>(all: readonly T[], having: (kept: readonly T[]) => Draft): Promise<void> {
    let kept = all;
    for (let size = all.length; size > 0; size = size === 1 ? 0 : Math.ceil(size / 2)) {
      for (let end = kept.length; end > 0; end -= size) {
        const rest = [...kept.slice(0, Math.max(0, end - size)), ...kept.slice(end)];
        if (await this.adopt(having(rest))) kept = rest;
      }
    }
  }

  private async adopt(draft: Draft): Promise<boolean> {
    if (JSON.stringify(draft) === JSON.stringify(this.best)) return true;
    this.isCutShort ||= !this.hasTime();
    if (this.isCutShort || (await this.experiments.flawOf(draft)) !== undefined) return false;
    this.best = draft;
    return true;
  }
}

/** The options of a docker command, by their places in its line. `--entrypoint` is the last before the image. */
function optionsOf(step: Step): { step: Step; from: number; to: number }[] {
  const line = commandOf(step)?.line ?? '';
  const parts = CREATION.test(line) ? [...line.matchAll(OPTION)] : [];
  const end = parts.findIndex(([text]) => text.startsWith(' --entrypoint '));
  return parts
    .slice(0, end < 0 ? undefined : end)
    .filter(([text]) => text.startsWith(' --') && !KEPT_OPTIONS.has(text.slice(' --'.length).split(' ')[0]!))
    .map(({ 0: text, index }) => ({ step, from: index, to: index + text.length }));
}

/** A used image keeps its description, without which a lab would look for the real image. */
function withUsedImages(draft: Draft): Keys {
  const { images } = draft.keys;
  if (!Array.isArray(images)) return draft.keys;
  const words = new Set(stepsOf(draft).flatMap((step) => commandOf(step)?.line.split(/[\s']/) ?? []));
  const used = Object.entries(images[1] as Keys).filter(
    ([name]) => words.has(name) || words.has(name.replace(/:latest$/, '')),
  );
  return { ...draft.keys, images: used.length === 0 ? 'any' : ['any', Object.fromEntries(used)] };
}

function without(keys: Keys, [key, ...rest]: readonly string[]): Keys {
  const { [key!]: value, ...others } = keys;
  if (value === undefined) return keys;
  return rest.length === 0 ? others : { ...keys, [key!]: without(value as Keys, rest) };
}
