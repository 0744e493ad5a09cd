// Small bindings that tell of the running process as a whole: here each tells of the program.

import { types } from 'node:util';
import { type Foreign, foreign } from '../internals/foreign.js';
import { heapSlices } from '../memory/allocations.js';
import { adoptingClass } from './adopting.js';
import { type Method, guardedCall } from './guarded.js';
import { type BindingMaker, nothing } from './maker.js';
import { refusedBinding } from './refused.js';

export const options: BindingMaker = (node) => ({
  ...node.native('options'),
  getCLIOptionsValues: () => node.line.values,
});

export const config: BindingMaker = (node) => ({ ...node.native('config'), hasInspector: false, hasTracing: false });

export const errors: BindingMaker = (node) => ({
  ...node.native('errors'),
  setPrepareStackTraceCallback: (writer: Foreign) => node.writeTraces(writer),
  setEnhanceStackForFatalException: nothing,
  setSourceMapsEnabled: nothing,
  setMaybeCacheGeneratedSourceMap: nothing,
  setGetSourceMapErrorSource: nothing,
  triggerUncaughtException: (error: unknown, fromPromise: boolean) => node.uncaught(error, fromPromise),
});

export const performance: BindingMaker = (node) => {
  const { clock } = node;
  const native = node.native('performance');
  const Histogram = adoptingClass(node.realm, foreign(native['Histogram']));
  const lastDelta = new WeakMap<object, number>();
  Object.assign(Histogram.prototype as object, {
    recordDelta(this: Foreign) {
      const now = clock.now();
      if (lastDelta.has(this)) this['record']!(Math.max(1, now - lastDelta.get(this)!));
      lastDelta.set(this, now);
    },
  });
  const milestones = new Float64Array((native['milestones'] as Float64Array).length);
  const { NODE_PERFORMANCE_MILESTONE_TIME_ORIGIN_TIMESTAMP: origin } = native['constants'] as Record<string, number>;
  milestones[origin!] = Math.round(clock.epochAt(clock.startedAt) * 1e6);
  return {
    ...native,
    Histogram,
    now: () => (clock.now() - clock.startedAt) / 1e6,
    milestones,
    observerCounts: new Uint32Array((native['observerCounts'] as Uint32Array).length),
    setupObservers: nothing,
    notify: nothing,
    markBootstrapComplete: nothing,
    loopIdleTime: () => 0,
    uvMetricsInfo: () => node.realm.array([0, 0, 0]),
    uvMetricsBuffer: new Float64Array(3),
    uvMetricsBigIntBuffer: new BigUint64Array(3),
    // The machine's own event loop is no concern of the program's, and this one is never late.
    createELDHistogram: (_resolution: number, _perIteration: boolean, ...range: unknown[]) =>
      Object.assign(new Histogram(...(range.length > 0 ? range : [1, 3.6e12, 3])), { start: nothing, stop: nothing }),
    installGarbageCollectionTracking: nothing,
    removeGarbageCollectionTracking: nothing,
    updateGarbageCollectionTracking: nothing,
  };
};

export const buffer: BindingMaker = (node) => {
  const { realm } = node;
  return {
    ...node.native('buffer'),
    ...heapSlices(node.native('buffer')),
    // The reader of ZIP files hands on what a program gave it.
    isUtf8: guardedCall(realm, 'isUtf8', node.native('buffer')['isUtf8'] as Method, [
      (value) => types.isTypedArray(value) || types.isAnyArrayBuffer(value),
    ]),
    setBufferPrototype: nothing,
    // The real offset depends on an address, and would show as `byteOffset`.
    arrayBufferAlignedOffset: () => 0,
    createUnsafeArrayBuffer: (sizeBytes: number) => new realm.global['ArrayBuffer']!(sizeBytes),
  };
};

export const mksnapshot: BindingMaker = (node) => ({
  ...node.native('mksnapshot'),
  setSerializeCallback: nothing,
  setDeserializeCallback: nothing,
  setDeserializeMainFunction: nothing,
  runEmbedderPreload: nothing,
  isBuildingSnapshotBuffer: new Uint8Array(1),
});

export const traceEvents: BindingMaker = (node) => ({
  ...node.native('trace_events'),
  setTraceCategoryStateUpdateHandler: nothing,
});

/** Reports are refused, but the library asks and says by itself when they are wanted: for domains and the REPL. */
export const report: BindingMaker = (node) => {
  const refused = refusedBinding('report', 'diagnostic reports')(node);
  return Object.fromEntries(
    Object.entries(refused).map(([name, value]) => [name, /^(set|should)/.test(name) ? () => false : value]),
  );
};

/** Only C++ publishes to linked channels, and what it publishes concerns the simulator. */
export const diagnosticsChannel: BindingMaker = () => ({
  subscribers: new Uint32Array(0),
  linkNativeChannel: nothing,
  getOrCreateChannelIndex: nothing,
});

export const wasmWebApi: BindingMaker = () => ({ setImplementation: nothing });

export const internalOnlyV8: BindingMaker = (node) => ({ queryObjects: () => node.realm.array([]) });

export const sea: BindingMaker = () => ({ isSea: () => false, isExperimentalSeaWarningNeeded: () => false });
