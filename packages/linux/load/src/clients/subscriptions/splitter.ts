// Splits a stream of text into messages. A message is a line, or JSON that is indented over several lines.

import { parseJson } from '@netreel/text';
import { MESSAGE_LENGTH_MAX, MESSAGE_TOO_LONG } from '../../stream/plan.js';
import { itemsOf } from './messages.js';
import type { Listener, MessageFormat } from './plan.js';

/** A message of this length is no heartbeat, and may take a while to arrive. */
const LONG_MESSAGE_LENGTH = 16_384;

export class MessageSplitter {
  private line = '';
  private json = '';

  constructor(
    private readonly format: MessageFormat,
    private readonly listener: Pick<Listener, 'take' | 'awaitRest' | 'hangUp'>,
  ) {}

  private get pendingLength(): number {
    return this.json.length + this.line.length;
  }

  push(text: string): void {
    const lines = text.split('\n');
    lines[0] = this.line + lines[0]!;
    this.line = lines.pop()!;
    for (const line of lines) this.take(line);
    if (this.pendingLength > LONG_MESSAGE_LENGTH) this.listener.awaitRest();
    if (this.pendingLength > MESSAGE_LENGTH_MAX) this.takeCompleteEvents();
    if (this.pendingLength <= MESSAGE_LENGTH_MAX) return;
    this.json = this.line = '';
    this.listener.hangUp(MESSAGE_TOO_LONG);
  }

  /** Only for an answer that is complete, since a part of a number would be another number. */
  end(): void {
    const rest = (this.json + this.line).trim();
    if (rest !== '') this.listener.take(rest);
  }

  private take(line: string): void {
    const isOpen =
      this.json === ''
        ? /^[[{](.*[[{,])?$/.test(line.trim())
        : !/^[\]}]/.test(line) || parseJson(this.json + line) === undefined;
    const message = this.json + line;
    this.json = isOpen ? `${message}\n` : '';
    if (!isOpen && message.trim() !== '') this.listener.take(message.trim());
  }

  /** A backlog may come as one list of any length, as etcd's does. Its complete items become a message of their own. */
  private takeCompleteEvents(): void {
    const text = (this.json + this.line).trimStart();
    const list = longestListIn(text);
    if (list === undefined) return;
    const head = text.slice(0, list.start);
    const emptied = head + list.closing;
    // Both parts have the head, so an event in it would come twice. That also rules out a list inside an event.
    if (parseJson(emptied) === undefined || itemsOf(emptied, undefined, this.format).length > 0) return;
    this.listener.take(text.slice(0, list.lastComma) + list.closing);
    const rest = head + text.slice(list.lastComma + 1);
    this.json = rest.slice(0, rest.lastIndexOf('\n') + 1);
    this.line = rest.slice(this.json.length);
  }
}

/** A list or an object. */
interface Brackets {
  /** The offset behind the opening one. */
  readonly start: number;
  /** The brackets that close it and all around it. */
  readonly closing: string;
}

interface List extends Brackets {
  /** The offset of the last comma between its items. */
  readonly lastComma: number;
}

/** In incomplete JSON: the list with the most text before its last comma. It may be closed already. */
function longestListIn(text: string): List | undefined {
  const open: Brackets[] = [];
  let longest: List | undefined;
  let isInString = false;
  for (let at = 0; at < text.length; at++) {
    const sign = text[at];
    const inner = open.at(-1);
    if (sign === '"') isInString = !isInString;
    else if (isInString) at += sign === '\\' ? 1 : 0;
    else if (sign === ']' || sign === '}') open.pop();
    else if (sign === '[' || sign === '{')
      open.push({ start: at + 1, closing: (sign === '[' ? ']' : '}') + (inner?.closing ?? '') });
    else if (sign === ',' && inner?.closing[0] === ']') {
      if (longest === undefined || at - inner.start > longest.lastComma - longest.start)
        longest = { ...inner, lastComma: at };
    }
  }
  return longest;
}
