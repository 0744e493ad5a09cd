// Which asynchronous operation the program is in: numbers that its library keeps in these fields.

import type { Foreign } from '../internals/foreign.js';
import { DEFAULT_LOADER } from './import-meta.js';
import { type BindingMaker, nothing } from './maker.js';

/** Places in `async_hook_fields`, `AsyncHooks::Fields`. */
const CHECKS = 6;
const STACK_LENGTH = 7;
/** Nested callbacks that the library counts by itself. */
const STACK_DEPTH = 1024;

export const asyncWrap: BindingMaker = (node) => {
  const fields = node.hookFields;
  fields[CHECKS] = 1;
  const resources = node.realm.array([]);
  return {
    ...node.native('async_wrap'),
    async_hook_fields: fields,
    // Execution, trigger, counter, default trigger.
    async_id_fields: new Float64Array([0, 0, 1, -1]),
    async_ids_stack: new Float64Array(2 * STACK_DEPTH),
    execution_async_resources: resources,
    setupHooks: nothing,
    setCallbackTrampoline: nothing,
    registerDestroyHook: nothing,
    queueDestroyAsyncId: nothing,
    setPromiseHooks: (...hooks: (Foreign | undefined)[]) => node.hookPromises(hooks),
    getPromiseHooks: () => node.realm.array(node.promiseHooks ?? [undefined, undefined, undefined, undefined]),
    pushAsyncContext: () => {
      throw node.realm.error('ERR_ASYNC_CALLBACK', 'too many callbacks within each other');
    },
    popAsyncContext: () => false,
    clearAsyncIdStack: () => {
      fields[STACK_LENGTH] = 0;
    },
    lazyExecutionAsyncResource: nothing,
    executionAsyncResource: (index: number) => resources[index],
  };
};

/** By these C++ would take the numbers of the program's operations for those of the simulator. */
export const symbols: BindingMaker = (node) => ({
  ...node.native('symbols'),
  source_text_module_default_hdo: DEFAULT_LOADER,
  async_id_symbol: Symbol('async_id_symbol'),
  trigger_async_id_symbol: Symbol('trigger_async_id_symbol'),
});
