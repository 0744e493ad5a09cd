// Turns findings into scenario files that reproduce them, and into the records that describe them.

import { mkdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { writeUserFile } from '@netreel/errors';
import { UPLOAD_PREFIX, composeElsewhere, importsOf, isCheckFile } from '@netreel/scenario';
import { type ReportRedaction, shareElsewhere } from '@netreel/share';
import { quirks } from '@netreel/sim';
import { type Trial, withoutKeys } from '@netreel/world';
import { scheduleLines, scheduleOf, stackLinesOf } from './finding-lines.js';
import type { FindingRecord } from './search-record.js';
import type { Finding } from './triage.js';
import type { UndecidedGroup } from './undecided-runs.js';
import { isVaried } from './variations.js';
import { type WrittenScenario, writeScenario } from './written.js';

export class FindingWriter {
  private readonly names = new Set<string>();

  /** `scenario`: the file that is searched. */
  constructor(private readonly folder: string, private readonly scenario: string,
    private readonly written: WrittenScenario, private readonly redaction: ReportRedaction) {}

  write(finding: Finding): FindingRecord {
    // The failure's words become the name of the file, which reports show.
    const failure = this.redaction.mask(finding.failure);
    const { run, seed, drawn, trial, causes, after, shrinkRuns, unfinished } = finding;
    const name = this.nameOf({ ...finding, failure });
    const file = resolve(this.folder, `${name}.yaml`);
    const bugs = causes.map((bug) => ({ name: bug, source: quirks[bug].source, description: quirks[bug].faithful }));
    const scenario = this.save(file, trial, seed, [
      `${failure.check}: ${failure.detail}`.split('\n')[0]!.slice(0, 300),
      ...bugs.map((bug) => `Known bug ${bug.name} (${bug.source}): ${bug.description}.`),
      `Found by netreel explore ${this.scenario} in run ${run}; shrunk from ${drawn} steps in ${shrinkRuns} runs.`,
    ]);
    return { ...failure, name, bugs, schedule: scheduleOf(trial), scheduleLines: scheduleLines(trial), file, scenario,
      ...(finding.stacks && this.redaction.mask({ stacks: finding.stacks, stackLines: stackLinesOf(finding) })),
      foundAfterRuns: after, shrinkRuns, ...(unfinished === undefined ? {} : { unfinished }) };
  }

  /** Writes the scenario of an undecided run, and returns its file. */
  writeUndecided(group: UndecidedGroup, trial: Trial): string {
    const { check, reason } = this.redaction.mask(group);
    const file = resolve(this.folder, `${this.freeName(slugOf(`undecided ${check}`))}.yaml`);
    this.save(file, trial, this.written.seed,
      [`${check}: undecided, since ${reason}`, `Written by netreel explore ${this.scenario}; not shrunk.`]);
    return file;
  }

  /** Returns the text that it has written. */
  private save(file: string, trial: Trial, seed: number, about: readonly string[]): string {
    const whole = this.written.with(trial, seed);
    // The search has not judged these bounds, and the file has to pass once the cause is fixed.
    const judged = isVaried(trial) ? withoutKeys(whole, 'availability') : whole;
    const scenario = writeScenario(movedTo(file, this.scenario, judged, this.written.files), about);
    mkdirSync(this.folder, { recursive: true });
    writeUserFile(file, scenario);
    return scenario;
  }

  /** The bug's name, else a few words of the failure. */
  private nameOf({ failure, causes }: Finding): string {
    const { check, trouble, isStep = false } = failure;
    const words = causes.length > 0 ? causes.join(' ') : isStep ? check : `${check} ${trouble}`;
    return this.freeName(slugOf(words) || 'finding');
  }

  private freeName(name: string): string {
    let free = name;
    for (let number = 2; this.names.has(free); number++) free = `${name}-${number}`;
    this.names.add(free);
    return free;
  }
}

type Content = ReturnType<WrittenScenario['with']>;

/**
 * The contents of the scenario `source` for the file `copy`. Folders and a Compose project are read again, so that the
 * copy can show a fix. Of `files` it carries those that it names, such as custom checks with their imports.
 */
export function movedTo(copy: string, source: string, content: Content, files: WrittenScenario['files']): Content {
  const { shared: _shared, share, compose, stack, ...rest } = content;
  const text = JSON.stringify(rest);
  const named = Object.entries(files)
    .filter(([path]) => text.includes(JSON.stringify(path.replace(UPLOAD_PREFIX, '')).slice(0, -1)));
  const imported = named.flatMap(([path]) =>
    (isCheckFile(path) ? Object.entries(importsOf(path, (each) => files[each]).imports ?? {}) : []));
  return { ...rest, ...(share === undefined ? {} : { share: shareElsewhere(share, source, copy) }),
    ...(compose === undefined ? {} : { compose: composeElsewhere(compose, source, copy) }),
    ...(stack === undefined ? {} : { stack: composeElsewhere(stack, source, copy) }),
    ...(named.length === 0 ? {} : { included: Object.fromEntries([...named, ...imported]) }) };
}

/** Text as a file name; empty if it has no Latin letter or digit. */
export function slugOf(text: string): string {
  return text.toLowerCase().replace(/[^a-z0-9]+/g, '-').replace(/^-|-$/g, '').slice(0, 70);
}
