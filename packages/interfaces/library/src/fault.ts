// Reads a fault as a test writes it: with the keys of scenarios, and with milliseconds for durations.

import { EXIT, UserError } from '@netreel/errors';
import {
  type WrittenFault,
  faultShape,
  faultError,
  faultStepOf,
  historyLookup,
  knownOf,
  knownUnderlay,
  problemsOf,
  readHistoryFile,
} from '@netreel/scenario';
import type { FaultStep, Group } from '@netreel/world';
import { type LabSpec, isClusterHost } from '@netreel/sim';
import { nanosecondsOf } from './duration.js';
import { DURATION_KEYS, type Fault } from './fault-type.js';

/**
 * The rules that a fault comes to, and how long they hold; a mistake is told under its key.
 * @internal
 */
export function readFault(fault: Fault, name: string, lab: LabSpec, groups: readonly Group[]): FaultStep {
  const written = withUnits(fault);
  const read = faultShape.safeParse(written);
  if (!read.success) throw mistake(problemsOf(read.error.issues, faultShape, written));
  const hosts = lab.nodes.filter(isClusterHost).map((node) => node.name);
  const known = {
    ...knownOf(hosts),
    underlay: knownUnderlay(lab),
    groups,
    historyOf: historyLookup(readHistoryFile),
    place: 'this lab',
    outside: lab.outside?.services.map((each) => each.name) ?? [],
  };
  const flaw = faultError(read.data, known);
  if (flaw !== undefined) throw mistake([{ at: flaw.path, problem: flaw.problem }]);
  return { line: 0, title: '', ...faultStepOf(read.data, read.data.id ?? name, known) };
}

/** Numbers are milliseconds here, and need a unit in a scenario. */
function withUnits(fault: Fault): WrittenFault {
  if (typeof fault !== 'object' || fault === null) return fault;
  return Object.fromEntries(
    Object.entries(fault)
      .filter(([, value]) => value !== undefined)
      .map(([key, value]) => [key, DURATION_KEYS.has(key) && typeof value === 'number' ? withUnit(key, value) : value]),
  );
}

const withUnit = (key: string, ms: number): string =>
  DURATION_KEYS.get(key) === 'signed' && ms < 0 ? `-${withUnit(key, -ms)}` : `${nanosecondsOf(`fault.${key}`, ms)}ns`;

function mistake(problems: readonly { readonly at: readonly PropertyKey[]; readonly problem: string }[]): UserError {
  return new UserError(
    EXIT.wrong,
    problems.map(({ at, problem }) => `${['fault', ...at].map(String).join('.')}: ${problem}`).join('\n'),
  );
}
