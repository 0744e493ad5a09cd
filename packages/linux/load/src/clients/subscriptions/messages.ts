// Finds the events in what a server or a command sends to a reader.

import { deletionOf } from '@netreel/checkers';
import type { Json } from '@netreel/sim';
import { extracted, positionAt, shaped } from '../answer.js';
import type { ClientsPlan } from '../plan.js';
import type { MessageFormat } from './plan.js';

export interface FeedEvent {
  readonly position: string;
  readonly event: Json;
}

/** Where readers keep their cursors, what has no position is no event. Elsewhere all positions are empty. */
export function eventsIn(message: string, id: string | undefined, plan: ClientsPlan): FeedEvent[] {
  const { format, traits } = plan.feed!;
  return itemsOf(message, id, format).flatMap((item) => {
    const text = typeof item === 'string' ? item : JSON.stringify(item);
    const position = traits.cursor ? '' : positionAt(format.position ? text : (id ?? ''), format.position, plan);
    if (position === undefined) return [];
    const value = shaped(extracted(text, format.value) ?? null, plan);
    const key = value === null && format.key ? shaped(extracted(text, format.key) ?? null, plan) : null;
    const deleted = JSON.stringify(key).match(/\d+/g)?.at(-1);
    return [{ position, event: deleted === undefined ? value : deletionOf(Number(deleted)) }];
  });
}

/** A server-sent event without a value still moves the reader to its id. */
export function positionOnly(id: string | undefined, plan: ClientsPlan): FeedEvent[] {
  const { format, traits } = plan.feed!;
  const position = format.position || traits.cursor ? undefined : positionAt(id ?? '', undefined, plan);
  return position === undefined ? [] : [{ position, event: null }];
}

/** A message is one event, or has a list of them. */
export function itemsOf(message: string, id: string | undefined, format: MessageFormat): Json[] {
  const isList = format.events !== undefined || (message.startsWith('[') && id === undefined);
  return isList ? [extracted(message, format.events) ?? []].flat() : [message];
}
