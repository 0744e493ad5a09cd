// The contexts that a program makes with `node:vm`. Left to Node.js they would have the machine's clock and random
// numbers, and their promises would be run by the simulator's own event loop.

import type vm from 'node:vm';
import { bringAmbient } from '../internals/ambient.js';
import { type Foreign, foreign } from '../internals/foreign.js';
import { runMicrotasksOf } from '../internals/realm.js';
import type { NodeProcess } from './node-process.js';

/** Arguments of `makeContext`. */
const NAME = 1;
const HAS_OWN_QUEUE = 5;

export class VmContexts {
  private contexts: WeakRef<vm.Context>[] = [];
  private isUsed = false;
  private reactions = 0;
  private programHooks: readonly (Foreign | undefined)[] = [];

  constructor(private readonly node: NodeProcess) {}

  make(given: unknown[]): unknown {
    const { node } = this;
    given[HAS_OWN_QUEUE] = true;
    const context = foreign(node.native('contextify'))['makeContext']!(...given) as vm.Context;
    // Node's library makes one for pristine regular expressions.
    if (given[NAME] === 'internal') return context;
    // The program's own globals would hide the context's.
    const own = typeof given[0] === 'object' ? Object.getOwnPropertyDescriptors(context) : {};
    for (const name of Object.keys(own)) Reflect.deleteProperty(context, name);
    node.writeTracesOf(bringAmbient(context, node));
    Object.defineProperties(context, own);
    this.contexts.push(new WeakRef(context));
    this.isUsed = true;
    node.hookPromises(this.programHooks);
    return context;
  }

  /** The program's promise hooks, extended to count reactions: V8 does not tell whether a queue is empty. */
  counting(hooks: readonly (Foreign | undefined)[]): readonly (Foreign | undefined)[] {
    const [init, before, after, settled] = (this.programHooks = hooks);
    return !this.isUsed
      ? hooks
      : [
          init,
          foreign((promise: unknown) => {
            this.reactions++;
            before?.(promise);
          }),
          after,
          settled,
        ];
  }

  /** Returns whether any ran. */
  runMicrotasks(): boolean {
    if (this.contexts.length === 0) return false;
    const { reactions } = this;
    this.contexts = this.contexts.filter((each) => each.deref() !== undefined);
    for (const context of this.contexts.map((each) => each.deref()!)) runMicrotasksOf(context);
    return this.reactions !== reactions;
  }
}
