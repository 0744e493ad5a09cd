// The netreel command as a few files in `dist`: what the launcher starts, and what the npm package holds. Commands are
// loaded when they are called, each with no more than it needs.

import { existsSync, mkdirSync, readFileSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { basename, join } from 'node:path';
import { AT_ONCE, toAscii, toScript, withLateBuiltins } from './scripts.mjs';
import { echartsParts } from './echarts.mjs';
import { NOTICES_FILE, noticesOf } from './notices.mjs';
import { withoutIndexes } from './origins.mjs';
import { packageFolders, root } from './places.mjs';
import { Rewrite, checkRewrites } from './rewrites.mjs';
import { bundlePage } from './page.mjs';
import { bundlePostgres, prepareImage } from './postgres.mjs';
import { loadProductParts } from './product.mjs';
import { listSources } from './sources.mjs';

const outdir = join(root, 'dist');

/** By the name of the file in `dist`. Threads and services are started by these names. */
const STARTED = {
  'main': 'packages/interfaces/cli/src/main.ts',
  'thread': 'packages/io/runtime/src/journal/thread/thread.ts',
  'inspector-thread': 'packages/labs/debug/src/inspector-thread.ts',
  'index-thread': 'packages/labs/lab/src/past/index/index-thread.ts',
  'namespace-init': 'packages/labs/outside/src/namespace-init.ts',
  'search-thread': 'packages/chaos/trials/src/pool/search-thread.ts',
  'search-process': 'packages/chaos/trials/src/start/search-process.ts',
  'packet-thread': 'packages/interfaces/console/src/packet-thread.ts',
  'trace-thread': 'packages/interfaces/console/src/trace-thread.ts',
  'image-fetcher': 'packages/guests/images/src/image-fetcher.ts',
  'history-reader': 'packages/labs/recorder/src/history/history-reader.ts',
  'in-docker-agent': 'packages/interfaces/cli/src/in-docker/inside/agent.ts',
  'in-docker-main': 'packages/interfaces/cli/src/in-docker/inside/main.ts',
  'job-main': 'packages/chaos/queue/src/process/job-main.ts',
  'conductor': 'services/conductor/src/main.ts',
  'host-agent': 'services/host-agent/src/main.ts',
  'overlay': 'services/overlay/src/main.ts',
  'source-trace': 'packages/io/runtime/src/source-trace.ts',
};
const LIBRARY = 'packages/interfaces/library/src/index.ts';
const CONFIRM_AGENT = 'packages/chaos/confirm/src/agent/main.ts';
const TARGET = 'node26';

/** Sources instead of compiled files: only in modules of the standard kind can be seen what nothing uses. */
const packageSources = {
  name: 'package-sources',
  setup(build) {
    build.onResolve({ filter: /^@netreel\// }, ({ path }) => {
      const [, name, ...part] = path.split('/');
      return { path: join(packageFolders.get(name), 'src', `${part.join('/') || 'index'}.ts`), sideEffects: false };
    });
  },
};

const sources = {
  name: 'sources',
  setup(build) {
    packageSources.setup(build);
    build.onResolve({ filter: /^\..*\.js$/ }, ({ path, resolveDir }) =>
      resolveDir.includes('node_modules')
        ? undefined
        : { path: join(resolveDir, path.replace(/\.js$/, '.ts')), sideEffects: false },
    );
    build.onLoad({ filter: /\/(packages\/[^/]+|services)\/[^/]+\/src\/.*\.ts$/ }, ({ path }) => ({
      loader: 'ts',
      contents: rewriteSource(readFileSync(path, 'utf8')),
    }));
  },
};

const zodImports = new Rewrite('import of zod');
const requires = new Rewrite('require() in a source');
const ownArchive = new Rewrite("archive's name in the loader");
const commanderImport = new Rewrite('import of node:child_process in commander');

function rewriteSource(text) {
  // As an object `z` holds all of zod, with all its languages.
  const source = zodImports.replace(withoutIndexes(text), "import { z } from 'zod';", "import * as z from 'zod';");
  // Our own calls have a type assertion. Those in the text of a guest's module have none, and must stay.
  return requires.replace(source, /(?<![.\w])require\(('(?!node:)[^']+')\)(?= as )/g, `${AT_ONCE}(import($1))`);
}

/** What is imported while the command runs is a file of its own; a library of the older kind tells no names there. */
const named = {
  name: 'named',
  setup(build) {
    build.onResolve({ filter: /^[@a-z]/ }, ({ path, kind, importer, resolveDir }) =>
      kind !== 'dynamic-import' || importer.includes('node_modules') || isBuiltin(path)
        ? undefined
        : { path, namespace: 'named', pluginData: { resolveDir, importer } },
    );
    build.onLoad({ filter: /./, namespace: 'named' }, ({ path, pluginData: { resolveDir, importer } }) => {
      const names = Object.keys(createRequire(importer)(path)).filter((name) => name !== 'default');
      return {
        resolveDir,
        contents: `import * as library from '${path}';\n` + `export const { ${names.join(', ')} } = library;\n`,
      };
    });
  },
};

/** commander can start programs, for commands that are files of their own. There are none, and it takes its time. */
const withoutPrograms = {
  name: 'without-programs',
  setup(build) {
    build.onResolve({ filter: /^node:child_process$/ }, ({ importer }) =>
      importer.includes('/commander/') ? { path: 'none', namespace: 'none' } : undefined,
    );
    build.onLoad({ filter: /./, namespace: 'none' }, () => {
      commanderImport.markUsed();
      return { contents: 'module.exports = {};' };
    });
  },
};

/** The ES builds of these libraries need `import.meta` or live bindings, which the scripts in `dist` do not have. */
const asCommonJs = {
  name: 'as-commonjs',
  setup(build) {
    build.onResolve({ filter: /^(@aws(-sdk)?\/|@smithy\/|tinyglobby$)/ }, ({ path, importer }) => ({
      path: createRequire(importer).resolve(path),
    }));
  },
};

/**
 * The index of htmlparser2 imports libraries for a DOM, which build large tables when they load. A
 * lab only parses, so its ES build leaves them out.
 */
const domApart = {
  name: 'dom-apart',
  setup(build) {
    build.onResolve({ filter: /^(htmlparser2|dom(handler|utils|elementtype))$/ }, async (args) => {
      const { path, kind, importer, resolveDir } = args;
      // The call below comes here again, without an importer.
      if (importer === '' || kind !== 'import-statement') return undefined;
      const found = await build.resolve(path, { kind, resolveDir });
      return { ...found, sideEffects: false };
    });
  },
};

const FROM_SOURCES = {
  absWorkingDir: root,
  bundle: true,
  platform: 'node',
  target: TARGET,
  plugins: [sources],
  logLevel: 'error',
  tsconfigRaw: { compilerOptions: { target: 'es2025', useDefineForClassFields: false, esModuleInterop: true } },
};

/** esbuild's process would spend a third of its time on collecting garbage. It reads these settings at its start. */
async function startEsbuild() {
  const esbuild = createRequire(join(root, 'package.json'))('esbuild');
  const { env } = process;
  process.env = { GOGC: 'off', GOMEMLIMIT: '1GiB', ...env };
  const started = esbuild.initialize({});
  process.env = env;
  await started;
  return esbuild;
}

/** Writes `dist` anew, unless it is made of today's sources already. The caller holds the set-up's lock. */
export async function bundle() {
  const { build, transform, stop } = await startEsbuild();
  const { archiveName, buildSources, checkedOut, hashSources, layerDigests, packBuild, schemaVersion } =
    await loadProductParts(build, FROM_SOURCES);
  const buildHash = hashSources(root);
  const commit = checkedOut(root) ?? '';
  const stamp = [buildHash, commit, readFileSync(join(root, 'netreel'))].join('\n');
  if (isBundled(stamp)) return stop();
  const image = prepareImage(build);
  // A failure is thrown below, where the image is needed.
  image.catch(() => undefined);
  const { metafile, outputFiles } = await build({
    ...FROM_SOURCES,
    outdir,
    write: false,
    metafile: true,
    entryPoints: Object.fromEntries([
      ['library', join(root, LIBRARY)],
      ...Object.entries(STARTED).map(([name, file]) => [`code-${name}`, join(root, file)]),
    ]),
    splitting: true,
    format: 'esm',
    chunkNames: 'chunk-[hash]',
    plugins: [sources, named, withoutPrograms, asCommonJs, domApart, echartsParts],
    minifySyntax: true,
    legalComments: 'eof',
    // All but koffi and playwright-core are optional parts of BullMQ that Netreel does not use.
    external: ['koffi', 'playwright-core', 'msgpackr-extract', 'pg', '@valkey/valkey-glide'],
    sourcemap: 'external',
    sourcesContent: false,
    // Strings only: an object becomes a variable that is set late, and chunks would take it by value before that.
    define: {
      NETREEL_BUNDLE: JSON.stringify(buildHash),
      NETREEL_COMMIT: JSON.stringify(commit),
      NETREEL_SCHEMA: JSON.stringify(schemaVersion()),
      NETREEL_LAYERS: JSON.stringify(JSON.stringify(layerDigests())),
    },
  });
  removeAbandonedDrafts();
  const made = `${outdir}.${process.pid}`;
  mkdirSync(made);
  await writeScripts(outputFiles, made, transform);
  for (const name of Object.keys(STARTED)) {
    writeFileSync(join(made, `${name}.js`), `module.exports = require('./load.js').load('code-${name}.js');\n`);
  }
  const loader = readFileSync(join(root, 'deploy', 'bootstrap', 'load.cjs'), 'utf8');
  writeFileSync(join(made, 'load.js'), ownArchive.replace(loader, 'OWN_ARCHIVE', archiveName(buildHash)));
  checkRewrites();
  const library = Object.values(metafile.outputs).find(({ entryPoint }) => entryPoint === LIBRARY);
  writeFileSync(
    join(made, 'library.mjs'),
    `import library from './library.js';\nexport const { ${library.exports.join(', ')} } = library;\n`,
  );
  const metafiles = [
    metafile,
    await bundlePostgres(build, join(made, 'postgres'), await image),
    ...(await bundlePage(build, join(made, 'console'), [packageSources])),
  ];
  // This program runs alone in a container, so it shares no chunks.
  await build({ ...FROM_SOURCES, entryPoints: [join(root, CONFIRM_AGENT)], outfile: join(made, 'confirm-agent.js') });
  await stop();
  writeFileSync(join(made, NOTICES_FILE), noticesOf(metafiles));
  writeFileSync(join(made, archiveName(buildHash)), packBuild(join(root, 'netreel'), made));
  writeFileSync(join(made, 'meta.json'), JSON.stringify(metafile));
  listSources(metafile, buildSources(root), join(made, 'sources'));
  writeFileSync(join(made, 'stamp'), stamp);
  replaceWith(made);
}

const isBundled = (stamp) =>
  ['stamp', 'main.js', 'sources/all'].every((name) => existsSync(join(outdir, name)))
  && readFileSync(join(outdir, 'stamp'), 'utf8') === stamp;

/** A build that was killed leaves its folder, which is named after its process. */
function removeAbandonedDrafts() {
  for (const name of readdirSync(root)) {
    if (/^dist\.\d+(\.last)?$/.test(name)) rmSync(join(root, name), { recursive: true, force: true });
  }
}

/** Writes each module as a script, beside a source map that nothing reads until a stack trace is printed. */
async function writeScripts(outputFiles, folder, transform) {
  const bytesOf = new Map(outputFiles.map(({ path, contents }) => [path, Buffer.from(contents)]));
  await Promise.all(
    outputFiles
      .filter(({ path }) => path.endsWith('.js'))
      .map(async ({ path, text }) => {
        const mapUrl = `data:application/json;base64,${bytesOf.get(`${path}.map`).toString('base64')}`;
        const script = toScript(await toAscii(text, transform));
        const { code, map } = await transform(`${script}//# sourceMappingURL=${mapUrl}\n`, {
          format: 'cjs',
          platform: 'node',
          target: TARGET,
          minifyWhitespace: true,
          legalComments: 'eof',
          sourcemap: 'external',
          sourcesContent: false,
        });
        writeFileSync(join(folder, basename(path)), withLateBuiltins(code));
        // The semicolon skips the line that withLateBuiltins adds.
        writeFileSync(join(folder, `${basename(path)}.map`), map.replace('"mappings": "', '$&;'));
      }),
  );
}

/** Puts a new build in the place of the last one, which stays in `dist/last` for the runs that it is recording. */
function replaceWith(made) {
  // There is no `dist` between these two calls, so nothing else is done there.
  if (existsSync(outdir)) renameSync(outdir, join(made, 'last'));
  renameSync(made, outdir);
  for (const name of ['compiled', 'last']) rmSync(join(outdir, 'last', name), { recursive: true, force: true });
}
