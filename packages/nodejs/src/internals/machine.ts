// The running Node.js as all simulated programs share it: found, prepared and compiled once for this thread.

import { Ledger } from '../memory/ledger.js';
import { CallbackSwitch } from './callbacks.js';
import { type Foreign, foreign } from './foreign.js';
import { HeapOwners } from './heap-owners.js';
import { Library } from './library.js';
import { nodeInternals, type NodeInternals } from './node.js';
import { SharedScripts } from './shared-scripts.js';

export interface Machine {
  readonly node: NodeInternals;
  readonly callbacks: CallbackSwitch;
  readonly library: Library;
  readonly scripts: SharedScripts;
  readonly ledger: Ledger;
  readonly promiseHooks: PromiseHooks;
  /** V8's frame for AsyncLocalStorage, as far as this Node.js uses it. */
  readonly frames: Frames | undefined;
}

export interface Frames { get(): unknown; set(frame: unknown): void }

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
    this.native['setPromiseHooks']!(...hooks ?? NO_HOOKS);
  }
}

let machine: Machine | string | undefined;

/** A text says why programs cannot run here. */
export function theMachine(): Machine | string {
  return machine ??= prepare();
}

function prepare(): Machine | string {
  const node = nodeInternals();
  if (typeof node === 'string') return node;
  return { node, callbacks: new CallbackSwitch(node), library: new Library(node), scripts: new SharedScripts(node),
    ledger: new Ledger(node.heap, new HeapOwners(node.inspector)),
    promiseHooks: new PromiseHooks(node), frames: framesOf(node) };
}

function framesOf({ binding }: NodeInternals): Frames | undefined {
  if (process.versions.node.startsWith('20.')) return undefined;
  const { getContinuationPreservedEmbedderData: get, setContinuationPreservedEmbedderData: set } =
    binding('async_context_frame') as Record<string, (frame?: unknown) => unknown>;
  return { get: () => get!(), set: (frame) => { set!(frame); } };
}
