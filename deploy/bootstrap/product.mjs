// The parts of the product that the build itself calls, loaded from their sources.

import { createRequire } from 'node:module';
import { join } from 'node:path';
import { compileFunction } from 'node:vm';
import { root } from './places.mjs';

const PARTS = `
  export { buildSources, hashSources } from './io/runtime/src/build.js';
  export { schemaVersion } from './io/protocol/src/version.js';
  export { archiveName, packBuild } from './labs/kept-builds/src/archive.js';
  export { checkedOut } from './labs/lab/src/commit.js';
  export { layerDigests } from './docker/engine/src/image/layers.js';
`;

/** `build` is esbuild's, and `options` are those with which it reads the product's sources. */
export async function loadProductParts(build, options) {
  const { outputFiles } = await build({
    ...options,
    stdin: { contents: PARTS, resolveDir: join(root, 'packages') },
    format: 'cjs',
    write: false,
  });
  const module = { exports: {} };
  compileFunction(outputFiles[0].text, ['module', 'require'])(module, createRequire(import.meta.url));
  return module.exports;
}
