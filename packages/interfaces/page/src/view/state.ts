// One run, one moment, one selection: every panel follows these signals and nothing else.

import { type Signal, batch, computed, effect, signal, untracked } from '@preact/signals';
import type { FaultSpan, Flow, Flows, Growth, RunHead, RunList } from '@netreel/console';
import { ask, askOf, backend } from '../data/backend.js';
import type { HostView } from '../data/host-history.js';
import { latest } from '../data/latest.js';
import { RunHistory } from '../data/run-history.js';
import { type Word, filled, seconds } from '../words/words.js';
import type { Way } from '../trace/traced-path.js';

export interface ShownRun extends RunHead, Omit<Growth, 'changes' | 'faults'> {
  readonly history: RunHistory;
  readonly faults: readonly FaultSpan[];
}

/** A host, or a container or service on it; `container` is the name of its place. */
export interface Selection {
  readonly node: number;
  readonly container: string;
}

export type Hosts = ReadonlyMap<number, HostView>;

/** Traffic of so long before the moment is shown: a glance. */
export const GLANCE_NS = 500_000_000;
const FLOWS_EVERY_MS = 120;
const LIVE_LAG_NS = 2_000_000_000;

export const runs = signal<RunList>({ live: [], runs: [] });
export const run = signal<ShownRun | undefined>(undefined);
export const runName = computed(() => run.value?.run);
/** Another run was asked for, and the panels still show the last one. */
export const isOpening = signal(false);
export const at = signal(0);
export const panel = signal<Word>('events');
/** What the shown state is compared with: another moment of this run, or the same moment of another run. */
export const compared = signal<number | undefined>(undefined);
export const otherName = signal<string | undefined>(undefined);
export const otherRun = signal<ShownRun | undefined>(undefined);
export const selected = signal<Selection | undefined>(undefined);
export const topology = computed(() => run.value?.topology);
/** An edge of the topology, or a vertex that is no host. */
export const selectedPart = signal<{ readonly edge?: number; readonly vertex?: number } | undefined>(undefined);
/** The map shows these in place of the traffic; undefined while nothing is traced. */
export const tracedWays = signal<readonly Way[] | undefined>(undefined);
/** The moment follows the end of a live run. */
export const following = signal(false);
export const playing = signal(false);
export const faults = computed(() => run.value?.faults ?? []);
export const replay = computed(() => run.value?.replay);
export const flows = signal<readonly Flow[]>([]);
/** Losses are known up to here; why not, if there is a reason. */
export const losses = signal<Pick<Flows, 'knownUntil' | 'trouble'>>({ knownUntil: 0, trouble: '' });
export const search = ofRun('');
/** Networks that Docker makes for itself are drawn too. */
export const showsInner = signal(false);
export const trouble = signal('');
export const isDark = signal(
  localStorage.getItem('theme') === null
    ? matchMedia('(prefers-color-scheme: dark)').matches
    : localStorage.getItem('theme') === 'dark',
);

export const hosts = computed<Hosts>(() => run.value?.history.at(at.value) ?? new Map());
export const nameOf = (node: number): string => run.peek()?.nodes[node]?.name ?? '?';
/** The selected host, or the first. */
export const hostName = computed(() =>
  nameOf(selected.value?.node ?? run.value?.nodes.findIndex(({ kind }) => kind === 'host') ?? 0),
);

/** Every host announces its new links by IPv6, and containers without IPv6 discard that. */
export const isNoise = ({ from, lost }: Pick<Flow, 'from' | 'lost'>): boolean => lost === 'ipv6-off' && from[1] === '';

/** Queues drop packets to slow their senders down, a lossy link was asked to, and TCP discards duplicates. */
export const isRoutineLoss = (reason: string): boolean =>
  reason.startsWith('queue-') || ['policed', 'link-loss', 'out-of-window', 'old-timestamp'].includes(reason);

/** Whether packets of a moment are still being re-executed. Those of a live lab always lag a little. */
export const isAwaited = (knownUntil: number, moment: number): boolean =>
  knownUntil < moment - (run.peek()?.isLive === true ? LIVE_LAG_NS : 0);

/** A signal that belongs to the shown run, and starts over with the next. */
export function ofRun<T>(initial: T): Signal<T> {
  const own = signal(initial);
  effect(() => {
    void runName.value;
    own.value = initial;
  });
  return own;
}

export function showTrouble({ message }: Error): void {
  trouble.value = message;
}

let stopRun: (() => void) | undefined;
let stopOther: (() => void) | undefined;

