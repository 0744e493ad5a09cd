// What a recorder sees beside the states of a cluster: the outcomes of watched URLs, errors in logs, and paths.

import type { Complaint, LoggedError } from '@netreel/clone';
import type { StoredPath } from '../paths/path-log.js';
import type { Outcome, WatchedAddress } from './outcome.js';

export interface Span {
  readonly fromMs: number;
  readonly toMs: number;
}

export interface WatchedUrl extends WatchedAddress {
  /** When it was watched, oldest first. The first outcome of each is at `fromMs`, and none is `unwatched`. */
  readonly spans: readonly (Span & { readonly outcomes: readonly Outcome[] })[];
  /** What it did while it could not be judged. */
  readonly unjudged?: string | undefined;
}

/** Has one of `error`, `complaint`, `check` and `isServed`. */
export interface LogEntry {
  /** By the recorder's clock. */
  readonly atMs: number;
  readonly error?: LoggedError | undefined;
  readonly complaint?: Complaint | undefined;
  /** In the output of a failing health check. */
  readonly check?: LoggedError | undefined;
  /** A request was answered well: the first after an error, or the first for a path that had failed. */
  readonly isServed?: boolean;
  /** Stands for the path of the request, which is not kept. */
  readonly request?: number | undefined;
}

export interface Seen {
  readonly urls: readonly WatchedUrl[];
  /** By the id of a container or service, oldest first. They begin some minutes before the stretch. */
  readonly logs: ReadonlyMap<string, readonly LogEntry[]>;
  /** When the recorder ran with `--with-logs`. `unread` has the ids of those whose logs it could not read. */
  readonly logSpans: readonly (Span & { readonly unread: readonly string[] })[];
}

/** What a URL has once done. It decides how later answers count, also for the folder's next recorder. */
export interface UrlMemory {
  /** It has answered with a status below 400. */
  readonly wasOpen?: boolean | undefined;
  /** These two are kept for `--watch published`: it has had a success, and a certificate that was trusted. */
  readonly wasUp?: boolean | undefined;
  readonly wasTrusted?: boolean | undefined;
}

export interface StoredUrl extends WatchedAddress, UrlMemory {
  readonly outcomes: readonly Outcome[];
  /** In a recorder's last frame: the {@link Outcome.number} that a further request would have had. */
  readonly requests?: number;
}

/** The part of a frame. Its times are its own, and can lie before or after the frame's. */
export interface SeenFrame {
  /** Those with new outcomes. A segment's first frame has all, and repeats the outcome that held before. */
  readonly watched?: readonly StoredUrl[];
  readonly logged?: Readonly<Record<string, readonly LogEntry[]>>;
  /** With `--with-logs`: in a segment's first frame, and when it changes. */
  readonly unreadLogs?: readonly string[];
  /** Since format 5. */
  readonly paths?: readonly StoredPath[];
}

/** Works beside the recorder's readings, which never wait for it. */
export interface Witness {
  /** What is new since the last call. With `isWhole`, a reader needs no earlier frame. */
  take(isWhole: boolean): SeenFrame;
  /** Ends within seconds, and may be called again. */
  stop(): Promise<void>;
}
