// A terminal's line discipline: typed input is echoed, edited and split into lines, and some keys send signals.
// termios(3), with the settings of a new pseudo-terminal.

import type { Signal, TerminalView, TextSource } from './contract.js';
import { distinctFromWait } from './text-stream.js';

const ERASE = '\x7f';
const KILL_LINE = '\x15';
const ERASE_WORD = '\x17';
const END_OF_FILE = '\x04';
const KEYS: ReadonlyMap<string, Signal> = new Map([['\x03', 'SIGINT'], ['\x1c', 'SIGQUIT'], ['\x1a', 'SIGTSTP']]);
/** N_TTY_BUF_SIZE. Characters typed beyond it in one line are lost. */
const LINE_MAX = 4095;

/** Marks a Ctrl-D in the typed input. */
const END = Symbol('end of file');

export interface TerminalPort {
  /** Writes to the terminal's screen. */
  readonly show: (text: string) => void;
  readonly signal: (signal: Signal) => void;
}

export class Terminal implements TextSource, TerminalView {
  onReadable: (() => void) | undefined = undefined;
  echo = true;
  lineEditing = true;
  keySignals = true;
  /** OPOST with ONLCR: a new line begins in the first column. */
  mapsNewline = true;
  /** ICRNL. Unless it is set, Return is a newline for as long as the terminal is not raw. */
  mapsReturn: boolean | undefined = undefined;
  /** Job control: takes the terminal's signals in place of the port, for the process group in the foreground. */
  signalForeground: ((signal: Signal) => void) | undefined = undefined;
  /** The line that is being typed. */
  private line: string[] = [];
  /** The input that is ready to be read. */
  private readonly typed: (string | typeof END)[] = [];

  constructor(private readonly port: TerminalPort, public rows = 24, public columns = 80) {}

  /** Whether a read would not wait. */
  get hasInput(): boolean { return this.typed.length > 0; }

  write(text: string): void {
    this.port.show(this.mapsNewline ? text.replaceAll('\n', '\r\n') : text);
  }

  type(text: string): void {
    const mapsReturn = this.mapsReturn ?? (this.lineEditing || this.keySignals);
    for (const key of text) this.key(key === '\r' && mapsReturn ? '\n' : key);
  }

  /** Makes the line that is being typed readable, as the end of canonical mode does. */
  releaseLine(): void {
    if (this.line.length > 0) this.hand(this.line.splice(0).join(''));
  }

  /** tcflush(3). */
  discardInput(): void {
    this.line = [];
    this.typed.splice(0);
  }

  resize(rows: number, columns: number): void {
    if (rows === this.rows && columns === this.columns) return;
    this.rows = rows;
    this.columns = columns;
    (this.signalForeground ?? this.port.signal)('SIGWINCH');
  }

  private key(key: string): void {
    const signal = this.keySignals ? KEYS.get(key) : undefined;
    if (signal !== undefined) {
      if (this.echo) this.port.show(caret(key));
      // Without job control, Ctrl-Z stops nothing and is only echoed.
      if (signal === 'SIGTSTP' && this.signalForeground === undefined) return;
      this.discardInput();
      (this.signalForeground ?? this.port.signal)(signal);
    } else if (!this.lineEditing) {
      this.show(key);
      this.hand(key);
    } else {
      this.edit(key);
    }
  }

  private edit(key: string): void {
    switch (key) {
      case ERASE:
        this.eraseLast();
        return;
      case ERASE_WORD:
        while (/\s/.test(this.line.at(-1) ?? '')) this.eraseLast();
        while (/\S/.test(this.line.at(-1) ?? '')) this.eraseLast();
        return;
      case KILL_LINE:
        while (this.line.length > 0) this.eraseLast();
        return;
      case END_OF_FILE:
        if (this.line.length === 0) this.typed.push(END);
        else this.typed.push(this.line.splice(0).join(''));
        this.onReadable?.();
        return;
      case '\n':
        this.show(key);
        this.hand(`${this.line.splice(0).join('')}\n`);
        return;
      default:
        if (this.line.length >= LINE_MAX) return;
        this.line.push(key);
        this.show(key);
    }
  }

  private eraseLast(): void {
    const key = this.line.pop();
    if (key === undefined || !this.echo) return;
    this.port.show('\b \b'.repeat(isControl(key) ? 2 : 1));
  }

  private show(key: string): void {
    if (!this.echo) return;
    this.port.show(key === '\n' ? '\r\n' : isControl(key) ? caret(key) : key);
  }

  private hand(text: string): void {
    this.typed.push(text);
    this.onReadable?.();
  }

  // --- TextSource. An end of file is read once; the next read waits for more input. ---

  takeLine(): { readonly line: string } | 'wait' | undefined {
    let text = '';
    for (const [place, piece] of this.typed.entries()) {
      if (piece === END) {
        this.typed.splice(0, place + 1);
        return text === '' ? undefined : { line: text };
      }
      const cut = piece.indexOf('\n');
      if (cut < 0) {
        text += piece;
        continue;
      }
      const rest = piece.slice(cut + 1);
      this.typed.splice(0, place + 1, ...(rest === '' ? [] : [rest]));
      return { line: text + piece.slice(0, cut) };
    }
    return 'wait';
  }

  takeSome(length?: (text: string) => number): string | 'wait' | undefined {
    const piece = this.typed.shift();
    if (typeof piece !== 'string') return piece === END ? undefined : 'wait';
    const text = distinctFromWait(piece.slice(0, length?.(piece)));
    if (text.length < piece.length) this.typed.unshift(piece.slice(text.length));
    return text;
  }

  takeAll(): { readonly text: string } | 'wait' {
    const end = this.typed.indexOf(END);
    if (end < 0) return 'wait';
    return { text: this.typed.splice(0, end + 1).slice(0, -1).join('') };
  }

  /** Does nothing, because another process may go on reading. */
  abandon(): void {}
}

function isControl(key: string): boolean {
  return (key < ' ' && key !== '\t') || key === ERASE;
}

/** ECHOCTL: `^C`. */
function caret(key: string): string {
  return `^${String.fromCharCode(key.charCodeAt(0) ^ 0x40)}`;
}