/** Shows a run at `moment`; without one at its first failure, or at its end. `onShown` sets the rest of the view. */
export function open(name: string, moment?: number, onShown?: () => void): void {
  stopRun?.();
  isOpening.value = true;
  compareWith(undefined);
  selected.value = undefined;
  playing.value = false;
  flows.value = [];
  let isNew = true;
  /** The moment that was asked for, while the run has not come so far. */
  let awaited: number | undefined;
  stopRun = followRun(name, undefined, (shown) => {
    if (isNew) {
      const start = moment ?? shown.checks.find(({ held }) => !held)?.at;
      following.value = start === undefined;
      awaited = start;
    } else if (run.value?.isLive !== shown.isLive) refreshRuns().catch(showTrouble);
    if (!isNew && at.value !== run.value?.end) awaited = undefined;
    run.value = shown;
    if (awaited !== undefined) {
      at.value = Math.min(awaited, shown.end);
      if (awaited <= shown.end) awaited = undefined;
      else if (shown.isRead && moment !== undefined)
        trouble.value ||= filled('beyondEnd', seconds(moment), seconds(shown.end));
    }
    if (following.value) at.value = shown.end;
    if (shown.isRead) following.value = false;
    if (!isNew) return;
    isNew = false;
    // The effects of the new run come first, since they reset parts of the view.
    queueMicrotask(() => {
      onShown?.();
      isOpening.value = false;
    });
  });
}

/** A moment of this run, the name of another run, or nothing. */
export function compareWith(baseline: number | string | undefined): void {
  stopOther?.();
  otherRun.value = undefined;
  otherName.value = typeof baseline === 'string' ? baseline : undefined;
  compared.value = typeof baseline === 'number' ? baseline : undefined;
  stopOther =
    typeof baseline !== 'string'
      ? undefined
      : followRun(baseline, run.value?.nodes, (shown) => {
          otherRun.value = shown;
        });
}

/** With `nodes`, the history numbers hosts as that list does, and leaves out those that it lacks. */
function followRun(name: string, nodes: RunHead['nodes'] | undefined, show: (run: ShownRun) => void): () => void {
  let known: Pick<ShownRun, keyof RunHead | 'history' | 'faults' | 'cuts' | 'played' | 'workloads'>;
  let numbers: readonly (number | undefined)[];
  return backend.follow(name, {
    head: (head) => {
      const byName = new Map((nodes ?? head.nodes).map((node, index) => [node.name, index]));
      numbers = head.nodes.map((node) => byName.get(node.name));
      known = { ...head, history: new RunHistory(), faults: [], workloads: [] };
      trouble.value = '';
    },
    growth: ({ changes, workloads, faults: spans = known.faults, cuts = known.cuts ?? [], ...rest }) => {
      const { played = known.played ?? [], ...growth } = rest;
      for (const change of changes) {
        const node = numbers[change.node];
        if (node !== undefined) known.history.add({ ...change, node });
      }
      known = { ...known, faults: spans, cuts, played, workloads: [...known.workloads, ...workloads] };
      if (growth.trouble !== '') trouble.value = growth.trouble;
      batch(() => show({ ...known, ...growth }));
    },
    trouble: (text) => {
      trouble.value = text;
    },
  });
}

export async function refreshRuns(): Promise<RunList> {
  runs.value = await ask<RunList>('runs');
  return runs.value;
}

/** Goes to a moment, and stays there. */
export function go(moment: number): void {
  following.value = false;
  at.value = Math.max(0, Math.min(run.value?.end ?? 0, moment));
}

export function follow(): void {
  playing.value = false;
  following.value = true;
  at.value = run.value?.end ?? 0;
}

let retry: ReturnType<typeof setTimeout> | undefined;

// Traffic follows the moment.
const askFlows = latest(async () => {
  const [{ run: name, isLive }, moment] = [run.value!, at.value];
  clearTimeout(retry);
  const { flows: found, ...known } = await askOf<Flows>(name, 'flows', {
    from: Math.max(0, Math.round(moment - GLANCE_NS)),
    to: Math.round(moment),
  }).catch(({ message }: Error): Flows => ({ flows: [], knownUntil: 0, trouble: message }));
  if (name !== runName.value) return;
  const shown = found.filter((flow) => !isNoise(flow) && !flow.isLate);
  if (shown.length + flows.value.length > 0) flows.value = shown;
  if (known.knownUntil !== losses.value.knownUntil || known.trouble !== losses.value.trouble) losses.value = known;
  // What is being re-executed is known soon.
  if (known.knownUntil < moment && known.trouble === '' && !isLive) retry = setTimeout(askFlows, 500);
}, FLOWS_EVERY_MS);
effect(() => {
  void at.value;
  if (run.value !== undefined) untracked(askFlows);
});
effect(() => {
  void [selected.value, topology.value];
  selectedPart.value = undefined;
});
effect(() => {
  document.documentElement.dataset['theme'] = isDark.value ? 'dark' : 'light';
});
