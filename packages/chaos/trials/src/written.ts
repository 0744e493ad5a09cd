// A scenario file in the form that searches and drills modify, and the writer of the resulting files.

import type { Json, LabSpec, QuirkName } from '@netreel/sim';
import type { Trial, WrittenStep } from '@netreel/schedules';
import { readDuration, wrapWords } from '@netreel/text';
import { Document, isCollection, isSeq, visit } from 'yaml';
import { type ScenarioText, hostNames } from '@netreel/scenario';
import { bugsOf } from './cause/variant.js';

type File = { readonly [key: string]: Json };

/** A trial whose schedule is in the keys of scenario files. */
export type WrittenTrial = Omit<Trial, 'meanwhile'> & { readonly meanwhile: readonly WrittenStep[] };

export class WrittenScenario {
  /** Its contents. */
  protected file: File;
  /** The texts of the files that the scenario names, by path. */
  readonly files: Readonly<Record<string, string>>;

  /** The seed that holds until a step sets another. */
  readonly seed: number;
  /** The scenario's file, for messages. */
  readonly name: string;
  private readonly bugs: readonly QuirkName[];

  /** `lab` is the lab that was read from `source`. */
  constructor(source: Pick<ScenarioText, 'file' | 'value' | 'included'>, lab: LabSpec) {
    // Measures name steps, which a drill changes. A search puts them back if it judges their bounds.
    const { measure: _measure, ...file } = source.value as File;
    this.file = file;
    this.seed = lab.seed;
    this.name = source.file;
    this.bugs = bugsOf(lab);
    this.files = Object.fromEntries(source.included);
  }

  /** The part of the file that may be changed. */
  get trial(): WrittenTrial {
    const { hosts, steps, meanwhile } = this.file as unknown as { hosts: unknown } & Partial<WrittenTrial>;
    return { bugs: this.bugs, hosts: hostNames(hosts), steps: steps ?? [], meanwhile: meanwhile ?? [] };
  }

  /** The file's contents with `trial` and `seed` put in. */
  with(trial: WrittenTrial, seed: number): File {
    const { name, hosts, explore, steps: _steps, meanwhile: _meanwhile, seed: _seed, always, behaviour, ...rest } =
      this.file;
    const isAsWritten = trial.bugs.length === this.bugs.length;
    const bugs: Json | undefined = isAsWritten ? behaviour
      : trial.bugs.length === 0 ? 'fixed' : { faithful: trial.bugs };
    const settings = typeof hosts === 'object' ? hosts as File : {};
    return {
      name: name!, seed, hosts: Object.fromEntries(trial.hosts.map((host) => [host, settings[host] ?? {}])),
      ...(bugs === undefined ? {} : { behaviour: bugs }), ...rest,
      ...(trial.interleaving && { interleaving: trial.interleaving }), steps: trial.steps,
      ...(trial.meanwhile.length === 0 ? {} : { meanwhile: trial.meanwhile }),
      ...(always === undefined ? {} : { always }),
      ...(explore === undefined ? {} : { explore: budgetOf(explore as File, trial.hosts) }),
    };
  }
}

/** The length of a wait; 0 for other steps. */
export function waitOf({ wait }: WrittenStep): number {
  const ns = wait === undefined ? 0 : readDuration(String(wait));
  return typeof ns === 'number' ? ns : 0;
}

/** The `explore` section, restricted to the hosts in `left`. */
function budgetOf(explore: File, left: readonly string[]): File {
  const { hosts, steps, ...rest } = explore as File & { hosts?: readonly string[]; steps?: readonly File[] };
  const known = (step: File): boolean => Object.keys(step).some((key) => left.includes(key) || key === 'fault');
  const still = hosts?.filter((host) => left.includes(host)) ?? [];
  return { ...rest, ...(still.length === 0 ? {} : { hosts: still }),
    ...(steps === undefined ? {} : { steps: steps.filter(known) }) };
}

/** Writes a scenario as YAML, with `about` as its opening comment and each short step on one line. */
export function writeScenario(file: File, about: readonly string[]): string {
  const document = new Document(file);
  visit(document, { Collection: (_key, node, path) => {
    const isInList = path.some((parent) => isSeq(parent));
    const isSetting = !isSeq(node) && path.length === 3;
    if (isCollection(node) && (isInList || isSetting) && JSON.stringify(node.toJSON()).length < 100) node.flow = true;
  } });
  document.commentBefore = about.flatMap((text) => wrapWords(text.split(' '), COMMENT_COLUMNS))
    .map((line) => ` ${line}`).join('\n');
  return document.toString({ lineWidth: 118, flowCollectionPadding: true });
}

const COMMENT_COLUMNS = 116;
