// A scenario file in the form that a search modifies, and the writer of the resulting files.

import { type Json, type LabSpec, type QuirkName, SECOND, hostProfile, isFixed, quirkNames,
  writeDuration } from '@netreel/sim';
import { STORM_CHECK } from '@netreel/views';
import { type Trial, type WrittenStep, asWritten } from '@netreel/world';
import { Document, isCollection, isSeq, visit } from 'yaml';
import { exploreShape, failsUndecided, hostNames, readDuration, type ScenarioText } from '@netreel/scenario';
import { CRASH_CHECK } from './verdict.js';

type File = { readonly [key: string]: Json };

/** The time for four rounds of gossip's bulk sync. */
const CONVERGENCE_SECONDS = 120;
const DEFAULT_CHECKS: readonly Json[] = [
  ...['tables-agree', 'derived-state', 'plugins-agree']
    .map((name) => ({ [name]: { within: `${CONVERGENCE_SECONDS}s` } })),
  { 'containers-start': { within: '25s' } }, 'unique-addresses', 'unique-names', 'no-leaks', 'deletes-stick',
  'stable-membership'];

export class WrittenScenario {
  private file: File;
  /** The least time that a trial goes on after its last fault. */
  settlingNs = SECOND;
  /** The texts of the files that the scenario names, by path. */
  readonly files: Readonly<Record<string, string>>;

  /** The seed that holds until a step sets another. */
  readonly seed: number;
  /** The scenario's file, for messages. */
  readonly name: string;
  private readonly bugs: readonly QuirkName[];

  /** `lab` is the lab that was read from `source`. */
  constructor(source: Pick<ScenarioText, 'file' | 'value' | 'included'>, lab: LabSpec) {
    // Measures name steps, which a search removes and changes.
    const { measure: _measure, ...file } = source.value as File;
    this.file = file;
    this.seed = lab.seed;
    this.name = source.file;
    this.bugs = quirkNames.filter((name) =>
      lab.nodes.some(({ kind }, node) => kind === 'host' && !isFixed(lab, name, hostProfile(lab, node))));
    this.files = Object.fromEntries(source.included);
  }

  /** Whether a check applies to the whole run or to its end. */
  get hasFinalChecks(): boolean {
    return ['eventually', 'never', 'availability'].some((key) => this.file[key] !== undefined)
      || this.trial.steps.some((step) => 'workload' in step);
  }

  get failsUndecided(): boolean {
    return failsUndecided(this.file);
  }

  get isMeasured(): boolean {
    return this.file['computing'] === 'measured';
  }

  get statesInterleaving(): boolean {
    return this.file['interleaving'] !== undefined;
  }

  /**
   * Adds the checks for crashes and storms, and all built-in checks if the scenario has none and ends with a wait.
   * Returns the latter.
   */
  ensureChecks(): boolean {
    const isDefaulted = this.ensureLabChecks();
    const { always = [], explore } = this.file as { always?: readonly Json[]; explore?: File };
    const { crashes, storms } = exploreShape.parse(explore ?? {});
    const added = [...crashes ? [CRASH_CHECK] : [], ...storms ? [STORM_CHECK] : []]
      .filter((name) => !always.some((check) => check === name || Object.hasOwn(Object(check) as File, name)));
    if (added.length > 0) this.file = { ...this.file, always: [...always, ...added] };
    return isDefaulted;
  }

  private ensureLabChecks(): boolean {
    const { steps, meanwhile } = this.trial;
    if (this.file['always'] !== undefined || this.hasFinalChecks || steps.at(-1)?.['wait'] === undefined
      || meanwhile.length > 0) return false;
    this.file = { ...this.file, always: DEFAULT_CHECKS };
    this.settlingNs = CONVERGENCE_SECONDS * SECOND;
    return true;
  }

  /** The part of the file that a search may change. */
  get trial(): Trial {
    const { hosts, steps, meanwhile } = this.file as unknown as { hosts: unknown } & Partial<Trial>;
    return { bugs: this.bugs, hosts: hostNames(hosts), steps: steps ?? [], meanwhile: meanwhile ?? [] };
  }

  /** The trial with `ns` more in its longest wait. */
  withLongerWait(trial: Trial, ns: number): Trial {
    const lengths = trial.steps.map(waitOf);
    const place = lengths.indexOf(lengths.reduce((most, each) => Math.max(most, each), 0));
    return { ...trial, steps: trial.steps.map((step, each) =>
      (each === place ? { ...step, wait: writeDuration(lengths[place]! + ns) } : step)) };
  }

  /** Adds `ns` to the longest wait of all later trials. */
  lengthenWait(ns: number): void {
    this.file = { ...this.file, steps: this.withLongerWait(this.trial, ns).steps };
  }

  /** The file's contents with `trial` and `seed` put in. */
  with(trial: Trial, seed: number): File {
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
      ...(trial.meanwhile.length === 0 ? {} : { meanwhile: asWritten(trial.meanwhile) }),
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
  document.commentBefore = about.flatMap(wrapped).map((line) => ` ${line}`).join('\n');
  return document.toString({ lineWidth: 118, flowCollectionPadding: true });
}

const COMMENT_COLUMNS = 116;

function wrapped(text: string): readonly string[] {
  const lines = [''];
  for (const word of text.split(' ')) {
    const line = lines.at(-1)!;
    if (line !== '' && line.length + word.length >= COMMENT_COLUMNS) lines.push(word);
    else lines[lines.length - 1] = line === '' ? word : `${line} ${word}`;
  }
  return lines;
}
