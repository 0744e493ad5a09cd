// What a failed check needs, as repetitions of its run have shown, and the rows in which every report says so.

import type { Mechanism } from './mechanism.js';

/** The key `cause` of a failed check. */
export interface ProvedCause {
  /** The ids of a smallest set of faults with which the check fails. Empty if it fails without any. */
  readonly faults: readonly string[];
  /** Other such sets. */
  readonly or: readonly (readonly string[])[];
  /** The bugs of Docker whose fix lets it pass. */
  readonly bugs: readonly string[];
  /** The check fails with these faults, and a repetition without one of them neither failed nor passed it. */
  readonly isUndecided?: true;
  /** Each fault that was switched off, and the bugs and commands that are needed. */
  readonly suspects: readonly Suspect[];
}

export interface Suspect {
  readonly kind: 'fault' | 'bug' | 'command';
  /** Of a fault, its id. Of a command, `step NUMBER`. */
  readonly id: string;
  /** What reports call it. */
  readonly name: string;
  /** When it began. Absent for a bug. */
  readonly at?: number;
  /** The places in `[faults, ...or]` of the sets that have it. Empty if it is not needed, and `[0]` for other kinds. */
  readonly sets: readonly number[];
  /** The check in the repetition that lacked only this suspect. */
  readonly without: Repeated;
  /** Of a bug: where it was reported, and the release that mends it. */
  readonly source?: string;
  readonly fixedIn?: string;
  /** Of a replay: the part that suffices, in the run's time, and when that was recorded. */
  readonly window?: { readonly from: number; readonly until: number; readonly recordedAt?: string };
}

export interface Repeated {
  readonly state: 'passed' | 'failed' | 'undecided';
  /** Of availability or a measure, such as `100%`. A failure has it only if it differs from that of the run. */
  readonly figure?: string;
}

export interface CauseRow {
  readonly label: 'needs' | 'may need' | 'and' | 'or' | 'not needed' | 'because';
  readonly text: string;
  /** A moment to go to. */
  readonly at?: number;
}

/** The keys that a failed check gains after the verdict. */
export interface ExplainedCheck {
  /** What it needs to fail, if repetitions of the run have shown that. */
  readonly cause?: ProvedCause;
  /** How it came to fail, where the history shows that. */
  readonly mechanism?: Omit<Mechanism, 'text'> & { readonly text: string };
}

export const jsonOfMechanism = (mechanism: Mechanism): NonNullable<ExplainedCheck['mechanism']> => ({
  ...mechanism,
  text: String(mechanism.text),
});

const LABEL_COLUMNS = 12;

export const causeLines = (check: ExplainedCheck): string[] =>
  causeRows(check).map(({ label, text }) => label.padEnd(LABEL_COLUMNS) + text);

export function causeRows({ cause, mechanism }: ExplainedCheck): CauseRow[] {
  return [
    ...(cause ? suspectRows(cause) : []),
    ...(mechanism ? [{ label: 'because' as const, text: mechanism.text }] : []),
  ];
}

/** Whether one of the checks is proved to need the fault with this id that began at `from`. */
export const isNeededFault = (checks: readonly ExplainedCheck[], id: string, from: number): boolean =>
  checks.some(
    ({ cause }) =>
      cause?.isUndecided !== true
      && cause?.suspects.some(
        (each) => each.kind === 'fault' && each.id === id && each.at === from && each.sets.length > 0,
      ),
  );

function suspectRows({ or, isUndecided, suspects }: ProvedCause): CauseRow[] {
  const faults = suspects.filter(({ kind }) => kind === 'fault');
  const others = suspects.filter(({ kind }) => kind !== 'fault');
  const first = isUndecided ? 'may need' : 'needs';
  const ofFaults = Array.from({ length: or.length + 1 }, (_, set) =>
    faults
      .filter(({ sets }) => sets.includes(set))
      .map((fault, place) => rowOf(place > 0 ? 'and' : set > 0 ? 'or' : first, fault)),
  ).flat();
  const needed = [...ofFaults, ...others.map((each) => rowOf('needs', each))];
  const unneeded = faults.filter(({ sets }) => sets.length === 0);
  if (unneeded.length === 0) return needed;
  const texts = unneeded.map(({ name, without }) =>
    without.state === 'failed' && without.figure ? `${name} (without it: ${without.figure})` : name,
  );
  return [
    ...(needed.length > 0 ? needed : [{ label: 'needs' as const, text: 'no fault: it also fails without them' }]),
    { label: 'not needed', text: texts.join('; ') },
  ];
}

function rowOf(label: CauseRow['label'], suspect: Suspect): CauseRow {
  const { state, figure } = suspect.without;
  const words = {
    passed: figure ?? 'passes',
    failed: `still fails${figure ? `, ${figure}` : ''}`,
    undecided: 'undecided',
  };
  const at = suspect.window?.from ?? suspect.at;
  return { label, text: `${describe(suspect)} (without it: ${words[state]})`, ...(at !== undefined && { at }) };
}

function describe({ kind, name, at, source, fixedIn, window }: Suspect): string {
  if (kind === 'bug')
    return `the bug ${name}, ${source!}, ${fixedIn ? `fixed in Docker ${fixedIn}` : 'with no known fix'}`;
  if (window === undefined) return `${name}, at ${inSeconds(at!)}`;
  const date = window.recordedAt === undefined ? '' : `, recorded at ${window.recordedAt}`;
  return `${name}, from ${inSeconds(window.from)} to ${inSeconds(window.until)}${date}`;
}

const inSeconds = (ns: number): string => `${Math.round(ns / 1e7) / 100} s`;
