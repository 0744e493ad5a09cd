// The four questions that a drill asks about each run, and how their answers are merged.

import { DRILL_PROPERTIES } from '@netreel/scenario';

export type Property = (typeof DRILL_PROPERTIES)[number];

export interface PropertyVerdict {
  readonly state: 'held' | 'failed' | 'unknown';
  readonly reason: string;
  /** It is unknown because of the fault. Without a fault, the drill can check it. */
  readonly isBlocked?: true;
  /** In a table, if it failed: the services of the findings that are not accepted. */
  readonly services?: readonly string[];
  /** In a table: that of the variant which gave the reason, if the cell's own has another one. */
  readonly action?: string;
}

export type Verdicts = Readonly<Record<Property, PropertyVerdict>>;

/** What one judge says about one property. */
export interface PartialVerdict extends PropertyVerdict {
  readonly property: Property;
}

export const held = (property: Property, reason: string): PartialVerdict => ({ property, state: 'held', reason });

export const unknown = (property: Property, reason: string): PartialVerdict => ({ property, state: 'unknown', reason });

export const blocked = (property: Property, reason: string): PartialVerdict => ({
  ...unknown(property, reason),
  isBlocked: true,
});

export const byProperty = (verdictOf: (property: Property) => PropertyVerdict): Verdicts =>
  Object.fromEntries(DRILL_PROPERTIES.map((property) => [property, verdictOf(property)])) as Verdicts;

/** A property holds only if some judge has seen it hold, and none says otherwise. */
export function mergeVerdicts(parts: readonly PartialVerdict[]): Verdicts {
  return byProperty((property) => {
    const own = parts.filter((each) => each.property === property);
    const { state, reason, isBlocked } = worstVerdict(own) ?? unknown(property, `no workload checks its ${property}`);
    return { state, reason, ...(isBlocked && { isBlocked }) };
  });
}

/** The first of the worst. */
export function worstVerdict(verdicts: readonly PropertyVerdict[]): PropertyVerdict | undefined {
  return (
    verdicts.find(({ state }) => state === 'failed')
    ?? verdicts.find(({ isBlocked }) => isBlocked)
    ?? verdicts.find(({ state }) => state === 'unknown')
    ?? verdicts[0]
  );
}
