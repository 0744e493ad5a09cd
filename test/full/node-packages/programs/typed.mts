// TypeScript that has to be transformed, not only stripped of its types: run by tsx on esbuild's WebAssembly build.
import assert from 'node:assert/strict';
import { transformSync } from 'esbuild';
import check from './check.cjs';

enum Size {
  Small,
  Large,
}

await check({
  tsx: () => assert.equal(Size[1], 'Large'),
  esbuild: () => assert.equal(transformSync('let n: number = 1', { loader: 'ts' }).code, 'let n = 1;\n'),
});
