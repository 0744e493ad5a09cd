// What a row of the table of protocols declares.

import type { GroupServer } from '@netreel/scenario';
import type { Turn } from '@netreel/views';

export type Environment = Readonly<Record<string, string | undefined>>;

export interface Protocol {
  readonly name: string;
  /** It only decides which question is tried first. */
  readonly usualPort: number;
  /** Exchanges that need no password. The first that is answered recognises the server. */
  questions(environment: Environment): readonly (readonly Turn[])[];
  /** Its port answers HTTP too. A port that does so is asked only if it has this page. */
  readonly page?: { readonly path: string; readonly text: string };
  /** The server logs each question as a failed login, so a client that can log in replaces it. */
  readonly logsQuestion?: true;
  /** A text says why nothing is written. */
  readonly store: Store | string;
}

/** A server that runs as a group. */
export interface Replicated {
  readonly server: GroupServer;
  readonly protocol: Protocol;
  /** Matches a command line of a member. A proxy answers as a member does, but has no such process. */
  readonly process: RegExp;
  readonly store: Store;
  /** Of each client's writes. */
  readonly rate: string;
}

export interface Store {
  /** The names and places of the image's client. Without any, the operations are HTTP requests. */
  readonly programs: readonly string[];
  /** Each start of the client takes about a second of CPU time. */
  readonly isCostly?: true;
  /** In the order in which they are tried. */
  logins(environment: Environment): readonly Login[];
  /** The first `add` creates its table, so that a server which has lost all shows lost writes. */
  operations(program: string, login: ShellLogin): Operations;
}

export interface Login {
  readonly user?: string | undefined;
  readonly password?: string | undefined;
  readonly database?: string | undefined;
}

/** Each value is a word of a shell line, or empty. For HTTP requests it has no quotes. */
export type ShellLogin = Readonly<Record<keyof Login, string>>;

export interface Operations {
  readonly add: string | object;
  readonly read: object;
  readonly leader?: object;
  readonly encoding?: 'base64';
  /**
   * A shell line that succeeds if the server promises to keep each write, and what that takes. A
   * text says why it never does.
   */
  readonly durability?: { readonly test: string; readonly settings: string } | string;
}
