// What JavaScript itself tells of the machine: the date, draws, what the garbage collector did. In a program's realm
// these lead to the simulation.

import vm from 'node:vm';
import { virtualizeDates } from '../locale/dates.js';
import { localeOf, virtualizeIntl } from '../locale/intl.js';
import { virtualizeTemporal } from '../locale/temporal.js';
import { TimeZone } from '../locale/time-zone.js';
import type { NodeProcess } from '../process/node-process.js';
import type { Words } from '../threads/shared-words.js';
import { type Foreign, foreign } from './foreign.js';

/** Written as text, for it has to be compiled in the program's realm: its functions are the program's own. */
const SOURCE = `(function (now, random, blocked, waits, notified, framesMax) {
  // Options of the simulator's command line show in every context.
  Error.stackTraceLimit = framesMax;
  if (globalThis.gc !== undefined) globalThis.gc = undefined;

  Object.defineProperty(Math, 'random', { value: function random() { return draw(); }, writable: true,
    configurable: true });
  const draw = random;

  // V8 makes these at their first use, for the context of whoever uses them. That must not be the simulator.
  void [globalThis.Temporal, Date.prototype.toTemporalInstant];

  // Without a date these take the machine's.
  const shape = Intl.DateTimeFormat.prototype;
  const { get: formatOf } = Object.getOwnPropertyDescriptor(shape, 'format');
  Object.defineProperty(shape, 'format', { configurable: true, get() {
    const format = formatOf.call(this);
    return (date = now()) => format(date);
  } });
  const { formatToParts } = shape;
  Object.defineProperty(shape, 'formatToParts', { writable: true, configurable: true,
    value(date = now()) { return formatToParts.call(this, date); } });

  // Whether something has been collected depends on the machine: nothing ever is.
  const hidden = (value) => ({ value, writable: true, configurable: true });
  class WeakRef {
    #target;
    constructor(target) { this.#target = target; }
    deref() { return this.#target; }
    get [Symbol.toStringTag]() { return 'WeakRef'; }
  }
  class FinalizationRegistry {
    register() {}
    unregister() { return false; }
    get [Symbol.toStringTag]() { return 'FinalizationRegistry'; }
  }
  Object.defineProperties(globalThis, { WeakRef: hidden(WeakRef),
    FinalizationRegistry: hidden(FinalizationRegistry) });

  // Threads of one program take turns: while one waits, the others go on, and then virtual time.
  const { wait, notify } = Atomics;
  const longest = (ms) => (Number(ms) >= 0 ? Number(ms) : Number(ms) < 0 ? 0 : Infinity);
  Object.defineProperties(Atomics, {
    wait: hidden(function (array, index, value, timeoutMs) {
      const answer = wait(array, index, value, 0);
      return answer === 'timed-out' ? blocked(array, Number(index), longest(timeoutMs)) : answer;
    }),
    waitAsync: hidden(function (array, index, value, timeoutMs) {
      const answer = wait(array, index, value, 0);
      const most = longest(timeoutMs);
      if (answer !== 'timed-out' || most === 0) return { async: false, value: answer };
      return { async: true, value: new Promise((done) => { waits(array, Number(index), most, done); }) };
    }),
    notify: hidden(function (array, index, count) {
      notify(array, index, count);
      return notified(array, Number(index), count === undefined ? Infinity : Math.max(0, Number(count)));
    }),
  });

  // Compiled at once, and not by other threads whose end nobody can foretell.
  const { Module, Instance } = WebAssembly;
  Object.defineProperties(WebAssembly, {
    compile: hidden(async function compile(bytes) { return new Module(bytes); }),
    instantiate: hidden(async function instantiate(source, imports) {
      if (source instanceof Module) return new Instance(source, imports);
      const module = new Module(source);
      return { module, instance: new Instance(module, imports) };
    }),
  });
  return globalThis;
})`;

const script = new vm.Script(SOURCE, { filename: 'node:internal/ambient' });

/** For the realm of a thread, and for each context that it makes. Returns the global object of the context. */
export function bringAmbient(context: object, node: NodeProcess): Foreign {
  const { clock, sys, threads } = node;
  const now = (): number => clock.epochMs;
  const global = foreign(script.runInContext(context as vm.Context))(
    now,
    () => sys.draws.word() / 0x1_0000_0000,
    (words: Words, index: number, ms: number) => threads.wait(node, words, index, ms),
    (words: Words, index: number, ms: number, tell: (answer: string) => void) => {
      threads.waitBeside(node, words, index, ms, tell);
    },
    (words: Words, index: number, most: number) => threads.notify(words, index, most),
    node.line.values['--stack-trace-limit'],
  );
  if (node.main.exposesGc) {
    global['gc'] = foreign(function gc() {
      node.ignores('gc() of a Node.js program');
    });
  }
  const zone = zoneOf(node.main);
  virtualizeDates(global as unknown as typeof globalThis, now, zone);
  virtualizeIntl(global, localeOf(sys.env), zone);
  virtualizeTemporal(global, now, zone);
  return global;
}

/** Follows `process.env.TZ`, which a program may set as it runs. */
function zoneOf(node: NodeProcess): () => TimeZone {
  let name: unknown;
  let zone = TimeZone.of(undefined);
  return () => {
    const wanted: unknown = node.realm.process['env']!['TZ'];
    if (wanted !== name) zone = TimeZone.of(String((name = wanted)));
    return zone;
  };
}
