// From a scenario that has been read to the task that runs it.

import type { RunTask } from '@netreel/queue';
import { ReportRedaction, missedFolders, unusedEntries } from '@netreel/share';
import type { Scenario } from '@netreel/world';
import { mustKeepSecrets } from '../remote/leaving.js';
import type { RunRequest } from './request.js';

/** Tells of what has no effect, and refuses to send secrets away unasked. Returns what masks the reports. */
export function admit(
  file: string,
  scenario: Scenario,
  request: RunRequest,
  notice: (text: string) => void,
): ReportRedaction {
  [...missedFolders(file, scenario), ...unusedEntries(scenario)].forEach(notice);
  const redaction = new ReportRedaction(scenario);
  mustKeepSecrets(redaction, request);
  return redaction;
}

export const taskOf = (
  { scenario: { name, lab }, text }: { readonly scenario: Scenario; readonly text: string },
  { mode = 'embedded', maxHistory }: RunRequest,
): Omit<RunTask, 'steps'> => ({ kind: 'run', name, lab, text, mode, historyBytesMax: maxHistory });
