// The types of the library in one file, `dist/index.d.ts`: what it says names none of the packages here, which an
// installed library does not have. ES modules have a copy, as the compiler wants it.

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from './command.mjs';
import { packageFolders, root, state } from './places.mjs';

export async function rollUpDeclarations() {
  const entry = join(root, 'packages', 'interfaces', 'library', 'dist', 'index.d.ts');
  const project = join(state, 'declarations.json');
  writeFileSync(
    project,
    JSON.stringify({
      // The generator has an older compiler, which refuses the `lib` of the repository's settings.
      compilerOptions: {
        module: 'nodenext',
        lib: ['esnext'],
        types: ['node'],
        strict: true,
        skipLibCheck: true,
        declaration: true,
        stripInternal: true,
        typeRoots: [join(root, 'node_modules', '@types')],
      },
      include: [],
      files: [entry],
    }),
  );
  const generator = join(root, 'node_modules', 'dts-bundle-generator', 'dist', 'bin', 'dts-bundle-generator.js');
  await run(
    process.execPath,
    [
      generator,
      '--project',
      project,
      '--no-check',
      '--no-banner',
      '--inline-declare-externals',
      '--external-inlines',
      ...[...packageFolders.keys()].map((name) => `@netreel/${name}`),
      '--out-file',
      join(root, 'dist', 'index.d.ts'),
      '--',
      entry,
    ],
    { cwd: root },
  );
  // What `await using` needs is not in every project's settings.
  const text = `/// <reference lib="esnext.disposable" />\n${readFileSync(join(root, 'dist', 'index.d.ts'), 'utf8')}`;
  for (const name of ['index.d.ts', 'index.d.mts']) writeFileSync(join(root, 'dist', name), text);
  rmSync(project);
}
