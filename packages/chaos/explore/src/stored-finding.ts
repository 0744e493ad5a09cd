// A finding as it is stored. Only the search knows the secrets of its env files, folders and variables.

import { maskedScenario } from '@netreel/scenario';
import type { ReportRedaction } from '@netreel/share';
import type { FindingRecord } from './search-record.js';

/** Its scenario has to run, so that stays whole, and `hasSecrets` says whether it may be shown. */
export function storedFinding(finding: FindingRecord, redaction: Pick<ReportRedaction, 'mask'>): FindingRecord {
  const { name, file, scenario, movedScenario, ...rest } = finding;
  const mask = (text: string): string => redaction.mask(text);
  const hasSecrets = mask(maskedScenario(scenario, mask)) !== scenario;
  return { ...redaction.mask(rest), name, file, scenario, ...(movedScenario && { movedScenario }), hasSecrets };
}
