// A search's record without its secrets.

import type { SearchRecord } from '@netreel/explore';
import type { ReportRedaction } from '@netreel/share';

/** A finding's scenario would not run with a mask in it, so one with a secret is left out. */
export const maskedSearch = (search: SearchRecord, redaction: Pick<ReportRedaction, 'mask'>): SearchRecord =>
  redaction.mask({
    ...search,
    findings: search.findings.map(({ movedScenario, ...finding }) =>
      finding.hasSecrets === true || redaction.mask(finding.scenario) !== finding.scenario
        ? { ...finding, scenario: '' }
        : { ...finding, ...(movedScenario !== undefined && { movedScenario }) },
    ),
  });
