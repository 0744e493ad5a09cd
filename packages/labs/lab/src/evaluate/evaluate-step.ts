// Whether the command of a step has ended as expected.

import { SKIPPED_COMMAND } from '@netreel/sim';
import { type Cause, type Check, stepIdOf, withoutNumbers } from '@netreel/views';
import { type StepResult, mismatchesOf } from '@netreel/world';
import { stepNameOf, skipText } from '../outcome.js';

const SKIPPED = { reason: 'a stand-in exits with 0 whatever it is asked', remedy: SKIPPED_COMMAND.remedy };

export function evaluateStep(result: StepResult, complaints: readonly string[]): Check {
  const subject = { kind: 'step', step: stepIdOf(result), rule: stepNameOf(result) } as const;
  const { endedAt: at, skipped } = result;
  const ended = { subject, at, ...(skipped && { skipped }) };
  if (complaints.length > 0)
    return { ...ended, state: 'failed', cause: causeOf(result), detail: complaints.join('; ') };
  if (skipped) return { ...ended, state: 'undecided', detail: skipText(result), doubt: SKIPPED };
  return { subject, state: 'passed' };
}

/** The unmet expectations, each with the last line of output. Earlier lines vary between runs. */
function causeOf(result: StepResult): Cause {
  const { step, stdout, stderr } = result;
  const unmet = mismatchesOf(step.kind === 'command' ? step.expect : undefined, result).map(({ of, expected }) => {
    const text = (of === 'stdout' ? stdout : stderr).trim();
    const last = withoutNumbers(text.slice(text.lastIndexOf('\n') + 1));
    const exit = of === 'exit' ? `exit ${result.exit}` : expected;
    return last === '' ? exit : `${exit}, at last: ${last}`;
  });
  return { id: 'expectation', signature: unmet.join('; ') };
}
