// Asks all rules about a run, and keeps the causes that follow from no other.

import { EXIT, UserError } from '@netreel/errors';
import { netreelLine } from '@netreel/lab';
import { DRILL_PROPERTIES } from '@netreel/scenario';
import { didYouMean } from '@netreel/text';
import { containersOfMembers, groupIn } from '../facts/groups.js';
import { containersOf } from '../facts/services.js';
import { serviceOfRow, servicesOf } from '../facts/subject.js';
import type { Cell } from '../judge/cell-result.js';
import type { JudgedRun } from '../judge/cell.js';
import { servicesBehind } from '../judge/confounding.js';
import { dependentsOf } from '../judge/dependents.js';
import type { Match, Rule } from '../judge/rule.js';
import {
  PROPERTY_OF_KIND,
  type Symptom,
  type SymptomKind,
  failuresAmong,
  propertyOf,
  workloadOf,
} from '../judge/symptom.js';
import { RULES_OF_UPGRADES } from '../judge/upgrade.js';
import type { Property } from '../judge/verdicts.js';
import { RULES } from '../rules/all.js';
import { errorLines, failedFlowLines } from '../rules/evidence/evidence.js';
import { acceptanceOf } from './acceptance.js';
import { NO_FAILURE, NO_VERDICT, type Ranking, rankingOf } from './impact.js';

/** A warning fails no cell. */
export type Severity = 'failure' | 'warning';

export interface Cause extends Match, Ranking {
  /** The id of its rule, or `unexplained`. */
  readonly rule: string;
  readonly severity: Severity;
  /** The failed properties that it stands for, its own first. Empty for a warning. */
  readonly properties: readonly Property[];
  /** The reason for which the scenario accepts it. */
  readonly accepted?: string;
  /** The end of what the scenario's failed steps printed. */
  readonly output?: readonly string[];
}

export const UNEXPLAINED = 'unexplained';
const EVIDENCE_MAX = 5;
const FAILURE_WORDS: Readonly<Record<Property, string>> = {
  recovery: 'the system does not recover',
  writes: 'a check of writes fails',
  responses: 'responses lack content',
  steps: 'a check fails',
};

export const ruleOf = (id: string): Rule | undefined => RULES.find((rule) => rule.id === id);

/** Equal for the causes of one finding. */
export const keyOf = ({ rule, service, peer = '', accepted, properties }: Cause): string =>
  `${rule} ${service} ${rule === UNEXPLAINED ? properties[0] : peer} ${accepted !== undefined}`;

export const isOpenFailure = ({ severity, accepted }: Cause): boolean =>
  severity === 'failure' && accepted === undefined;

/** Each symptom that fails the cell has a cause, if only `unexplained`. */
export function causesOf(facts: JudgedRun): Cause[] {
  const failures = failuresAmong(facts.symptoms);
  // The other rules take for granted that the services have kept their programs and their disks.
  const hasDeployed = facts.upgrade !== undefined && facts.upgrade.stage !== 'engine';
  const asked =
    facts.variant.effect === 'restore' ? ['incomplete-backup'] : hasDeployed ? RULES_OF_UPGRADES : undefined;
  const rules = RULES.filter(({ id }) => asked?.includes(id) !== false);
  const matched = rules.flatMap((rule) =>
    rule
      .match(facts)
      .map(({ isRisk, isIndependent, ...match }) => ({
        isIndependent,
        cause: causeOf(facts, rule, match, isRisk ? [] : failures),
      })),
  );
  const causes = matched
    .filter(
      ({ cause, isIndependent }) =>
        !matched.some(
          ({ cause: other }) => hides(facts, other, cause) && (!isIndependent || isAbout(facts, other, cause.service)),
        ),
    )
    .map(({ cause }) => cause);
  const rest = failures.filter((symptom) => !causes.some((cause) => covers(facts, cause, symptom)));
  const all = [...unexplainedCauses(facts, rest, causes), ...causes];
  return all.map((cause) => ({
    ...withHarm(facts, cause),
    ...rankingOf(facts, cause.service, failuresOf(cause, failures, all)),
  }));
}

