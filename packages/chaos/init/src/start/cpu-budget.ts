// Ends a trial in which one real program keeps the processor busy without end. The budget is measured, so it only
// ends the run between two windows, and changes nothing in its history.

import { EXIT, UserError } from '@netreel/errors';
import type { RunObserver } from '@netreel/lab';

const SETTING = 'NETREEL_INIT_CPU_SECONDS';
const DEFAULT_SECONDS = 600;
/** Answering a program's system calls is its cost too. More than this between two samples is other work of the lab. */
const OWN_MS_MAX = 250;

export class CpuBudget {
  private readonly seconds = budgetSeconds();
  private readonly usedMs = new Map<string, number>();
  private ownMs = ownCpuMs();
  private culprit: string | undefined = undefined;

  readonly computed: NonNullable<RunObserver['computed']> = (container, { program, cpuMs }) => {
    const name = `${container}'s program ${program}`;
    const before = this.ownMs;
    this.ownMs = ownCpuMs();
    // The CPU clock of a forked copy starts at 0.
    const answeringMs = Math.min(OWN_MS_MAX, Math.max(0, this.ownMs - before));
    const usedMs = (this.usedMs.get(name) ?? 0) + cpuMs + answeringMs;
    this.usedMs.set(name, usedMs);
    if (usedMs > this.seconds * 1000) this.culprit ??= name;
  };

  readonly enforce = (): void => {
    if (this.culprit === undefined) return;
    throw new UserError(
      EXIT.failed,
      `${this.culprit} kept the lab busy for ${this.seconds} s of CPU time, so init gave up. `
        + 'If it loops while it waits for something, let it sleep between its tries. '
        + `If it needs that long, set ${SETTING} to a higher number. `
        + 'With --no-trial, init writes a scenario without starting the project.',
    );
  };
}

function budgetSeconds(): number {
  const setting = process.env[SETTING]?.trim() ?? '';
  const seconds = setting === '' ? DEFAULT_SECONDS : Number(setting);
  if (seconds > 0) return seconds;
  throw new UserError(EXIT.wrong, `${SETTING} must be a number of seconds above 0, not ${JSON.stringify(setting)}`);
}

function ownCpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
