// What a shell remembers: variables, positional parameters, functions, options, jobs.

import type { Child, Memory, Sys, TextSource } from '@netreel/process';
import { ShellArray } from './arrays.js';
import type { Command } from './syntax.js';

/** Why the rest of a list is not run. */
export type Flow =
  /** `interrupt`: a key ended it; the prompt comes next. */
  | { readonly kind: 'exit' | 'return' | 'interrupt' }
  /** An error that ends a script, but not a shell that somebody types at. */
  | { readonly kind: 'error' }
  | { readonly kind: 'break' | 'continue'; readonly levels: number };

export interface Streams {
  /** Undefined: the shell's own. */
  readonly stdin: TextSource | undefined;
  readonly stdout: (text: string) => void | boolean;
  readonly stderr: (text: string) => void | boolean;
  /** Descriptors from 3 on. Programs do not inherit them. */
  readonly more?: ReadonlyMap<number, Descriptor> | undefined;
}

export interface Descriptor {
  readonly source?: TextSource | undefined;
  readonly sink?: Streams['stdout'] | undefined;
  /** Of a connection. */
  readonly close?: () => void;
}

/** The long names of options; those without a letter stand for themselves. */
const OPTION_LETTERS: ReadonlyMap<string, string> = new Map([['errexit', 'e'], ['nounset', 'u'], ['xtrace', 'x'],
  ['allexport', 'a']]);

const PROMPTS = [['PS2', '> '], ['PS4', '+ ']] as const;
const OWN_PATH = '/sbin:/usr/sbin:/bin:/usr/bin';

/** Variables below that are not counted one by one. */
const LONG_TEXT = 16_384;

/** Tells the process' memory of long values. */
class Variables extends Map<string, string> {
  memory: Memory | undefined = undefined;
  private long: Set<string> | undefined = undefined;

  override set(name: string, value: string): this {
    if (value.length > LONG_TEXT || this.long?.has(name) === true) {
      this.memory?.hold(`$${name}`, value.length);
      (this.long ??= new Set()).add(name);
    }
    return super.set(name, value);
  }

  override delete(name: string): boolean {
    if (this.long?.delete(name) === true) this.memory?.hold(`$${name}`, 0);
    return super.delete(name);
  }
}

export class ShellState {
  readonly variables = new Variables();
  readonly arrays = new Map<string, ShellArray>();
  /** Whether the extensions of bash are on. */
  isBash = false;
  startedAt = 0;
  /** Where `getopts` is within a word of several options. */
  optionLetter = 1;
  /** Commands within commands that are being run. */
  depth = 0;
  /** The status of what runs is asked for, by a condition or `||`: `set -e` ends nothing, however deep it is. */
  tested = false;
  readonly exported = new Set<string>();
  readonly readonlyNames = new Set<string>();
  readonly functions = new Map<string, Command>();
  readonly aliases = new Map<string, string>();
  /** By signal name, `EXIT` among them. */
  readonly traps = new Map<string, string>();
  /** Commands of traps whose signal has arrived. */
  readonly dueTraps: string[] = [];
  readonly jobs: Child[] = [];
  /** What an interactive shell has yet to say about its jobs. */
  readonly told: { readonly job: Child; readonly number: number; readonly text: string }[] = [];
  /** Somebody types at a prompt. */
  interactive = false;
  /** The interrupt key was pressed. */
  interrupted = false;
  /** Letters of `set`, and names such as `pipefail`. */
  readonly options = new Set<string>();
  positional: readonly string[] = [];
  status = 0;
  lastBackground = '';
  flow: Flow | undefined = undefined;
  /** One for each function that is being called: what its local variables were before; undefined for unset. */
  readonly frames: Map<string, string | ShellArray | undefined>[] = [];
  /** How many loops are being run: outside of any, break and continue mean nothing. */
  loopDepth = 0;
  /** Whether `$0` was given explicitly: then messages carry a line number, as ash's do. */
  named = false;

  /** `$0`. */
  constructor(public name: string) {}

  /** In front of the shell's messages. */
  get prefix(): string {
    return this.named ? `${this.name}: line 0: ` : `${this.name}: `;
  }

  static fromEnvironment(name: string, sys: Sys): ShellState {
    const state = new ShellState(name);
    for (const [variable, value] of sys.env) {
      state.variables.set(variable, value);
      state.exported.add(variable);
    }
    // POSIX section 2.5.3. Scripts save IFS and restore it, so it has to have a value.
    state.variables.set('IFS', ' \t\n').set('OPTIND', '1');
    for (const [variable, value] of PROMPTS) if (!sys.env.has(variable)) state.variables.set(variable, value);
    if (!sys.env.has('PATH')) state.share('PATH', OWN_PATH);
    state.startedAt = sys.now();
    state.share('PWD', sys.cwd);
    state.variables.set('PPID', String(sys.processes().find(({ pid }) => pid === sys.pid)?.parentPid ?? 0));
    const level = Number.parseInt(sys.env.get('SHLVL') ?? '', 10);
    state.share('SHLVL', String(Number.isNaN(level) ? 1 : level + 1));
    return state;
  }

