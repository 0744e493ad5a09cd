// Server-sent events. The HTML Standard, section 9.2.6.

import { TextReader } from '@netreel/process';
import { MESSAGE_LENGTH_MAX, MESSAGE_TOO_LONG } from './plan.js';

export const USUAL_EVENT_TYPE = 'message';

/** The lines up to an empty one. Without data they are no event, but their id counts. */
export interface EventBlock {
  readonly data: string | undefined;
  readonly type: string;
  /** Undefined without an id field. An empty one resets the last event ID. */
  readonly id: string | undefined;
}

export class EventDecoder {
  private readonly reader = new TextReader();
  private line = '';
  /** A byte order mark at the start, or the line feed after a carriage return. */
  private skipped = '\ufeff';
  private data = '';
  private type = '';
  private id: string | undefined;

  constructor(private readonly deliver: (block: EventBlock) => void) {}

  /** Returns why the connection ends. */
  push(piece: Uint8Array): string | undefined {
    const text = this.reader.read(piece);
    if (text === '') return undefined;
    const lines = (this.line + text.slice(text[0] === this.skipped ? 1 : 0)).split(/\r\n?|\n/);
    this.skipped = text.endsWith('\r') ? '\n' : '';
    this.line = lines.pop()!;
    for (const line of lines) this.take(line);
    return this.line.length + this.data.length > MESSAGE_LENGTH_MAX ? MESSAGE_TOO_LONG : undefined;
  }

  private take(line: string): void {
    const [, field, value = ''] = /^([^:]*)(?:: ?(.*))?$/s.exec(line)!;
    if (field === 'data') this.data += `${value}\n`;
    if (field === 'event') this.type = value;
    if (field === 'id' && !value.includes('\0')) this.id = value;
    if (line !== '') return;
    const data = this.data === '' ? undefined : this.data.slice(0, -1);
    if ((data ?? this.id) !== undefined) this.deliver({ data, type: this.type || USUAL_EVENT_TYPE, id: this.id });
    this.data = this.type = '';
    this.id = undefined;
  }
}
