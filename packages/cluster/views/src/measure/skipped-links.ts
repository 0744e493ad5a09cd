// Says when a figure rests on clients of a router that no link names, and that is thus next to every host.

import { adviceToLinkRouter } from '@netreel/host';
import type { LabSpec } from '@netreel/sim';
import type { Availability, StepResult } from '@netreel/world';
import { type CaveatGroup, mergeCaveats } from '../caveats.js';
import { type Span, lengthOf, timeCovered, unionOf } from './meter.js';

/** A shorter step, such as a test that a server is up, does not shape a figure. */
const NOTABLE_SHARE = 0.25;

/** `skips` are the times in which the router's clients sent past links. */
export function skippedLinkCaveats(
  lab: LabSpec,
  skips: readonly Span[],
  results: readonly StepResult[],
  figures: readonly { readonly name: string; readonly periods: readonly Span[] }[],
  latencyChecks: readonly Availability[],
): readonly CaveatGroup[] {
  const steps = results
    .flatMap(({ step, startedAt: from, endedAt: until }) =>
      step.kind === 'command' && step.host === 'router' ? [{ from, until, workload: step.workload?.name }] : [],
    )
    .filter(({ from, until }) => skips.some((skip) => skip.from <= until && skip.until >= from));
  const detail = `traffic of router bypassed the hosts' links, which changes a figure; ${adviceToLinkRouter(lab)}`;
  const skipping = unionOf([...steps, ...skips]);
  const shaped = figures.filter(({ periods }) => timeCovered(periods, skipping) > NOTABLE_SHARE * lengthOf(periods));
  const checked = latencyChecks.filter(({ of }) => steps.some(({ workload }) => workload === of));
  const names = [...shaped.map(({ name }) => name), ...checked.map(({ of }) => `availability of ${of}`)];
  return mergeCaveats(names.map((name) => ({ kind: 'no-effect', detail, subjects: [name], count: 1 })));
}
