// A scenario file as something that a search may change, and the file that comes of it.

import { type Json, type LabSpec, type QuirkName, SECOND, isFixed, quirkNames } from '@netreel/sim';
import type { Trial } from '@netreel/world';
import { Document, isCollection, isSeq, visit } from 'yaml';
import { hostNames, type ScenarioText } from '@netreel/scenario';

type File = { readonly [key: string]: Json };

/** Four rounds of bulk sync. */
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
  /** Files that it names, by path, once it was read. */
  readonly files: Readonly<Record<string, string>>;

  /** What chance follows as long as nothing else is said. */
  readonly seed: number;
  /** Whether it may run programs of the user's. */
  readonly sharesFolders: boolean;
  private readonly bugs: readonly QuirkName[];

  /** `source`, and the lab that was read from it. */
  constructor(source: ScenarioText, lab: LabSpec) {
    this.file = source.value as File;
    this.seed = lab.seed;
    this.sharesFolders = (lab.sharedFolders ?? []).length > 0;
    this.bugs = quirkNames.filter((name) => !isFixed(lab, name));
    this.files = Object.fromEntries(source.included);
  }

  /** Whether something is asked of a run as a whole, or once it is over. */
  get asksInTheEnd(): boolean {
    return ['eventually', 'never', 'availability'].some((key) => this.file[key] !== undefined);
  }

  /** Adds all built-in checks if the scenario has none and ends with a wait. Returns whether it did. */
  ensureChecks(): boolean {
    const { steps, meanwhile } = this.trial;
    if (this.file['always'] !== undefined || this.asksInTheEnd || steps.at(-1)?.['wait'] === undefined
      || meanwhile.length > 0) return false;
    this.file = { ...this.file, always: DEFAULT_CHECKS };
    this.settlingNs = CONVERGENCE_SECONDS * SECOND;
    return true;
  }

  /** The part that may be changed, as the file has it. */
  get trial(): Trial {
    const { hosts, steps, meanwhile } = this.file as unknown as { hosts: unknown } & Partial<Trial>;
    return { bugs: this.bugs, hosts: hostNames(hosts), steps: steps ?? [], meanwhile: meanwhile ?? [] };
  }

  /** What the file holds with that part changed. */
  with(trial: Trial, seed: number): File {
    const { name, hosts, explore, steps: _steps, meanwhile: _meanwhile, seed: _seed, always, behaviour, ...rest } =
      this.file;
    const asWritten = trial.bugs.length === this.bugs.length;
    const bugs: Json | undefined = asWritten ? behaviour : trial.bugs.length === 0 ? 'fixed' : { faithful: trial.bugs };
    const settings = typeof hosts === 'object' ? hosts as File : {};
    return {
      name: name!, seed, hosts: Object.fromEntries(trial.hosts.map((host) => [host, settings[host] ?? {}])),
      ...(bugs === undefined ? {} : { behaviour: bugs }), ...rest, steps: trial.steps,
      ...(trial.meanwhile.length === 0 ? {} : { meanwhile: trial.meanwhile }),
      ...(always === undefined ? {} : { always }),
      ...(explore === undefined ? {} : { explore: budgetOf(explore as File, trial.hosts) }),
    };
  }
}

/** What a search may do to a lab of which these hosts are left. */
function budgetOf(explore: File, left: readonly string[]): File {
  const { hosts, steps, ...rest } = explore as File & { hosts?: readonly string[]; steps?: readonly File[] };
  const known = (step: File): boolean => Object.keys(step).some((key) => left.includes(key) || key === 'fault');
  const still = hosts?.filter((host) => left.includes(host)) ?? [];
  return { ...rest, ...(still.length === 0 ? {} : { hosts: still }),
    ...(steps === undefined ? {} : { steps: steps.filter(known) }) };
}

/** The text of a scenario file, as people write one: `about` as a comment, then a line a step where it is short. */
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
