// What AsyncLocalStorage follows from a call to its callback: a frame, which V8 hands on. Without a frame, the hooks of
// `createHook` or `--no-async-context-frame` are told of each resource, and which resource a callback belongs to.

import type { Foreign } from '../internals/foreign.js';
import type { Frames } from '../internals/machine.js';
import type { NodeProcess } from './node-process.js';

/** Where a callback has to run. */
export type AsyncContext = (action: () => void) => void;

/** Place in `async_hook_fields`: how many hooks want to hear of new resources. */
const INIT = 0;

export class AsyncContexts {
  private readonly frames: Frames;
  private hooks: Foreign | undefined = undefined;

  constructor(private readonly node: NodeProcess) {
    this.frames = node.machine.frames;
  }

  /** The present one, for a callback that comes later; undefined when nobody follows it. `type`: what hooks call the
   * resource. */
  capture(type = 'CALL'): AsyncContext | undefined {
    const { frames } = this;
    const frame = frames.get();
    if (frame !== undefined)
      return (action) => {
        const before = frames.get();
        frames.set(frame);
        try {
          action();
        } finally {
          frames.set(before);
        }
      };
    return this.node.hookFields[INIT]! > 0 ? this.resource(type) : undefined;
  }

  private resource(type: string): AsyncContext {
    const hooks = (this.hooks ??= this.node.realm.require('internal/async_hooks'));
    const id = hooks['newAsyncId']!();
    const trigger = hooks['getDefaultTriggerAsyncId']!();
    const resource = this.node.realm.object();
    hooks['emitInit']!(id, type, trigger, resource);
    return (action) => {
      hooks['emitBefore']!(id, trigger, resource);
      action();
      hooks['emitAfter']!(id);
    };
  }
}
