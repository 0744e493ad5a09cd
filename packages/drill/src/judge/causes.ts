// Asks all rules about a run, and keeps the causes that follow from no other.

import { EXIT, UserError } from '@netreel/errors';
import { netreelLine } from '@netreel/lab';
import { type Acceptance, didYouMean } from '@netreel/scenario';
import { isLostWrite } from '../facts/facts.js';
import { containersOf } from '../facts/services.js';
import { type DrillFaultName, serviceOfRow, servicesOf } from '../plan/subject.js';
import type { Cell, CellState } from '../report/table.js';
import { RULES } from '../rules/all.js';
import { type JudgedRun, failuresAmong } from './cell.js';
import { dependentsOf } from './dependents.js';
import { errorLines } from './evidence.js';
import type { Match, Rule } from './rule.js';
import { OUTAGE, type Symptom } from './symptom.js';

/** A warning fails no cell. */
export type Severity = 'failure' | 'warning';

export interface Cause extends Match {
  /** The id of its rule, or `unexplained`. */
  readonly rule: string;
  readonly severity: Severity;
  /** The reason for which the scenario accepts it. */
  readonly accepted?: string;
  /** The end of what the scenario's failed steps printed. */
  readonly output?: readonly string[];
}

export const UNEXPLAINED = 'unexplained';
const EVIDENCE_MAX = 5;

export const ruleOf = (id: string): Rule | undefined => RULES.find((rule) => rule.id === id);

/** Equal for the causes of one finding. */
export const keyOf = ({ rule, service, peer = '', accepted }: Cause): string =>
  `${rule} ${service} ${peer} ${accepted !== undefined}`;

export const isOpenFailure = ({ severity, accepted }: Cause): boolean =>
  severity === 'failure' && accepted === undefined;

/** Each symptom that fails the cell has a cause, if only `unexplained`. */
export function causesOf(facts: JudgedRun): Cause[] {
  const failures = failuresAmong(facts.symptoms);
  const matched = RULES.flatMap((rule) => {
    const severity = failures.some((each) => explains(rule, each)) ? 'failure' : 'warning';
    return rule
      .match(facts)
      .map(({ isRisk, ...match }) =>
        inContext(facts, { ...match, rule: rule.id, severity: isRisk ? 'warning' : severity }),
      );
  });
  const hides = (cause: Cause, other: Cause): boolean =>
    supersedes(cause.rule, other.rule)
    && (cause.severity === 'failure' || other.severity === 'warning')
    && (other.severity === 'warning' || covers(facts, cause, other));
  const causes = matched.filter((cause) => !matched.some((other) => hides(other, cause)));
  const rest = failures.filter(
    (symptom) =>
      !causes.some(
        (cause) =>
          cause.severity === 'failure' && explains(ruleOf(cause.rule)!, symptom) && covers(facts, cause, symptom),
      ),
  );
  if (rest.length === 0) return causes;
  return [
    inContext(
      facts,
      unexplained(
        facts.cell,
        rest.map(({ text }) => text),
      ),
    ),
    ...causes,
  ];
}

/** Whether the rule `id` supersedes the rule `other`, directly or through further ones. */
export function supersedes(id: string, other: string): boolean {
  return (ruleOf(id)?.supersedes ?? []).some((each) => each === other || supersedes(each, other));
}

/** Whatever harms the system can also fail the scenario's own checks. */
function explains(rule: Rule, { kind }: Symptom): boolean {
  return kind === 'check' ? rule.explains.length > 0 : rule.explains.includes(kind);
}

/**
 * An open cause fails its cell anyway, and stands for all that goes wrong there. An accepted one
 * must hide no second failure, so it stands only for what depends on its service.
 */
function covers(facts: JudgedRun, cause: Cause, effect: Symptom | Cause): boolean {
  // To accept an outage is not to accept a loss of data.
  const isLoss = 'check' in effect && isLostWrite(effect.check);
  const isOutage = ruleOf(cause.rule)?.explains.every((kind) => OUTAGE.includes(kind));
  if (cause.accepted !== undefined && isLoss && isOutage) return false;
  const isOfWholeSystem = containersOf(facts.control, cause.service).length === 0;
  if (cause.accepted === undefined || isOfWholeSystem) return true;
  const { services, workloads } = dependentsOf(facts, cause.service);
  if ('service' in effect) return services.has(effect.service);
  const isOnlyTarget = servicesOf(facts.target).join() === cause.service;
  return isOnlyTarget || (effect.kind === 'requests' ? workloads.includes(effect.workload) : workloads.length > 0);
}

/**
 * Adds the scenario's acceptance, the output of its failed steps, and the harm that clients see.
 */
function inContext({ plan, fault, run, harms }: JudgedRun, cause: Cause): Cause {
  const acceptance = plan.accepted.find((each) => accepts(each, cause, fault));
  const output = cause.severity === 'failure' ? run.failedOutput : [];
  const seen = failuresAmong(harms)
    .filter(({ kind }) => cause.severity === 'failure' && kind !== 'repeated-write')
    .map(({ text }) => text);
  const isTold = seen.some((text) => cause.evidence.some((line) => line.includes(text)));
  return {
    ...cause,
    evidence: [...(isTold || cause.trail ? [] : seen.slice(0, 1)), ...cause.evidence],
    ...(acceptance && { accepted: acceptance.reason }),
    ...(output.length > 0 && { output }),
  };
}

export function accepts({ rule, service, faults }: Acceptance, cause: Cause, fault: DrillFaultName): boolean {
  return rule === cause.rule && service === cause.service && faults?.includes(fault) !== false;
}

export function unexplained(cell: Cell, symptoms: readonly string[]): Cause {
  const service = cell.isRedundant ? serviceOfRow(cell.service) : cell.service;
  const containers = [...new Set(cell.logs.map(({ container }) => container))];
  const evidence = [...symptoms, ...errorLines(cell, containers), ...cell.notes];
  const outcomes: Partial<Record<CellState, string>> = {
    'unfinished': 'the run gives no verdict',
    'check-failed': 'a check fails',
  };
  const outcome = outcomes[cell.state] ?? 'the system does not recover';
  return {
    rule: UNEXPLAINED,
    severity: 'failure',
    service,
    evidence: evidence.slice(0, EVIDENCE_MAX),
    title: `after a fault of ${service}, ${outcome}; no rule knows why`,
  };
}

/** Refuses a name that no finding can have. `where` begins the message. */
export function mustBeRule(id: string, where = ''): void {
  const ids = [...RULES.map((rule) => rule.id), UNEXPLAINED];
  if (ids.includes(id)) return;
  throw new UserError(
    EXIT.wrong,
    `${where}there is no rule ${JSON.stringify(id)}; \`${netreelLine('explain')}\` lists them` + didYouMean(id, ids),
  );
}
