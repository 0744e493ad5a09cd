// The progress line of a long command. It is redrawn in place on a terminal, and printed at intervals elsewhere.

import type { CommandContext } from '../command/context.js';
import { visible } from './visible.js';

const BAR = 24;
const EIGHTHS = ['', '▏', '▎', '▍', '▌', '▋', '▊', '▉'];

/** A progress bar filled to `share`, from 0 to 1. */
export function bar(share: number, width = BAR): string {
  const eighths = Math.round(Math.min(Math.max(share, 0), 1) * width * 8);
  return `${'█'.repeat(Math.floor(eighths / 8))}${EIGHTHS[eighths % 8]}`.padEnd(width, '░');
}

/** Extrapolates the remaining time from the `share` of the work that took `wallMs`. */
export function timeLeft(share: number, wallMs: number): string {
  const seconds = Math.ceil(wallMs * (1 - share) / Math.max(share, 1e-6) / 1000);
  if (seconds < 100) return `${seconds} s left`;
  return seconds < 6_000 ? `${Math.round(seconds / 60)} min left` : `${(seconds / 3600).toFixed(1)} h left`;
}

export class ProgressLine {
  private readonly terminal = process.stderr.isTTY === true;
  private lastMs = this.terminal ? 0 : Date.now();
  private isShown = false;

  constructor(private readonly context: CommandContext) {}

  /** Calls `text` only if the line is due for an update. */
  show(text: () => string): void {
    const now = Date.now();
    if (now - this.lastMs < (this.terminal ? 100 : 10_000)) return;
    this.lastMs = now;
    this.isShown = true;
    this.replace(this.terminal ? text() : `${text()}\n`);
  }

  /** Prints a permanent line above the progress line. */
  tell(text: string): void {
    this.replace(`${text}\n`);
  }

  end(): void {
    if (this.terminal && this.isShown) this.replace('');
    this.isShown = false;
  }

  private replace(text: string): void {
    this.context.raw.err(`${this.terminal ? '\r\u001b[K' : ''}${visible(text)}`);
  }
}