/** The failures that a cause is ranked by. One that only another open cause quotes is left to that. */
function failuresOf(cause: Cause, failures: readonly Symptom[], all: readonly Cause[]): Symptom[] {
  const isQuoted = ({ evidence }: Cause, { text }: Symptom): boolean => evidence.some((line) => line.includes(text));
  const standsFor = (each: Cause, symptom: Symptom): boolean =>
    each.properties.includes(propertyOf(symptom))
    && (each.rule === UNEXPLAINED || explains(ruleOf(each.rule)!, symptom));
  const isOfOther = (symptom: Symptom): boolean =>
    !isQuoted(cause, symptom)
    && all.some((other) => isOpenFailure(other) && standsFor(other, symptom) && isQuoted(other, symptom));
  const possible = failures.filter((symptom) => standsFor(cause, symptom));
  const own = possible.filter((symptom) => !isOfOther(symptom));
  return own.length > 0 ? own : possible;
}

/** Whether the rule `id` supersedes the rule `other`, directly or through further ones. */
export function supersedes(id: string, other: string): boolean {
  return (ruleOf(id)?.supersedes ?? []).some((each) => each === other || supersedes(each, other));
}

function causeOf(facts: JudgedRun, rule: Rule, match: Match, failures: readonly Symptom[]): Cause {
  const failed = failures.filter((each) => explains(rule, each)).map(propertyOf);
  const own = rule.explains.map((kind) => PROPERTY_OF_KIND[kind]).find((each) => failed.includes(each));
  const acceptance = acceptanceOf(facts, { rule: rule.id, service: match.service }, own);
  const properties = [...new Set(own ? [own, ...failed] : failed)].filter(
    (each) => acceptance?.properties.includes(each) !== false,
  );
  const severity = properties.length > 0 ? 'failure' : 'warning';
  const accepted = acceptance && { accepted: acceptance.reason };
  return { ...match, rule: rule.id, severity, ...NO_FAILURE, properties, ...accepted };
}

function explains(rule: Rule, symptom: Symptom): boolean {
  if (symptom.kind === 'lost-data' && symptom.isKey) return rule.id === 'regenerated-key';
  if (symptom.kind !== 'check') return rule.explains.includes(symptom.kind);
  // Whatever harms the system can also fail the scenario's own steps.
  if (symptom.property === 'steps') return rule.explains.length > 0;
  const like: SymptomKind = symptom.property === 'writes' ? 'harmed-write' : 'requests';
  return rule.explains.includes(like);
}

/** An open cause fails its cell anyway. An accepted one hides only the same property of what depends on it. */
function hides(facts: JudgedRun, cause: Cause, other: Cause): boolean {
  if (!supersedes(cause.rule, other.rule)) return false;
  const [property] = other.properties;
  if (property === undefined) return true;
  if (cause.accepted === undefined) return cause.severity === 'failure';
  // A rule that has only a failed step to explain is a guess, and that step gets a finding of its own.
  return (property === 'steps' || cause.properties.includes(property)) && affects(facts, cause, other.service);
}

function covers(facts: JudgedRun, cause: Cause, symptom: Symptom): boolean {
  const property = propertyOf(symptom);
  if (!cause.properties.includes(property) || !explains(ruleOf(cause.rule)!, symptom)) return false;
  if (cause.accepted === undefined) return true;
  if ('service' in symptom) return (property === 'writes' ? isAbout : affects)(facts, cause, symptom.service);
  const workload = workloadOf(symptom);
  if (workload === undefined || servicesOf(facts.target).join() === cause.service) return true;
  if (isOfWholeSystem(facts, cause) || dependentsOf(facts, cause.service).workloads.includes(workload)) return true;
  return (
    property === 'writes'
    && (cause.evidence.includes(symptom.text) || servicesBehind(facts, symptom).includes(cause.service))
  );
}

/** Whether the cause names a host, a group or the swarm. */
const isOfWholeSystem = ({ control }: JudgedRun, { service }: Cause): boolean =>
  containersOf(control, service).length === 0;

const affects = (facts: JudgedRun, cause: Cause, service: string): boolean =>
  isOfWholeSystem(facts, cause) || dependentsOf(facts, cause.service).services.has(service);

/** Whether the cause names this service, or its group. */
function isAbout({ control }: JudgedRun, cause: Cause, service: string): boolean {
  const members = containersOfMembers(control, groupIn(control, cause.service)?.members ?? []);
  return [cause, ...members].some((each) => each.service === service);
}

