// netreel why RUN: what the run's failed checks need, proved by repeating it, and what its requests waited for.

import { indentedCause, waitLines } from '@netreel/reports';
import { explainRun } from '@netreel/requests';
import { visible } from '@netreel/text';
import { conclusionOf } from '@netreel/views';
import type { CommandContext } from '../context.js';
import type { WhyOptions } from './why.js';

const UNREPRODUCED = '      no cause is known, since a repetition of the run does not fail this check alike';
const NOTHING_NEEDED = '      it needs no fault, no known bug of Docker, and none of the last commands';

export async function whyFailedCommand(context: CommandContext, reference: string, options: WhyOptions): Promise<void> {
  const { run, checks, timelines } = await explainRun(context, reference, options);
  const { failed } = conclusionOf(checks);
  if (options.json === true) return context.json({ run, checks: failed, timelines });
  const lines = failed.flatMap((check) => {
    const { name, detail, cause } = check;
    const remark = cause === undefined ? [UNREPRODUCED] : cause.suspects.length === 0 ? [NOTHING_NEEDED] : [];
    return [`✗ ${visible(`${name}: ${detail}`)}`, ...remark, ...indentedCause(check)];
  });
  const verdict = failed.length === 0 ? [`no check of ${run} has failed`] : lines;
  context.out(`${[...verdict, ...waitLines(run, timelines)].join('\n')}\n`);
}
