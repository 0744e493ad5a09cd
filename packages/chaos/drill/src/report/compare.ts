// Compares the table of a drill with a saved one.

import { DRILL_PROPERTIES, type Impact } from '@netreel/scenario';
import { SECOND } from '@netreel/sim';
import type { RequestCounts } from '../facts/requests.js';
import { isBelowImpact } from '../findings/impact.js';
import { roughly } from '../judge/amounts.js';
import { type Cell, hasFailed, isUntested } from '../judge/cell-result.js';
import type { Property } from '../judge/verdicts.js';
import type { DrillTable } from './table.js';

/** What a comparison needs of a saved cell. */
export interface SavedCell extends Pick<Cell, 'service' | 'state' | 'isStillFailing' | 'doubts'> {
  readonly fault: string;
  readonly isAccepted?: boolean | undefined;
  readonly recoveryNs?: number | undefined;
  readonly requests: readonly Pick<RequestCounts, 'workload' | 'outageNs' | 'intervalNs'>[];
  readonly troubled: readonly { readonly service: string }[];
  readonly silent?: readonly string[] | undefined;
  readonly failedChecks: readonly { readonly check: string }[];
  /** These two are absent in the tables of releases up to 0.4.0. */
  readonly impact?: Impact | undefined;
  readonly verdicts?: Readonly<Record<Property, SavedVerdict>> | undefined;
}

interface SavedVerdict {
  readonly state: string;
  readonly services?: readonly string[] | undefined;
}

/** How one cell differs from the baseline. A new cell that fails is `worse`. */
export interface CellChange {
  readonly service: string;
  readonly fault: string;
  readonly kind: 'worse' | 'better' | 'new' | 'vanished';
  readonly detail: string;
  /** Its recovery or its outage has grown, which `fail-on` does not excuse. */
  readonly isSlower?: true;
}

/** A time has grown if it is more than `factor` times what it was, plus the margin. */
const TOLERANCE = { factor: 1.25, outageNs: SECOND, recoveryNs: 2 * SECOND } as const;

/**
 * The cells that differ beyond the tolerance. Accepted cells, and those that an interrupted drill
 * did not reach, are not compared.
 */
export function compareTables(saved: readonly SavedCell[], table: DrillTable): CellChange[] {
  const changes = table.cells.flatMap((cell): CellChange[] => {
    const { service, fault } = cell;
    if (cell.isAccepted) return [];
    const old = saved.find((each) => each.service === service && each.fault === fault);
    if (old === undefined) {
      return [
        hasFailed(cell)
          ? { service, fault, kind: 'worse', detail: 'it is new, and fails' }
          : { service, fault, kind: 'new', detail: 'the baseline does not have it' },
      ];
    }
    // A run without a verdict is never accepted, whatever the baseline had.
    const worse = cell.state === 'unfinished' ? 'its run gave no verdict' : worsening(old, cell);
    if (worse !== undefined) {
      const slower = slowdown(old, cell);
      const detail = slower === undefined || slower === worse ? worse : `${worse}, and ${slower}`;
      return [{ service, fault, kind: 'worse', detail, ...(slower !== undefined && { isSlower: true }) }];
    }
    if (cell.isPartial) return [];
    if (isUntested(cell) && !isUntested(old)) {
      return [{ service, fault, kind: 'vanished', detail: 'it is not tested' }];
    }
    if (cell.verdicts.writes.state === 'unknown' && (old.verdicts?.writes.state ?? 'unknown') !== 'unknown') {
      return [
        { service, fault, kind: 'vanished', detail: `its writes are not checked: ${cell.verdicts.writes.reason}` },
      ];
    }
    return worsening(cell, old) === undefined
      ? []
      : [{ service, fault, kind: 'better', detail: `it was ${stateWords(old)}` }];
  });
  const vanished = saved.filter(
    ({ service, fault }) =>
      !table.rows.some(({ name, faults }) => name === service && faults.some((each) => each === fault)),
  );
  return [
    ...changes,
    ...vanished.map(({ service, fault }): CellChange => ({
      service,
      fault,
      kind: 'vanished',
      detail: 'this drill does not have it',
    })),
  ];
}

