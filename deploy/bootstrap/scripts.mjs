// What the bundler split into modules of the standard kind, as CommonJS: V8 keeps compiled code of scripts only. Names
// go from file to file by value; the getters that the bundler itself would write slow the simulator down by a third.

import { Rewrite } from './rewrites.mjs';

const NAMES = String.raw`\{([^}]*)\}`;
const FILE = String.raw`"(\./[\w-]+\.js)"`;

/** Marks an import that the source wrote as `require('…')`: it is loaded when that line is reached, at once. */
export const AT_ONCE = '$atOnce';

/** Each statement of ES modules that esbuild prints between chunks, and its CommonJS form. */
const STATEMENTS = [
  [
    new Rewrite('import of names from a chunk'),
    new RegExp(`^import ${NAMES} from ${FILE};$`, 'gm'),
    (_, names, file) => `const {${names.replace(/ as /g, ': ')}} = require("${file}");`,
  ],
  [new Rewrite('bare import of a chunk'), new RegExp(`^import ${FILE};$`, 'gm'), 'require("$1");'],
  [new Rewrite('require() of a chunk'), new RegExp(String.raw`\$atOnce\(import\(${FILE}\)\)`, 'g'), 'require("$1")'],
  [
    new Rewrite('import() of a chunk'),
    new RegExp(String.raw`\bimport\(${FILE}\)`, 'g'),
    'Promise.resolve().then(() => require("$1"))',
  ],
  [
    new Rewrite('export list of a chunk'),
    new RegExp(`^export ${NAMES};$`, 'gm'),
    (_, names) => `module.exports = {${names.replace(/([\w$]+) as ([\w$]+)/g, '$2: $1')}};`,
  ],
];
/** A reference to another chunk, or a marker, in a form that no rewrite has taken. */
const LEFT_OVER = /(?:\bfrom |\bimport ?\(?\s*)"\.\/(?:chunk|code)-[\w-]+\.js"|\$atOnce\(/;

/** The text of one output file that still has its white space: imports and exports stand on lines of their own. */
export function toScript(text) {
  const script = STATEMENTS.reduce((result, [rewrite, ...how]) => rewrite.replace(result, ...how), text);
  const left = LEFT_OVER.exec(script);
  if (left === null) return script;
  throw new Error(`the bundler cannot rewrite ${script.slice(left.index, left.index + 80).split('\n')[0]}`);
}

const NOT_ASCII = /[\u0080-\uffff]/g;

/**
 * The loader reads scripts as Latin-1. esbuild escapes other characters than ASCII, except in
 * regular expressions and in tagged templates, whose raw text an escape would change.
 */
export async function toAscii(text, transform) {
  if (text.search(NOT_ASCII) < 0) return text;
  const [all, outsideTemplates] = await Promise.all(
    [true, false].map(async (keepsTemplates) => {
      const { code } = await transform(text, { supported: { 'template-literal': keepsTemplates } });
      return code.match(NOT_ASCII)?.join('');
    }),
  );
  if (all !== outsideTemplates) {
    throw new Error(`a tagged template must be ASCII, but one has some of ${all}`);
  }
  return text.replace(/\\\\|\\?([\u0080-\uffff])/g, (pair, unit) =>
    unit === undefined ? pair : `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

const builtinImports = new Rewrite("import of Node's own modules");
const BUILTIN = /\bvar (import_node_\w+)=require\("node:([\w/]+)"\);/g;

/** Those that Node has loaded by itself. */
const EARLY = ['buffer', 'events', 'fs', 'path'];

/**
 * Parts of Node are loaded when something of them is used: a short command needs few. In text without white space. The
 * result has one more line at its top, and all else keeps its column, as the source map requires.
 */
export function withLateBuiltins(code) {
  let loaders = '';
  let late = code;
  for (const [declaration, name, module] of builtinImports.matchAll(code, BUILTIN)) {
    if (EARLY.includes(module)) continue;
    const loader = name.replace('import_', '$');
    loaders += `let $${loader};const ${loader}=()=>$${loader}??=require("node:${module}");`;
    late = late
      .replace(declaration, ' '.repeat(declaration.length))
      .replace(new RegExp(`\\bnew ${name}\\.(\\w+)`, 'g'), (call, member) =>
        `new(${loader}().${member})`.padEnd(call.length),
      )
      .replace(new RegExp(`\\b${name}\\b`, 'g'), () => `${loader}()`.padEnd(name.length));
  }
  return `${loaders}\n${late}`;
}
