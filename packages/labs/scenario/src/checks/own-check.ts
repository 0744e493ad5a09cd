// Checks that users write themselves, in TypeScript: a function that gets the tables of the whole lab and says what is
// wrong with them, if anything. Types are taken off, nothing is checked by them.

import { createRequire } from 'node:module';
import { posix } from 'node:path';
import { compileFunction } from 'node:vm';
import type { Model } from '@netreel/checkers';
import { type Complaint as FoundComplaint, type LabCheck, type LabFold, withoutNumbers } from '@netreel/views';
import type { OwnCode } from '@netreel/world';
import { EXIT, UserError } from '@netreel/errors';
import { compiled, resolveImport } from './check-imports.js';

const loadPackages = () => (require('./check-packages.js') as typeof import('./check-packages.js')).PACKAGES;

type Complaint = (lab: LabFold) => string | undefined;

/** Whether a file that a scenario names holds the user's own checks or model. */
export const isCheckFile = (path: string): boolean => /.\.[mc]?[jt]s$/.test(path);

/** `name`: `FILE.ts`, or `FILE.ts#EXPORT` where a file has several. */
export function ownCheck({ name, source, imports }: OwnCode, withinNs: number): LabCheck {
  const [file = name, wanted] = name.split('#');
  const exported = load(file, source, imports);
  const functions = Object.keys(exported).filter((key) => typeof exported[key] === 'function');
  const key = wanted ?? (functions.includes('default') ? 'default' : functions.length === 1 ? functions[0]! : '');
  const complaint = exported[key] as Complaint | undefined;
  if (typeof complaint !== 'function') {
    throw new UserError(EXIT.wrong, `${file}: ${wanted === undefined ? 'say which check is meant' : `no check ${wanted}`
    }; it exports ${functions.join(', ') || 'no function'}`);
  }
  return { name, withinNs, complaint: (fold) => complained(name, complaint, fold) };
}

/** A workload's model. `name`: `FILE`, which exports `initial` and `step`, or `FILE#EXPORT` for an object with them. */
export function ownModel({ name, source, imports }: OwnCode): Model {
  const [file = name, wanted] = name.split('#');
  const exported = load(file, source, imports);
  const found = wanted === undefined ? exported['default'] ?? exported : exported[wanted];
  const model = found as Partial<Model> | undefined;
  if (typeof model?.step !== 'function' || model.initial === undefined || typeof model.initial === 'function') {
    throw new UserError(EXIT.wrong, `${name}: a model has a value initial and a function step(state, operation)`);
  }
  return model as Model;
}

function load(file: string, source: string, imports: OwnCode['imports']): Record<string, unknown> {
  const files = new Map(Object.entries({ ...imports, [posix.normalize(file)]: source }));
  const modules = new Map<string, { exports: Record<string, unknown> }>();
  const exportsOf = (path: string): Record<string, unknown> => {
    if (modules.has(path)) return modules.get(path)!.exports;
    const loaded = { exports: path.endsWith('.json') ? JSON.parse(files.get(path)!) as Record<string, unknown> : {} };
    modules.set(path, loaded);
    if (path.endsWith('.json')) return loaded.exports;
    compileFunction(compiled(path, files.get(path)!), ['module', 'exports', 'require'], { filename: path })(loaded,
      loaded.exports, (name: string): unknown => {
        const own = resolveImport(path, name, (each) => files.has(each));
        return own === undefined ? loadPackages()[name] ?? moduleOfNode(name) : exportsOf(own);
      });
    return loaded.exports;
  };
  try {
    return exportsOf(posix.normalize(file));
  } catch (error) {
    throw new UserError(EXIT.wrong, `${file}: ${(error as Error).message}`);
  }
}

function moduleOfNode(name: string): unknown {
  if (name.startsWith('.')) throw new Error(`there is no file for the import ${JSON.stringify(name)}`);
  try {
    return createRequire(__filename)(name);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'MODULE_NOT_FOUND') throw error;
    throw new Error(`${name} cannot be imported; a check has its own files, the modules of Node.js, and ${
      Object.keys(loadPackages()).join(', ')}`);
  }
}

/** The manual asks a check to begin its message with the kind of trouble, and a colon. */
function complained(name: string, complaint: Complaint, fold: LabFold): FoundComplaint | undefined {
  try {
    const said = complaint(fold);
    if (said === undefined || said === '') return undefined;
    const detail = String(said);
    return { cause: { id: 'own check', signature: withoutNumbers(detail.split(':')[0]!) }, detail };
  } catch (error) {
    throw new UserError(EXIT.wrong, `the check ${name} broke off: ${(error as Error).message}`);
  }
}
