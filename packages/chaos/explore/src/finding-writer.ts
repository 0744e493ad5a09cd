// Turns findings into scenario files that reproduce them, and into the records that describe them.

import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { type GeneratedFiles, fileIdentity, makeFolder } from '@netreel/errors';
import type { Trial } from '@netreel/schedules';
import type { ReportRedaction } from '@netreel/share';
import { quirks } from '@netreel/sim';
import { type FailureJson, jsonOfFailure, movedTo, slugOf, writeScenario } from '@netreel/trials';
import { scheduleLines, scheduleOf, stackLinesOf } from './finding-lines.js';
import type { FindingRecord } from './search-record.js';
import type { Finding } from './finding.js';
import { writtenScriptOf } from './scripts/written-script.js';
import type { SearchedScenario } from './searched-scenario.js';
import type { UndecidedGroup } from './undecided-runs.js';
import { isVaried, withoutBounds } from './variations.js';

const COPY = '# Rows of x stand for secrets, which explore --with-secrets keeps.\n';

export interface FindingFolders {
  readonly out: string;
  /** Where a finding that has secrets goes. `out` then gets a copy with placeholders. */
  readonly withSecrets: string;
}

export class FindingWriter {
  private readonly names = new Set<string>();

  /** `scenario`: the file that is searched. */
  constructor(private readonly folders: FindingFolders, private readonly scenario: string,
    private readonly written: SearchedScenario, private readonly redaction: ReportRedaction,
    private readonly files: GeneratedFiles) {}

  write(finding: Finding): FindingRecord {
    // The failure's words become the name of the file, which reports show.
    const failure = this.redaction.mask(jsonOfFailure(finding.failure));
    const { run, seed, drawn, trial, causes, after, shrinkRuns, unfinished } = finding;
    const bugs = causes.map((bug) => ({ name: bug, source: quirks[bug].source, description: quirks[bug].faithful }));
    const wish = nameOf(failure, finding);
    const saved = this.save(wish, trial, seed, failure.isOfTests === true, [
      `${failure.check}: ${failure.detail}`.split('\n')[0]!.slice(0, 300),
      ...bugs.map((bug) => `Known bug ${bug.name} (${bug.source}): ${bug.description}.`),
      `Found by netreel explore ${this.scenario} in run ${run}; shrunk from ${drawn} steps in ${shrinkRuns} runs.`,
    ]);
    return { ...failure, ...saved, bugs, schedule: scheduleOf(trial), scheduleLines: scheduleLines(trial),
      ...(finding.stacks && this.redaction.mask({ stacks: finding.stacks, stackLines: stackLinesOf(finding) })),
      ...(finding.cause && { cause: finding.cause }),
      ...(finding.needsStrictDisk && { needsStrictDisk: true }),
      ...(writtenScriptOf(trial) && { isOfScript: true }),
      foundAfterRuns: after, shrinkRuns, ...(unfinished === undefined ? {} : { unfinished }) };
  }

  /** Writes the scenario of an undecided run, and returns its file. */
  writeUndecided(group: UndecidedGroup, trial: Trial): string {
    const { check, reason } = this.redaction.mask(group);
    return this.save(slugOf(`undecided ${check}`), trial, this.written.seed, false,
      [`${check}: undecided, since ${reason}`, `Written by netreel explore ${this.scenario}; not shrunk.`]).file;
  }

  /** Writes the first free one of `wish`, `wish-2` and so on. */
  private save(wish: string, trial: Trial, seed: number, keepsBounds: boolean, about: readonly string[]):
    Pick<FindingRecord, 'name' | 'file' | 'scenario' | 'movedScenario'> {
    const whole = this.written.contentOf(trial, seed);
    // The search has not judged these bounds, and the file has to pass once the cause is fixed.
    const judged = isVaried(trial) && !keepsBounds ? withoutBounds(whole) : whole;
    const textIn = (folder: string): string =>
      writeScenario(movedTo(fileIn(folder, wish), this.scenario, judged, this.written.files), about);
    const { out, withSecrets } = this.folders;
    const plain = textIn(out);
    const copy = out === withSecrets ? plain : this.redaction.withPlaceholders(plain);
    const texts = new Map(copy === plain ? [[out, plain]] : [[withSecrets, textIn(withSecrets)], [out, COPY + copy]]);
    const isFree = (name: string): boolean =>
      !this.names.has(name) && [...texts].every(([folder, text]) => this.isFree(fileIn(folder, name), text));
    let name = wish;
    for (let number = 2; !isFree(name); number++) name = `${wish}-${number}`;
    this.names.add(name);
    for (const [folder, text] of texts) {
      makeFolder(folder, 0o700);
      this.files.write(fileIn(folder, name), text, { mode: 0o600 });
    }
    const [folder, scenario] = [...texts][0]!;
    const movedScenario = textIn(dirname(this.scenario));
    return { name, file: fileIn(folder, name), scenario, ...(movedScenario !== scenario && { movedScenario }) };
  }

  /** An earlier finding is replaced, unless it was edited or is the scenario of this search. */
  private isFree(file: string, text: string): boolean {
    const isSearched = existsSync(file) && fileIdentity(file) === fileIdentity(this.scenario);
    return !isSearched && this.files.isFree(file, text);
  }
}

const fileIn = (folder: string, name: string): string => resolve(folder, `${name}.yaml`);

/** The bug's name, else a few words of the failure. */
function nameOf({ check, trouble, isStep }: FailureJson, { causes }: Finding): string {
  const words = causes.length > 0 ? causes.join(' ') : isStep ? check : `${check} ${trouble}`;
  return slugOf(words) || 'finding';
}
