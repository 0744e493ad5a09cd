// What the bundler split into modules of the standard kind, as CommonJS: V8 keeps compiled code of scripts only. Names
// go from file to file by value; the getters that the bundler itself would write slow the simulator down by a third.

const NAMES = String.raw`\{([^}]*)\}`;
const FILE = String.raw`"(\./[\w-]+\.js)"`;

/** Marks an import that the source wrote as `require('…')`: it is loaded when that line is reached, at once. */
export const AT_ONCE = '$atOnce';

/** The text of one output file that still has its white space: imports and exports stand on lines of their own. */
export function toScript(text) {
  return text
    .replace(new RegExp(`^import ${NAMES} from ${FILE};$`, 'gm'),
      (_, names, file) => `const {${names.replace(/ as /g, ': ')}} = require("${file}");`)
    .replace(new RegExp(`^import ${FILE};$`, 'gm'), 'require("$1");')
    .replace(new RegExp(String.raw`\$atOnce\(import\(${FILE}\)\)`, 'g'), 'require("$1")')
    .replace(new RegExp(String.raw`\bimport\(${FILE}\)`, 'g'), 'Promise.resolve().then(() => require("$1"))')
    .replace(new RegExp(`^export ${NAMES};$`, 'gm'),
      (_, names) => `module.exports = {${names.replace(/([\w$]+) as ([\w$]+)/g, '$2: $1')}};`);
}

/** Those that Node has loaded by itself. */
const EARLY = ['buffer', 'events', 'fs', 'path'];

/**
 * Parts of Node are loaded when something of them is used: a short command needs few. In text without white space. The
 * result has one more line at its top, and all else keeps its column, as the source map requires.
 */
export function withLateBuiltins(code) {
  let loaders = '';
  let late = code;
  for (const [declaration, name, module] of code.matchAll(/\bvar (import_node_\w+)=require\("node:([\w/]+)"\);/g)) {
    if (EARLY.includes(module)) continue;
    const loader = name.replace('import_', '$');
    loaders += `let $${loader};const ${loader}=()=>$${loader}??=require("node:${module}");`;
    late = late.replace(declaration, ' '.repeat(declaration.length))
      .replace(new RegExp(`\\bnew ${name}\\.(\\w+)`, 'g'),
        (call, member) => `new(${loader}().${member})`.padEnd(call.length))
      .replace(new RegExp(`\\b${name}\\b`, 'g'), () => `${loader}()`.padEnd(name.length));
  }
  return `${loaders}\n${late}`;
}
