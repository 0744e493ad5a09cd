// Compiling the program's own files: CommonJS, standard modules and scripts, all in its own realm.

import type { Foreign } from '../internals/foreign.js';
import { foreign } from '../internals/foreign.js';
import { COMMONJS_PARAMETERS } from '../internals/shared-scripts.js';
import { correctSource } from '../process/error-source.js';
import { configureEsbuild } from '../process/esbuild.js';
import type { NodeProcess } from '../process/node-process.js';
import type { Method } from './guarded.js';
import { importMetaCalls } from './import-meta.js';
import { forLibrary } from './library-calls.js';
import type { BindingMaker } from './maker.js';
import { refusal } from './refused.js';

/** Place of an argument: whether the program wants V8's compiled code. That is never the same twice, and programs keep
 * it in files. */
const PRODUCES_CACHE = 5;

export const contextify: BindingMaker = (node) => {
  const native = node.native('contextify');
  const {
    realm,
    machine: { evalCache },
  } = node;
  const Script = foreign(native['ContextifyScript']) as unknown as new (...given: unknown[]) => object;
  const { runInContext } = foreign(Script.prototype);
  const ContextifyScript = class ContextifyScript extends Script {
    constructor(...given: unknown[]) {
      // The REPL hands on whatever its `eval` is given.
      if (typeof given[0] !== 'string' || typeof given[1] !== 'string') {
        throw realm.error('ERR_INVALID_ARG_TYPE', 'code and the name of its file have to be texts');
      }
      given[PRODUCES_CACHE] = false;
      given[6] ??= realm.context;
      super(...given);
    }
  };
  Object.setPrototypeOf(
    ContextifyScript.prototype,
    realm.object({
      createCachedData: () => realm.buffer(new Uint8Array(0)),
      // The library means its own realm where it names none.
      runInContext: forLibrary(realm, 'runInContext', function (this: object, context: unknown, ...rest: unknown[]) {
        const run = (): unknown =>
          evalCache.withErrorLines(() => runInContext!.call(this, context ?? realm.context, ...rest));
        try {
          return context === null ? realm.withoutMicrotasks(run) : run();
        } catch (error) {
          correctSource(node, error);
          throw realm.adopt(error);
        }
      }),
    }),
  );
  return {
    ...native,
    ContextifyScript,
    measureMemory: () => {
      throw refusal(node, 'measurements of the heap');
    },
    makeContext: (...given: unknown[]) => node.vmContexts.make(given),
    compileFunction: (...given: unknown[]) => {
      given[PRODUCES_CACHE] = false;
      given[6] ??= realm.context;
      return realm.guarded(() => foreign(native['compileFunction'])(...given));
    },
    compileFunctionForCJSLoader: (text: string, file: string, _isSea: boolean, detects: boolean) =>
      compileCommonJs(node, String(text), String(file), detects),
    containsModuleSyntax: (...given: unknown[]) => foreign(native['containsModuleSyntax'])(...given),
  };
};

function compileCommonJs(node: NodeProcess, text: string, file: string, detects: boolean): object {
  const { realm } = node;
  const { compileFunction, containsModuleSyntax } = node.native('contextify') as Record<string, Foreign>;
  const { vm_dynamic_import_default_internal: importing } = node.native('symbols');
  configureEsbuild(node, file);
  const shared = node.sources === undefined ? node.machine.scripts.load(realm, text, file) : undefined;
  if (shared !== undefined) return { canParseAsESM: false, cachedDataRejected: false, ...shared };
  const source = node.sources?.marked(text, file) ?? text;
  try {
    const made = compileFunction!(
      source,
      file,
      0,
      0,
      undefined,
      false,
      realm.context,
      undefined,
      COMMONJS_PARAMETERS,
      importing,
    );
    return {
      canParseAsESM: false,
      cachedDataRejected: false,
      sourceMapURL: made['sourceMapURL'],
      sourceURL: source === text ? made['sourceURL'] : node.sources!.ownUrl(text),
      function: made['function'],
    };
  } catch (error) {
    if (
      detects
      && (error as Error).name === 'SyntaxError'
      && (containsModuleSyntax!(text, file) as unknown as boolean)
    ) {
      return { canParseAsESM: true, cachedDataRejected: false, sourceMapURL: undefined, function: undefined };
    }
    throw realm.adopt(error);
  }
}

export const moduleWrap: BindingMaker = (node) => {
  const native = node.native('module_wrap');
  const {
    realm,
    callbacks,
    machine: { evalCache },
  } = node;
  const Native = foreign(native['ModuleWrap']) as unknown as new (...given: unknown[]) => object;
  const ModuleWrap = class ModuleWrap extends Native {
    constructor(url: string, context: unknown, ...rest: unknown[]) {
      const [text] = rest;
      const source = typeof text === 'string' && url.startsWith('file:') ? node.sources?.marked(text, url) : undefined;
      super(url, context ?? realm.context, ...(source === undefined ? rest : [source, ...rest.slice(1)]));
      if (source !== undefined && source !== text) {
        Object.assign(this, { sourceURL: node.sources!.ownUrl(String(text)) });
      }
    }
  };
  // Only with it can programs reach inner modules.
  const isPublic = node.line.values['--experimental-vm-modules'] === true;
  // The library cuts off what lies above this prototype.
  for (const key of Object.getOwnPropertyNames(Native.prototype)) {
    if (key === 'constructor') continue;
    const property = Object.getOwnPropertyDescriptor(Native.prototype, key)!;
    const method = property.value as Method;
    if (key === 'instantiate') {
      property.value = function (this: object): unknown {
        return evalCache.withErrorLines(() => method.call(this));
      };
    }
    if (isPublic && typeof method === 'function') property.value = forLibrary(realm, key, property.value as Method);
    Object.defineProperty(ModuleWrap.prototype, key, property);
  }
  Object.defineProperty(ModuleWrap.prototype, 'evaluate', {
    value: function (this: Foreign) {
      return node.evaluations.begin(this);
    },
  });
  const { evaluateSync } = foreign(Native.prototype);
  Object.defineProperty(ModuleWrap.prototype, 'evaluateSync', {
    value: forLibrary(realm, 'evaluateSync', function (this: object, ...given: unknown[]) {
      return realm.withoutMicrotasks(() => evaluateSync!.apply(this, given));
    }),
  });
  return {
    ...native,
    ModuleWrap,
    setImportModuleDynamicallyCallback: (callback: Foreign) => {
      callbacks.importing = callback;
    },
    ...importMetaCalls(node),
  };
};
