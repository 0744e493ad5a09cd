// A search's record without its secrets.

import type { SearchRecord } from '@netreel/explore';
import { maskedScenario } from '@netreel/scenario';
import type { ReportRedaction } from '@netreel/share';

/** A finding's scenario would not run with a mask in it, so one with a secret is left out. */
export function maskedSearch(search: SearchRecord, redaction: Pick<ReportRedaction, 'mask'>): SearchRecord {
  const mask = (text: string): string => redaction.mask(text);
  return redaction.mask({
    ...search,
    findings: search.findings.map(({ movedScenario, ...finding }) =>
      mask(maskedScenario(finding.scenario, mask)) === finding.scenario
        ? { ...finding, ...(movedScenario !== undefined && { movedScenario }) }
        : { ...finding, scenario: '' },
    ),
  });
}
