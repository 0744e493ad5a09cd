// The running Node.js as all simulated programs share it: found, prepared and compiled once for this thread.

import { Ledger } from '../memory/ledger.js';
import { CallbackSwitch } from './callbacks.js';
import { EvalCache } from './eval-cache.js';
import { type Foreign, foreign } from './foreign.js';
import { HeapOwners } from './heap-owners.js';
import { slots } from './inspector.js';
import { Library } from './library.js';
import { findInternals, type NodeInternals } from './node.js';
import { SIMULATOR } from './place.js';
import { SharedScripts } from './shared-scripts.js';

declare const NETREEL_BUNDLE: string | undefined;

export interface Machine {
  readonly node: NodeInternals;
  readonly callbacks: CallbackSwitch;
  readonly evalCache: EvalCache;
  readonly library: Library;
  readonly scripts: SharedScripts;
  readonly ledger: Ledger;
  readonly promiseHooks: PromiseHooks;
  readonly asyncHooks: AsyncHooks;
  /** V8's frame for AsyncLocalStorage. */
  readonly frames: Frames;
}

export interface Frames {
  get(): unknown;
  set(frame: unknown): void;
}

const NO_HOOKS: readonly undefined[] = [undefined, undefined, undefined, undefined];

/** What V8 calls for each promise of the process. */
class PromiseHooks {
  private readonly native: Foreign;

  constructor({ binding }: NodeInternals) {
    this.native = foreign(binding('async_wrap'));
  }

  get(): readonly unknown[] | undefined {
    const hooks = this.native['getPromiseHooks']!() as unknown as readonly unknown[];
    return hooks.some((hook) => hook !== undefined) ? hooks : undefined;
  }

  set(hooks: readonly unknown[] | undefined): void {
    this.native['setPromiseHooks']!(...(hooks ?? NO_HOOKS));
  }
}

/** The async hooks of the lab's own process. They are suspended during a step: C++ would tell them of a program's
 * native objects, and call the program's callbacks through them. */
class AsyncHooks {
  private readonly fields: Uint32Array;
  /** The places in `fields` from which C++ learns that hooks are enabled. */
  private readonly places: readonly number[];

  constructor({ binding }: NodeInternals) {
    const { async_hook_fields: fields, constants } = binding('async_wrap') as {
      async_hook_fields: Uint32Array;
      constants: Record<string, number>;
    };
    this.fields = fields;
    this.places = [
      'kInit',
      'kBefore',
      'kAfter',
      'kDestroy',
      'kPromiseResolve',
      'kTotals',
      'kUsesExecutionAsyncResource',
    ].map((name) => constants[name]!);
  }

  /** Returns what `resume` needs; undefined if no hook is enabled. */
  suspend(): readonly number[] | undefined {
    const { fields, places } = this;
    if (places.every((place) => fields[place] === 0)) return undefined;
    const counts = places.map((place) => fields[place]!);
    for (const place of places) fields[place] = 0;
    return counts;
  }

  resume(counts: readonly number[] | undefined): void {
    counts?.forEach((count, index) => {
      this.fields[this.places[index]!] = count;
    });
  }
}

/** Jest loads the package anew for each test file. A machine has a thread and inspector sessions that never end, so all
 * copies of one build use the same. Sources can change while a thread lives: each copy of them has its own. */
const SLOT =
  typeof NETREEL_BUNDLE === 'undefined'
    ? Symbol('netreel.machine')
    : Symbol.for(`netreel.machine ${NETREEL_BUNDLE} ${SIMULATOR}`);

/** A text says why programs cannot run here. */
export function theMachine(): Machine | string {
  return (slots[SLOT] ??= prepare()) as Machine | string;
}

function prepare(): Machine | string {
  const node = findInternals();
  if (typeof node === 'string') return node;
  const evalCache = new EvalCache(node);
  return {
    node,
    callbacks: new CallbackSwitch(node, evalCache),
    evalCache,
    library: new Library(node),
    scripts: new SharedScripts(node),
    ledger: new Ledger(node.heap, new HeapOwners(node.inspector)),
    promiseHooks: new PromiseHooks(node),
    asyncHooks: new AsyncHooks(node),
    frames: framesOf(node),
  };
}

function framesOf({ binding }: NodeInternals): Frames {
  const { getContinuationPreservedEmbedderData: get, setContinuationPreservedEmbedderData: set } = binding(
    'async_context_frame',
  ) as Record<string, (frame?: unknown) => unknown>;
  return {
    get: () => get!(),
    set: (frame) => {
      set!(frame);
    },
  };
}
