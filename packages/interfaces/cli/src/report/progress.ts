// The progress line of a long command. It is redrawn in place on a terminal, and printed at intervals elsewhere,
// where it repeats neither an unchanged line nor what it has said of a busy service.

import { setBusyProgramListener } from '@netreel/lab';
import { visible } from '@netreel/text';
import type { CommandContext } from '../command/context.js';

const BAR = 24;
const EIGHTHS = ['', '▏', '▎', '▍', '▌', '▋', '▊', '▉'];
/** How long a busy program stays on the line after its last report. */
const BUSY_SHOWN_MS = 2000;
/** A terminal that is too narrow for the status and a busy program shows them in turns of this length. */
const TURN_MS = 2000;

/** A progress bar filled to `share`, from 0 to 1. */
export function bar(share: number, width = BAR): string {
  const eighths = Math.round(Math.min(Math.max(share, 0), 1) * width * 8);
  return `${'█'.repeat(Math.floor(eighths / 8))}${EIGHTHS[eighths % 8]}`.padEnd(width, '░');
}

/** Extrapolates the remaining time from the `share` of the work that took `wallMs`. */
export function timeLeft(share: number, wallMs: number): string {
  const seconds = Math.ceil((wallMs * (1 - share)) / Math.max(share, 1e-6) / 1000);
  if (seconds < 100) return `${seconds} s left`;
  return seconds < 6_000 ? `${Math.round(seconds / 60)} min left` : `${(seconds / 3600).toFixed(1)} h left`;
}

export class ProgressLine {
  private readonly terminal = process.stderr.isTTY === true;
  private lastMs = this.terminal ? 0 : Date.now();
  private isShown = false;
  private status = (): string => '';
  private busy = { line: '', untilMs: 0 };
  /** The last printed line about a busy service. */
  private printed = '';
  private lastLine = '';

  constructor(private readonly context: CommandContext) {}

  /** A line that also names a service which computes while virtual time hardly moves. */
  static withBusyPrograms(context: CommandContext): ProgressLine {
    const progress = new ProgressLine(context);
    setBusyProgramListener((program) => {
      if (progress.printed === program.line) return;
      progress.busy = { ...program, untilMs: Date.now() + BUSY_SHOWN_MS };
      progress.show(progress.status);
    });
    return progress;
  }

  /** Calls `text` only if the line is due for an update. */
  show(text: () => string): void {
    this.status = text;
    const now = Date.now();
    if (now - this.lastMs < (this.terminal ? 100 : 10_000)) return;
    this.lastMs = now;
    this.isShown = true;
    const line = this.textAt(now);
    if (!this.terminal && line === this.lastLine) return;
    this.lastLine = line;
    this.replace(this.terminal ? line : `${line}\n`);
    if (!this.terminal && now < this.busy.untilMs) this.printed = this.busy.line;
  }

  /** Prints a permanent line above the progress line. */
  tell(text: string): void {
    this.replace(`${text}\n`);
  }

  end(): void {
    if (this.terminal && this.isShown) this.replace('');
    this.isShown = false;
  }

  private textAt(nowMs: number): string {
    const parts = [this.status(), nowMs < this.busy.untilMs ? this.busy.line : ''].filter((part) => part !== '');
    const whole = parts.join('; ');
    // A line that wraps cannot be redrawn in place.
    const width = (process.stderr.columns || Infinity) - 1;
    if (whole.length <= width) return whole;
    return parts[Math.floor(nowMs / TURN_MS) % parts.length]!.slice(0, width);
  }

  private replace(text: string): void {
    this.context.raw.err(`${this.terminal ? '\r\u001b[K' : ''}${visible(text)}`);
  }
}
