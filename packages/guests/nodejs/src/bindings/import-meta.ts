// `import.meta`. C++ fills the object for modules of the default loader, with a `resolve` of the simulator's own
// loader. Programs therefore mark their modules with another symbol, for which C++ calls back.

import { dirname } from 'node:path/posix';
import { fileURLToPath } from 'node:url';
import type { Binding, Foreign } from '../internals/foreign.js';
import type { NodeProcess } from '../process/node-process.js';

/** Takes the place of the one in the binding `symbols`. */
export const DEFAULT_LOADER = Symbol('source_text_module_default_hdo');

/** For the binding `module_wrap`. */
export function importMetaCalls({ callbacks }: NodeProcess): Binding {
  let resolverFor: Foreign | undefined;
  const fill = (meta: object, { url, isMain }: { url: string; isMain?: boolean }): void => {
    const filename = url.startsWith('file:') ? fileURLToPath(url) : undefined;
    Object.assign(
      meta,
      filename !== undefined && { dirname: dirname(filename), filename },
      { main: isMain === true },
      resolverFor && { resolve: resolverFor(url) },
      { url },
    );
  };
  return {
    setImportMetaResolveInitializer: (initializer: Foreign) => {
      resolverFor = initializer;
    },
    setInitializeImportMetaObjectCallback: (callback: Foreign) => {
      callbacks.importMeta = ((symbol: symbol, meta: object, wrap: never) =>
        symbol === DEFAULT_LOADER ? fill(meta, wrap) : callback(symbol, meta, wrap)) as unknown as Foreign;
    },
  };
}