  /** Applies a word such as `-euo`; true if it took `next` as the name of an option. */
  setOptions(word: string, next = ''): boolean {
    for (const letter of word.slice(1)) {
      const option = letter === 'o' ? OPTION_LETTERS.get(next) ?? next : letter;
      if (word.startsWith('-')) this.options.add(option);
      else this.options.delete(option);
    }
    return word.includes('o');
  }

  /** An array stands for its first element. */
  textOf(name: string): string | undefined {
    return this.variables.get(name) ?? this.arrays.get(name)?.get('0');
  }

  /** A plain variable counts as an array of one element. */
  arrayOf(name: string): ShellArray {
    const array = this.arrays.get(name) ?? new ShellArray(false);
    if (this.variables.has(name)) array.set('0', this.variables.get(name)!);
    return array;
  }

  setArray(name: string, array: ShellArray): void {
    this.variables.delete(name);
    this.arrays.set(name, array);
    array.account(name, this.variables.memory);
  }

  setList(name: string, values: readonly string[]): void {
    const array = new ShellArray(false);
    for (const value of values) array.push(value);
    this.setArray(name, array);
  }

  /** Gives a name a value of any kind, or none. */
  replace(name: string, value: string | ShellArray | undefined): void {
    this.arrays.delete(name);
    if (value === undefined) this.variables.delete(name);
    else if (typeof value === 'string') this.variables.set(name, value);
    else this.setArray(name, value);
  }

  /** Sets a variable that children get. */
  share(name: string, value: string): void {
    this.variables.set(name, value);
    this.exported.add(name);
  }

  /** A background job gets a number. Only an interactive shell knows what was typed for it, and tells how it ended. */
  started(job: Child, text: string): void {
    if (!this.interactive) this.forgetEnded();
    this.told.push({ job, number: (this.told.at(-1)?.number ?? 0) + 1, text: this.interactive ? text : '' });
  }

  forgetEnded(): void {
    for (const row of this.told.filter(({ job }) => job.exitCode !== undefined)) {
      this.told.splice(this.told.indexOf(row), 1);
    }
  }

  /** For a subshell: traps are reset, jobs are not its own. POSIX section 2.12. */
  copy(): ShellState {
    const copy = new ShellState(this.name);
    for (const [name, value] of this.variables) copy.variables.set(name, value);
    for (const name of this.exported) copy.exported.add(name);
    for (const name of this.readonlyNames) copy.readonlyNames.add(name);
    for (const [name, body] of this.functions) copy.functions.set(name, body);
    for (const [name, text] of this.aliases) copy.aliases.set(name, text);
    for (const option of this.options) copy.options.add(option);
    for (const [name, array] of this.arrays) copy.arrays.set(name, array.copy());
    copy.isBash = this.isBash;
    copy.startedAt = this.startedAt;
    copy.positional = this.positional;
    copy.status = this.status;
    copy.lastBackground = this.lastBackground;
    copy.named = this.named;
    copy.loopDepth = this.loopDepth;
    copy.tested = this.tested;
    for (const frame of this.frames) copy.frames.push(new Map(frame));
    return copy;
  }

  /** Whether `name` can be run, looked for along the PATH that the shell has now. */
  finds(sys: Sys, name: string, assigned: ReadonlyMap<string, string>): boolean {
    const path = assigned.get('PATH') ?? this.variables.get('PATH');
    if (path === undefined) sys.env.delete('PATH');
    else sys.env.set('PATH', path);
    return sys.has(name);
  }

  /** The shell's own process gets what a child would get. */
  handOver(sys: Sys, assigned: ReadonlyMap<string, string>): void {
    const environment = this.environment(assigned);
    sys.env.clear();
    for (const [name, value] of environment) sys.env.set(name, value);
  }

  /** What a child gets: exported variables, and the assignments in front of its command. */
  environment(extra: ReadonlyMap<string, string>): Map<string, string> {
    const environment = new Map<string, string>();
    for (const name of this.exported) {
      const value = this.variables.get(name);
      if (value !== undefined) environment.set(name, value);
    }
    for (const [name, value] of extra) environment.set(name, value);
    return environment;
  }
}
