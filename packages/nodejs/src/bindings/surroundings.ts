// Small bindings that tell of the running process as a whole: here each tells of the program.

import { type Binding, type Foreign, foreign } from '../internals/foreign.js';
import type { Realm } from '../internals/realm.js';
import { heapSlices } from '../memory/allocations.js';
import { adoptingClass } from './adopting.js';
import { type BindingMaker, nothing } from './maker.js';
import { refusedBinding } from './refused.js';

const HEAP_FIELD = 32e6;
/** Health checks and load shedders compare the heap's size with its limit. */
const HEAP_LIMIT_BYTES = 2 ** 30;

export const options: BindingMaker = (node) => ({
  ...node.native('options'),
  getCLIOptionsValues: () => node.line.values,
});

export const config: BindingMaker = (node) =>
  ({ ...node.native('config'), hasInspector: false, hasTracing: false });

export const errors: BindingMaker = (node) => ({
  ...node.native('errors'),
  setPrepareStackTraceCallback: (writer: Foreign) => node.writeTraces(writer),
  setEnhanceStackForFatalException: nothing, setSourceMapsEnabled: nothing, setMaybeCacheGeneratedSourceMap: nothing,
  setGetSourceMapErrorSource: nothing,
  triggerUncaughtException: (error: unknown, fromPromise: boolean) => node.uncaught(error, fromPromise),
});

export const performance: BindingMaker = (node) => {
  const { clock } = node;
  const native = node.native('performance');
  const Histogram = adoptingClass(node.realm, foreign(native['Histogram']));
  const lastDelta = new WeakMap<object, number>();
  Object.assign(Histogram.prototype as object, { recordDelta(this: Foreign) {
    const now = clock.now();
    if (lastDelta.has(this)) this['record']!(Math.max(1, now - lastDelta.get(this)!));
    lastDelta.set(this, now);
  } });
  const milestones = new Float64Array((native['milestones'] as Float64Array).length);
  const { NODE_PERFORMANCE_MILESTONE_TIME_ORIGIN_TIMESTAMP: origin } = native['constants'] as Record<string, number>;
  milestones[origin!] = Math.round(clock.epochAt(clock.startedAt) * 1e6);
  return {
    ...native, Histogram, now: () => (clock.now() - clock.startedAt) / 1e6, milestones,
    observerCounts: new Uint32Array((native['observerCounts'] as Uint32Array).length),
    setupObservers: nothing, notify: nothing, markBootstrapComplete: nothing, loopIdleTime: () => 0,
    // The machine's own event loop is no concern of the program's, and this one is never late.
    createELDHistogram: () => Object.assign(new Histogram(1, 3.6e12, 3), { start: nothing, stop: nothing }),
    installGarbageCollectionTracking: nothing, removeGarbageCollectionTracking: nothing,
  };
};

export const buffer: BindingMaker = (node) => {
  const { realm } = node;
  return { ...node.native('buffer'), ...heapSlices(node.native('buffer')),
    setBufferPrototype: nothing, getZeroFillToggle: nothing,
    createUnsafeArrayBuffer: (sizeBytes: number) => new realm.global['ArrayBuffer']!(sizeBytes) };
};

/** What a descriptor is, by its place in the list of `internal/util`: a file, a pipe, or nothing. */
const FILE = 3;
const TERMINAL = 1;
const PIPE = 4;

export const toolbox: BindingMaker = (node) => ({
  ...node.native('util'),
  defineLazyProperties: (target: object, id: string, names: readonly string[], enumerable = true) => {
    for (const name of names) defineLazily(node.realm, target, name, enumerable, () => node.realm.require(id)[name]);
  },
  guessHandleType: (descriptor: number) => {
    if (descriptor > 2 || descriptor < 0) return FILE;
    if (node.sys.isTerminal(descriptor as 0 | 1 | 2)) return TERMINAL;
    return PIPE;
  },
});

/** A property whose value is found when somebody asks, and that can be written before. */
export function defineLazily(realm: Realm, target: object, name: string, enumerable: boolean,
  find: () => unknown): void {
  const settle = (value: unknown): unknown => {
    Object.defineProperty(target, name, { value, writable: true, configurable: true, enumerable });
    return value;
  };
  realm.global['Object']!['defineProperty']!(target, name, { configurable: true, enumerable,
    get: () => settle(find()), set: settle });
}

export const mksnapshot: BindingMaker = (node) => ({
  ...node.native('mksnapshot'), setSerializeCallback: nothing, setDeserializeCallback: nothing,
  setDeserializeMainFunction: nothing, runEmbedderPreload: nothing, isBuildingSnapshotBuffer: new Uint8Array(1),
});

export const traceEvents: BindingMaker = (node) =>
  ({ ...node.native('trace_events'), setTraceCategoryStateUpdateHandler: nothing });

/** Reports are refused, but the library asks and says by itself when they are wanted: for domains and the REPL. */
export const report: BindingMaker = (node) => {
  const refused = refusedBinding('report', 'diagnostic reports')(node);
  return Object.fromEntries(Object.entries(refused).map(([name, value]) =>
    [name, /^(set|should)/.test(name) ? () => false : value]));
};

export const wasmWebApi: BindingMaker = () => ({ setImplementation: nothing });

export const internalOnlyV8: BindingMaker = (node) => ({ queryObjects: () => node.realm.array([]) });

export const sea: BindingMaker = () => ({ isSea: () => false, isExperimentalSeaWarningNeeded: () => false });

/** What the heap holds is never the same: programs are told one size of it. */
export const v8: BindingMaker = (node) => {
  const native = node.native('v8');
  const statistics = Object.entries(native).filter(([name]) => name.endsWith('StatisticsBuffer'))
    .map(([name, value]) => [name, new Float64Array((value as Float64Array).length).fill(HEAP_FIELD)]);
  const updates = Object.keys(native).filter((name) => name.startsWith('update')).map((name) => [name, nothing]);
  const buffers = Object.fromEntries(statistics) as Record<string, Float64Array>;
  buffers['heapStatisticsBuffer']![native['kHeapSizeLimitIndex'] as number] = HEAP_LIMIT_BYTES;
  return { ...native, ...buffers, ...Object.fromEntries(updates) as Binding,
    setFlagsFromString: nothing, setHeapSnapshotNearHeapLimit: nothing };
};
