// PostgreSQL for simulated containers: the data directory that new databases begin with, and the programs as files that
// containers run.

import { createHash } from 'node:crypto';
import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { run } from './command.mjs';
import { root, state } from './places.mjs';

const room = join(root, 'packages', 'guests', 'postgres');
const PROGRAMS = ['postgres', 'psql', 'createdb', 'dropdb'].map((name) => join(room, 'src', `${name}.ts`));

/** PGlite itself stays a package. */
const OPTIONS = {
  absWorkingDir: root,
  bundle: true,
  platform: 'node',
  format: 'cjs',
  external: ['@electric-sql/pglite'],
  minifySyntax: true,
  minifyWhitespace: true,
  target: 'node26',
  logLevel: 'error',
  tsconfigRaw: { compilerOptions: { target: 'es2025', useDefineForClassFields: false } },
};

/** Returns the file of the data directory, which is made once for each version of its sources. */
export async function prepareImage(build) {
  const [maker, image, stampFile] = ['make-image.cjs', 'cluster.image', 'stamp'].map((name) =>
    join(state, 'postgres', name),
  );
  await build({ ...OPTIONS, entryPoints: [join(room, 'src', 'image', 'make-image.ts')], outfile: maker });
  const engine = join(createRequire(maker).resolve('@electric-sql/pglite'), '..', 'pglite.wasm');
  const stamp = createHash('sha256').update(readFileSync(maker)).update(readFileSync(engine)).digest('hex');
  if (existsSync(image) && existsSync(stampFile) && readFileSync(stampFile, 'utf8') === stamp) return image;
  // initdb is over before optimised code would pay.
  await run(process.execPath, ['--liftoff-only', maker, image]);
  writeFileSync(stampFile, stamp);
  return image;
}

/** Puts the programs and the image into `outdir`, and returns esbuild's metafile. */
export async function bundlePostgres(build, outdir, image) {
  mkdirSync(outdir, { recursive: true });
  const { metafile } = await build({ ...OPTIONS, outdir, entryPoints: PROGRAMS, metafile: true });
  writeFileSync(join(outdir, 'package.json'), '{ "type": "commonjs" }\n');
  copyFileSync(image, join(outdir, 'cluster.image'));
  return metafile;
}