/** In what way `now` is worse than `old`; undefined if in none. */
function worsening(old: SavedCell, now: SavedCell): string | undefined {
  if ((hasFailed(now) && !hasFailed(old)) || (now.state === 'not-recovered' && old.state === 'check-failed')) {
    return `it fails, and was ${stateWords(old)}`;
  }
  if (old.isAccepted && hasFailed(now)) return 'it fails for a cause that is not accepted';
  if (now.isStillFailing && !old.isStillFailing) return 'requests now fail until the end';
  const troubled = now.troubled.find((each) => old.troubled.every((known) => known.service !== each.service));
  if (troubled !== undefined) return `${troubled.service} is now down or unhealthy at the end`;
  const silent = now.silent?.find((service) => old.silent?.includes(service) !== true);
  if (silent !== undefined && old.troubled.length === 0 && !old.isStillFailing) {
    return `${silent} now falls silent`;
  }
  const check = now.failedChecks.find((each) =>
    old.failedChecks.every((known) => !isSameName(known.check, each.check)),
  );
  if (check !== undefined) return `${check.check} now fails`;
  for (const property of old.verdicts ? DRILL_PROPERTIES : []) {
    const known = old.verdicts![property].services ?? [];
    const service = now.verdicts?.[property].services?.find((each) => !known.includes(each));
    if (service !== undefined) return `${service} now fails the property ${property}`;
  }
  if (isBelowImpact(old.impact, now.impact)) return `its impact is ${now.impact!}, and was ${old.impact!}`;
  return slowdown(old, now);
}

function slowdown(old: SavedCell, now: SavedCell): string | undefined {
  if (old.state === 'skipped' || old.state === 'unfinished') return undefined;
  // A slight change can make one more request of a slow workload fail.
  const intervalOf = (workload: string): number =>
    old.requests.find((each) => each.workload === workload)?.intervalNs ?? 0;
  const stepNs = Math.max(
    0,
    ...now.requests.map(({ workload, outageNs }) => (outageNs > 0 ? intervalOf(workload) : 0)),
  );
  if (hasGrown(old.recoveryNs ?? Infinity, now.recoveryNs ?? 0, TOLERANCE.recoveryNs + stepNs)) {
    return `it recovers after ${roughly(now.recoveryNs!)} instead of ${roughly(old.recoveryNs!)}`;
  }
  for (const { workload, outageNs } of now.requests) {
    const oldNs = old.requests.find((each) => each.workload === workload)?.outageNs ?? Infinity;
    // Where requests never came back, their outage is as long as the run was.
    if ((old.isStillFailing && oldNs > 0) || !hasGrown(oldNs, outageNs, TOLERANCE.outageNs + intervalOf(workload)))
      continue;
    return `requests of ${workload} fail for ${roughly(outageNs)} instead of ${roughly(oldNs)}`;
  }
  return undefined;
}

const hasGrown = (oldNs: number, nowNs: number, marginNs: number): boolean =>
  nowNs > oldNs * TOLERANCE.factor + marginNs;

function stateWords(cell: SavedCell): string {
  if (isUntested(cell)) return 'not tested';
  if (cell.state !== 'recovered') return cell.state.replace('-', ' ');
  return `back ${roughly(cell.recoveryNs ?? 0)} after the fault, with an outage of ${roughly(
    Math.max(0, ...cell.requests.map(({ outageNs }) => outageNs)),
  )}`;
}

/** Releases mask different parts of a check's name, so a mask in either name stands for any text. */
function isSameName(old: string, now: string): boolean {
  const covers = (masked: string, other: string): boolean =>
    new RegExp(
      `^${masked
        .split('***')
        .map((text) => RegExp.escape(text))
        .join('.+')}$`,
      's',
    ).test(other);
  return old === now || covers(old, now) || covers(now, old);
}
