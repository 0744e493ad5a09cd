// Caveats: the places in which a run is less than the real system, so that its verdict does not cover them. Any code
// that runs on a node may report one. It becomes an event of that node.

import { defineRecords, type RecordOf } from './schema.js';

export const caveatEvents = defineRecords({
  /**
   * The verdict does not cover something. `kind`: stand-in, no-effect, approximation or limit. `doubts`: the checks
   * that it makes undecided, empty for none; `remedy`: what would decide them. `port`: see {@link CaveatDoubt}.
   */
  CaveatReported: {
    number: 2690,
    fields: {
      kind: 'text',
      subject: 'text',
      detail: 'text',
      container: 'text',
      doubts: 'text',
      remedy: 'text',
      port: 'int',
    },
  },
});

export type CaveatEvent = RecordOf<typeof caveatEvents>;

/**
 * - `stand-in`: a stand-in ran in place of a program.
 * - `no-effect`: a setting or a command was accepted and does nothing.
 * - `approximation`: the simulation behaved otherwise than the real thing would have.
 * - `limit`: a limit of the simulation ended or held back some work.
 * - `uncertain`: the samples do not support a figure. Measures report it, and no node does.
 */
export type CaveatKind = 'stand-in' | 'no-effect' | 'approximation' | 'limit' | 'uncertain';

/**
 * The checks whose pass a caveat puts in doubt.
 *
 * - `later`: all that are decided from then on.
 * - `after-fault`: the same, for a fault that did not act. A search and a drill count the hits of their faults instead.
 * - `bounds`: those on availability and on measures.
 * - `workload`: those of the workloads whose clients run on this node at this moment.
 * - `data`: those of the checked workloads whose traffic has reached this node.
 * - `port`: the same, and a trace to that port.
 * - `isolation`: of those, the ones that have transactions.
 * - `assertions`: the assertions of programs.
 * - `command`: the typed command that has started the process.
 */
export type Doubted =
  | 'later'
  | 'after-fault'
  | 'bounds'
  | 'workload'
  | 'data'
  | 'port'
  | 'isolation'
  | 'assertions'
  | 'command';

export interface CaveatDoubt {
  readonly checks: Doubted;
  /** What would decide them, as a clause in the imperative. */
  readonly remedy: string;
  /** For `port`: the real server may not listen there as this one does. */
  readonly port?: number;
}

export interface Caveat {
  readonly kind: CaveatKind;
  /** Absent if it can make no check pass that would really fail. */
  readonly doubt?: CaveatDoubt | undefined;
  /** The name of the container that it concerns. */
  readonly container?: string | undefined;
  /** What else it concerns, such as `network back`. With neither, it concerns the node. */
  readonly subject?: string;
  /** One clause that names the thing, such as `sysctl net.ipv4.tcp_fastopen has no effect`. */
  readonly detail: string;
}

/** For what a bug of the simulator has ended. */
export const BUG_DOUBT: CaveatDoubt = { checks: 'later', remedy: 'report this as a bug of Netreel, with the run' };

export const SKIPPED_COMMAND: CaveatDoubt = { checks: 'command', remedy: 'run the real image, or remove the command' };

/** The arguments of `caveat` for a server that ignores a setting which decides where its port listens. */
export const ignoredListening = (setting: string, port: number): [CaveatKind, string, CaveatDoubt] => [
  'no-effect',
  `${setting} has no effect, so the real server may not listen on port ${port} as this one does`,
  { checks: 'port', port, remedy: 'run the real image' },
];

/** Users' programs choose the texts, so their number and length are bounded. */
const CAVEATS_PER_NODE_MAX = 1000;
const TEXT_LENGTH_MAX = 300;

const CONTAINER_PREFIX = 'container ';

const TOO_MANY = {
  kind: 'limit',
  subject: '',
  container: '',
  detail: `caveats beyond the first ${CAVEATS_PER_NODE_MAX} are not recorded`,
  doubts: '',
  remedy: '',
  port: 0,
};

/** The caveats of one node. Each is recorded once. */
export class CaveatLog {
  private readonly recorded = new Set<string>();
  private readonly doubted = new Set<string>();

  constructor(private readonly emit: (event: CaveatEvent) => void) {}

  add({ kind, container = '', subject = container && CONTAINER_PREFIX + container, detail, doubt }: Caveat): void {
    const isFull = this.recorded.size > CAVEATS_PER_NODE_MAX;
    // The first doubt of each sort passes the limit, so that no flood of warnings hides it.
    if (isFull && (doubt === undefined || this.doubted.has(doubt.checks))) return;
    const { checks: doubts = '', remedy = '', port = 0 } = doubt ?? {};
    const short = { kind, subject: shortened(subject), detail: shortened(detail), container, doubts, remedy, port };
    const key = `${short.kind}\n${short.subject}\n${short.detail}\n${doubts}`;
    // A later start of a container may have other settings, so each start reports where it may not listen.
    if (this.recorded.has(key) && port === 0) return;
    this.recorded.add(key);
    this.doubted.add(doubts);
    const isLast = !isFull && this.recorded.size > CAVEATS_PER_NODE_MAX;
    if (!isLast || doubt !== undefined) this.emit({ type: 'CaveatReported', ...short });
    if (isLast) this.emit({ type: 'CaveatReported', ...TOO_MANY });
  }
}

function shortened(text: string): string {
  const short = text.length > TEXT_LENGTH_MAX ? `${text.slice(0, TEXT_LENGTH_MAX)}…` : text;
  // UTF-8 cannot hold half a surrogate pair.
  return short.replace(/\p{Surrogate}/gu, '\ufffd');
}

/** The log of the node that is running. */
let current: CaveatLog | undefined;

/** Records a caveat on the node that is running. While none runs, as in a query about the past, it does nothing. */
export function reportCaveat(caveat: Caveat): void {
  current?.add(caveat);
}

/** Runs `action`, with {@link reportCaveat} writing to `log`. */
export function withCaveatLog<T>(log: CaveatLog, action: () => T): T {
  const before = current;
  current = log;
  try {
    return action();
  } finally {
    current = before;
  }
}

/** Whether a record's body is a caveat. */
export function isCaveatEvent(body: { readonly type: string }): body is CaveatEvent {
  return body.type === 'CaveatReported';
}
