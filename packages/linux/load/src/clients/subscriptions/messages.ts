// Finds the events in what a server or a command sends to a reader.

import { deletionOf } from '@netreel/checkers';
import type { Json } from '@netreel/sim';
import { parseJson } from '@netreel/text';
import { MESSAGE_LENGTH_MAX, MESSAGE_TOO_LONG } from '../../stream/plan.js';
import { extracted, positionAt, shaped } from '../answer.js';
import type { ClientsPlan } from '../plan.js';

/** A message is a line, or JSON that is indented over several lines. */
export class MessageSplitter {
  private line = '';
  private json = '';

  constructor(private readonly deliver: (message: string) => void) {}

  /** Returns why the connection ends. */
  push(text: string): string | undefined {
    const lines = (this.line + text).split(/\r?\n/);
    this.line = lines.pop()!;
    for (const line of lines) this.take(line);
    return this.line.length + this.json.length > MESSAGE_LENGTH_MAX ? MESSAGE_TOO_LONG : undefined;
  }

  /** Only for an answer that is complete, since a part of a number would be another number. */
  end(): void {
    const rest = (this.json + this.line).trim();
    if (rest !== '') this.deliver(rest);
  }

  private take(line: string): void {
    const isOpen =
      this.json === ''
        ? /^[[{](.*[[{,])?$/.test(line.trim())
        : !/^[\]}]/.test(line) || parseJson(this.json + line) === undefined;
    const message = this.json + line;
    this.json = isOpen ? `${message}\n` : '';
    if (!isOpen && message.trim() !== '') this.deliver(message.trim());
  }
}

export interface FeedEvent {
  readonly position: string;
  readonly event: Json;
}

/** What has no position, such as a heartbeat, is no event. */
export function eventsIn(message: string, id: string | undefined, plan: ClientsPlan): FeedEvent[] {
  const { format } = plan.feed!;
  const isList = format.events !== undefined || (message.startsWith('[') && id === undefined);
  const items = isList ? [extracted(message, format.events) ?? []].flat() : [message];
  return items.flatMap((item) => {
    const text = typeof item === 'string' ? item : JSON.stringify(item);
    const position = positionAt(format.position ? text : (id ?? ''), format.position, plan);
    if (position === undefined) return [];
    const value = shaped(extracted(text, format.value) ?? null, plan);
    const key = value === null && format.key ? shaped(extracted(text, format.key) ?? null, plan) : null;
    const deleted = JSON.stringify(key).match(/\d+/g)?.at(-1);
    return [{ position, event: deleted === undefined ? value : deletionOf(Number(deleted)) }];
  });
}
