// Checks that users write themselves, in TypeScript: a function that gets the tables of the whole lab and says what is
// wrong with them, if anything. Types are taken off, nothing is checked by them.

import { createRequire } from 'node:module';
import { compileFunction } from 'node:vm';
import * as host from '@netreel/host';
import * as sim from '@netreel/sim';
import * as views from '@netreel/views';
import type { Model } from '@netreel/checkers';
import type { LabCheck, LabFold } from '@netreel/views';
import * as world from '@netreel/world';
import { EXIT, UserError } from '@netreel/errors';

/** What checks may import: the bundled command has no packages that a path would lead to. */
const PACKAGES: Readonly<Record<string, unknown>> = { '@netreel/host': host, '@netreel/sim': sim,
  '@netreel/views': views, '@netreel/world': world };

type Complaint = (lab: LabFold) => string | undefined;

/** Whether a file that a scenario names holds the user's own checks or model. */
export const isCheckFile = (path: string): boolean => /.\.[mc]?[jt]s$/.test(path);

/** `name`: `FILE.ts`, or `FILE.ts#EXPORT` where a file has several. */
export function ownCheck(name: string, source: string, withinNs: number): LabCheck {
  const [file = name, wanted] = name.split('#');
  const exported = load(file, source);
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
export function ownModel(name: string, source: string): Model {
  const [file = name, wanted] = name.split('#');
  const exported = load(file, source);
  const found = wanted === undefined ? exported['default'] ?? exported : exported[wanted];
  const model = found as Partial<Model> | undefined;
  if (typeof model?.step !== 'function' || model.initial === undefined || typeof model.initial === 'function') {
    throw new UserError(EXIT.wrong, `${name}: a model has a value initial and a function step(state, operation)`);
  }
  return model as Model;
}

function load(file: string, source: string): Record<string, unknown> {
  const loaded = { exports: {} as Record<string, unknown> };
  // Only checks of people's own need it.
  const { transform } = require('sucrase') as typeof import('sucrase');
  try {
    const { code } = transform(source, { transforms: ['typescript', 'imports'], filePath: file });
    const otherwise = createRequire(__filename);
    compileFunction(code, ['module', 'exports', 'require'], { filename: file })(loaded, loaded.exports,
      (name: string): unknown => PACKAGES[name] ?? otherwise(name));
  } catch (error) {
    throw new UserError(EXIT.wrong, `${file}: ${(error as Error).message}`);
  }
  return loaded.exports;
}

function complained(name: string, complaint: Complaint, fold: LabFold): string | undefined {
  try {
    const said = complaint(fold);
    return said === undefined || said === '' ? undefined : String(said);
  } catch (error) {
    throw new UserError(EXIT.wrong, `the check ${name} broke off: ${(error as Error).message}`);
  }
}
