// From the variants of all cells to the cells of the table.

import type { CellFacts } from '../facts/facts.js';
import { isFeltByRequests, totalOf } from '../facts/requests.js';
import { type Row, type Subject, isOfService, serviceOfRow } from '../facts/subject.js';
import type { Variant } from '../facts/variant.js';
import {
  type Cell,
  type CellState,
  type VariantResult,
  failsUnaccepted,
  hasFailed,
  isUntested,
  longestStallOf,
  lostCountOf,
  shownRecoveryNs,
} from '../judge/cell-result.js';
import { emptyCell, judgeRun } from '../judge/cell.js';
import { hasResumedCalls } from '../judge/silences.js';
import { type Verdicts, byProperty, worstVerdict } from '../judge/verdicts.js';
import { faultOf } from '../plan/columns/all.js';
import { type Cause, causesOf, isOpenFailure, unexplained } from './causes.js';
import { byImpact } from './impact.js';
import { withOneWayAllowed } from './one-way.js';

export interface JudgedVariant {
  readonly variant: Variant;
  readonly cell: Cell;
  readonly causes: readonly Cause[];
  readonly hasResumedCalls?: boolean;
}

const WORST_FIRST: readonly CellState[] = [
  'unfinished',
  'not-recovered',
  'check-failed',
  'skipped',
  'recovered',
  'unaffected',
];

/** The judge stage for one run. */
export function judgeVariant(facts: CellFacts): JudgedVariant {
  const judged = judgeRun(facts);
  const causes = causesOf(judged);
  const isAccepted = hasFailed(judged.cell) && !causes.some(isOpenFailure);
  const cell = { ...judged.cell, ...(isAccepted && { isAccepted }) };
  return withOneWayAllowed(facts, { variant: facts.variant, cell, causes, hasResumedCalls: hasResumedCalls(facts) });
}

/** A run without a verdict cannot be accepted. */
export function unfinishedVariant(subject: Subject, variant: Variant, problems: readonly string[]): JudgedVariant {
  const cell = emptyCell(subject, variant, 'unfinished', problems);
  return { variant, cell, causes: [unexplained(cell, problems)] };
}

/** Undefined for a cell that has to run. */
export function skippedVariant(subject: Subject): JudgedVariant | undefined {
  const fault = faultOf(subject);
  const obstacle = fault.obstacle?.(subject);
  const reason = obstacle ?? fault.skipReason?.(subject);
  if (reason === undefined) return undefined;
  const variant = fault.plain(subject);
  const cell = emptyCell(subject, variant, 'skipped', [reason]);
  return { variant, cell: obstacle === undefined ? { ...cell, isNeedless: true } : cell, causes: [] };
}

/**
 * The outage of a broken release would hide that of every good one, so it counts only if it has no
 * end. So does that of a hard variant, unless the cell has no other.
 */
export function worstOf<Judged extends JudgedVariant>(variants: readonly Judged[]): Judged {
  const isAllHard = variants.every(({ variant }) => variant.isHard);
  const counted = variants.filter(
    ({ variant, cell }) => hasFailed(cell) || isAllHard || (variant.release !== 'broken' && !variant.isHard),
  );
  return counted.sort(
    ({ cell: a }, { cell: b }) =>
      Number(failsUnaccepted(b)) - Number(failsUnaccepted(a))
      || (isAllHard ? Number(isUntested(a)) - Number(isUntested(b)) : 0)
      || Number(hasFailed(b)) - Number(hasFailed(a))
      || (hasFailed(a) ? 0 : lostCountOf(b) - lostCountOf(a))
      || WORST_FIRST.indexOf(a.state) - WORST_FIRST.indexOf(b.state)
      || lostCountOf(b) - lostCountOf(a)
      || longestStallOf(b) - longestStallOf(a)
      || shownRecoveryNs(b) - shownRecoveryNs(a)
      || (b.recoveryNs ?? 0) - (a.recoveryNs ?? 0)
      || totalOf(b.requests).outageNs - totalOf(a.requests).outageNs,
  )[0]!;
}

/**
 * Each cell is its worst variant. A service is `unnoticed` unless a fault on it alone reached a
 * caller.
 */
export function cellsOf(judged: readonly (readonly JudgedVariant[])[], rows: readonly Row[]): Cell[] {
  const worst = judged.map((variants) => {
    const { cell, variant } = worstOf(variants);
    // During a stop of minutes, every job is late.
    const lateNs = Math.max(0, ...variants.map((each) => (each.variant.pause ? 0 : (each.cell.lateNs ?? 0))));
    return { variant, cell: { ...cell, ...(lateNs > 0 && { lateNs }) } };
  });
  const isNoticed = (cell: Cell): boolean =>
    isFeltByRequests(cell.requests) || (cell.lateNs ?? cell.writeHarm) !== undefined;
  const needed = new Set([
    ...[...worst, ...judged.flat().filter(({ variant }) => variant.pause !== undefined)]
      .filter(({ cell, variant }) => isNoticed(cell) && !variant.poweredOff && !cell.soak)
      .map(({ cell }) => cell.service),
    ...rows.filter((row) => !isOfService(row)).map(({ name }) => name),
  ]);
  const isUnnoticed = ({ state, requests, service, isRedundant, soak }: Cell): boolean => {
    const whole = isRedundant ? serviceOfRow(service) : service;
    return (
      state === 'unaffected'
      && soak === undefined
      && !isFeltByRequests(requests)
      && !needed.has(whole)
      && worst.some(({ cell }) => cell.service === whole && !cell.isRedundant)
    );
  };
  return worst.map(({ cell }, index) => ({
    ...cell,
    verdicts: verdictsOf(judged[index]!, cell),
    ...impactOf(judged[index]!),
    ...(isUnnoticed(cell) && {
      state: 'unnoticed',
      ...(judged[index]!.some((each) => each.hasResumedCalls) && { hasResumedCalls: true }),
    }),
    ...(judged[index]!.length > 1 && { variants: judged[index]!.map(resultOf) }),
  }));
}

/** That of the worst failure which is not accepted, in any of these variants. */
export function impactOf(variants: readonly JudgedVariant[]): Pick<Cell, 'impact'> {
  const [worst] = variants
    .flatMap(({ causes }) => causes)
    .filter(isOpenFailure)
    .sort(byImpact);
  return worst ? { impact: worst.impact } : {};
}

/** Each property has its own worst variant, so that an outage in one hides no loss in another. */
function verdictsOf(variants: readonly JudgedVariant[], shown: Cell): Verdicts {
  const open = variants.flatMap(({ causes }) => causes).filter(isOpenFailure);
  return byProperty((property) => {
    const worst = worstVerdict(variants.map(({ cell }) => cell.verdicts[property]))!;
    const { action } = variants.find(({ cell }) => cell.verdicts[property] === worst)!.cell;
    const verdict = worst.reason === shown.verdicts[property].reason ? worst : { ...worst, action };
    const services = open.filter(({ properties }) => properties.includes(property)).map(({ service }) => service);
    return verdict.state === 'failed' ? { ...verdict, services: [...new Set(services)] } : verdict;
  });
}

function resultOf({ variant, cell }: JudgedVariant): VariantResult {
  const { action, state, recoveryNs, clientRecoveryNs, file } = cell;
  return {
    name: variant.name,
    action,
    state,
    ...(recoveryNs !== undefined && { recoveryNs }),
    ...(clientRecoveryNs !== undefined && { clientRecoveryNs }),
    ...(file !== undefined && { file }),
  };
}
