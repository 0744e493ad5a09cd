// What an own check or model takes from beyond its file. The files that it imports travel with the scenario.

import { posix } from 'node:path';
import type { OwnCode } from '@netreel/world';

const REQUIRE = /\brequire\(\s*(['"`])([^'"`\n]+)\1\s*\)/g;
/** Modules whose results depend on their arguments alone. */
const PURE_MODULE = /^(?:@netreel\/\w+|(?:node:)?(?:assert|assert\/strict|buffer|querystring|url))$/;
/** Apart from modules, code reaches files, the environment, the clock and chance only by these names. */
const WAY_OUT =
  /(?<!\w\.)\b(?:require|import|process|global|globalThis|eval|Function|fetch|Date|performance|crypto)\b|\brandom\b/;

/** As CommonJS, without types. */
export function compiled(file: string, source: string): string {
  // Only checks of people's own need it.
  // oxlint-disable-next-line typescript/no-require-imports
  const { transform } = require('sucrase') as typeof import('sucrase');
  return transform(source, { transforms: ['typescript', 'imports'], filePath: file }).code;
}

/** The texts of the files that `file` imports, also through others, by their paths from the scenario. */
export function importsOf(file: string, textOf: (path: string) => string | undefined): Pick<OwnCode, 'imports'> {
  const texts = new Map([[file, textOf(file) ?? '']]);
  for (const [from, text] of texts) {
    if (!/['"`]\.\.?\//.test(text)) continue;
    for (const [, , name] of codeOf(from, text).matchAll(REQUIRE)) {
      const path = resolveImport(from, name!, (each) => textOf(each) !== undefined);
      if (path !== undefined) texts.set(path, textOf(path)!);
    }
  }
  texts.delete(file);
  return texts.size === 0 ? {} : { imports: Object.fromEntries(texts) };
}

/** The file that a relative import means, by the rules of Node.js and TypeScript. */
export function resolveImport(from: string, name: string, exists: (path: string) => boolean): string | undefined {
  if (!/^\.\.?(?:\/|$)/.test(name)) return undefined;
  const path = posix.join(posix.dirname(from), name);
  const candidates = /\.(?:[mc]?[jt]s|json)$/.test(path)
    ? [path, path.replace(/js$/, 'ts')]
    : [...['.ts', '.js', '.json'].map((end) => path + end), posix.join(path, 'index.ts'), posix.join(path, 'index.js')];
  return candidates.find(exists);
}

/** Whether the code may read something that no scenario carries, so that no earlier verdict can stand for its own. */
export function readsOutside({ name, source, imports = {} }: OwnCode): boolean {
  const files = { [name.split('#')[0]!]: source, ...imports };
  return Object.entries(files).some(([file, text]) => {
    const isCarried = (module: string): boolean =>
      PURE_MODULE.test(module) || resolveImport(file, module, (path) => Object.hasOwn(files, path)) !== undefined;
    return WAY_OUT.test(
      codeOf(file, text).replace(REQUIRE, (call, _, module: string) => (isCarried(module) ? '' : call)),
    );
  });
}

/** A syntax error is reported when the file is loaded. */
function codeOf(file: string, text: string): string {
  try {
    return file.endsWith('.json') ? '' : compiled(file, text);
  } catch {
    return '';
  }
}