/** One for each property. An open one also stands for the failed steps, which may follow from it. */
function unexplainedCauses(facts: JudgedRun, symptoms: readonly Symptom[], known: readonly Cause[]): Cause[] {
  const failed = DRILL_PROPERTIES.filter((property) => symptoms.some((each) => propertyOf(each) === property));
  const [own] = failed;
  if (own === undefined) return [];
  // An entry without a property means the first unexplained failure of its cell, and no further one.
  const meant = known.find(({ rule }) => rule === UNEXPLAINED)?.properties[0] ?? own;
  const suspect = facts.culprit ?? suspectOf(facts.cell);
  const acceptance = acceptanceOf(facts, { rule: UNEXPLAINED, service: suspect }, own, meant);
  const properties = failed.filter((each) => each === own || (each === 'steps' && acceptance === undefined));
  const taken = symptoms.filter((each) => properties.includes(propertyOf(each)));
  const hints = known
    .filter(
      ({ rule, accepted }) => accepted !== undefined && (rule === UNEXPLAINED || explains(ruleOf(rule)!, taken[0]!)),
    )
    .map(
      ({ rule, service }) =>
        `if this follows from the accepted ${rule} of ${service}, accept that also with \`property: ${own}\``,
    );
  const flows = own === 'recovery' ? failedFlowLines(facts) : [];
  const evidence = [...taken.map(({ text }) => text), ...(acceptance ? [] : hints), ...flows];
  const cause = unexplained(facts.cell, evidence, properties, suspect);
  const judged = { ...cause, ...(acceptance && { accepted: acceptance.reason }) };
  const rest = symptoms.filter((each) => !taken.includes(each));
  return [judged, ...unexplainedCauses(facts, rest, [...known, judged])];
}

/** Adds the harm that clients see, and the output of the scenario's failed steps. */
function withHarm({ run, harms, symptoms, restarted }: JudgedRun, cause: Cause): Cause {
  const isOwn = (symptom: Symptom): boolean => cause.properties.includes(propertyOf(symptom));
  const seen = failuresAmong(harms)
    .filter(isOwn)
    .map(({ text }) => text);
  const isTold = seen.some((text) => cause.evidence.some((line) => line.includes(text)));
  const hasStep = symptoms.some((each) => each.kind === 'check' && isOwn(each));
  return {
    ...cause,
    evidence: [
      ...(isTold || cause.trail ? [] : seen.slice(0, 1)),
      ...cause.evidence,
      ...(restarted && cause.properties[0] === 'writes'
        ? [`the drill restarted ${restarted.join(', ')} to read the writes`]
        : []),
    ],
    ...(hasStep && run.failedOutput.length > 0 && { output: run.failedOutput }),
  };
}

const suspectOf = ({ isRedundant, service }: Cell): string => (isRedundant ? serviceOfRow(service) : service);

/** Without `properties`, the run has given no verdict. */
export function unexplained(
  cell: Cell,
  symptoms: readonly string[],
  properties: readonly Property[] = [],
  service = suspectOf(cell),
): Cause {
  const containers = [...new Set(cell.logs.map(({ container }) => container))];
  const evidence = [...symptoms, ...errorLines(cell, containers), ...cell.notes];
  return {
    rule: UNEXPLAINED,
    severity: 'failure',
    ...NO_VERDICT,
    properties,
    service,
    evidence: evidence.slice(0, EVIDENCE_MAX),
    title: `after a fault of ${service}, ${outcomeWords(properties)}; no rule knows why`,
  };
}

export const outcomeWords = ([first]: readonly Property[]): string =>
  first ? FAILURE_WORDS[first] : 'the run gives no verdict';

/** Refuses a name that no finding can have. `where` begins the message. */
export function mustBeRule(id: string, where = ''): void {
  const ids = [...RULES.map((rule) => rule.id), UNEXPLAINED];
  if (ids.includes(id)) return;
  throw new UserError(
    EXIT.wrong,
    `${where}there is no rule ${JSON.stringify(id)}; \`${netreelLine('explain')}\` lists them` + didYouMean(id, ids),
  );
}
