// netreel export --otlp: the calls between a run's services, as spans.

import type { Call } from '@netreel/host';
import { watchCalls } from '@netreel/lab';
import type { Journal } from '@netreel/runtime';
import type { Redaction } from '@netreel/share';
import type { LabSpec, SimTime } from '@netreel/sim';
import { otlpOf } from '@netreel/views';
import { EXIT, UserError } from '@netreel/errors';

/** A text has about 500 bytes for each, and V8 makes none above 512 MB. */
const CALLS_MAX = 500_000;

export async function otlpText(
  journal: Journal,
  run: string,
  lab: LabSpec,
  { from, upTo }: { readonly from: SimTime; readonly upTo: SimTime },
  redaction: Redaction | undefined,
): Promise<string> {
  const calls: Call[] = [];
  const add = (call: Call): void => {
    if (call.startedAt < from || call.startedAt > upTo || calls.length > CALLS_MAX) return;
    calls.push(redaction === undefined ? call : { ...call, path: redaction.mask(call.path) });
  };
  await watchCalls(journal, run, [{ add }]);
  if (calls.length === 0) throw new UserError(EXIT.missing, `no program of ${run} made a call in that time`);
  if (calls.length > CALLS_MAX)
    throw new UserError(EXIT.wrong, `${run} has more than ${CALLS_MAX} calls; choose a part by --from and --to`);
  return `${JSON.stringify(otlpOf(run, lab, calls))}\n`;
}
