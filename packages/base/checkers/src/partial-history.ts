// A workload hands over its history in parts, so that what it has read counts even if its clients are ended.

import type { ClientHistory, ClientOperation } from './history.js';
import { decodeHistory, encodeHistory } from './history-text.js';

export interface HistoryPart extends ClientHistory {
  /** Its operations follow so many of the earlier parts' operations, and replace the rest of those. */
  readonly kept?: number;
  /** The final reads have come to an end, and the clients wait for an order. */
  readonly endsFinalReads?: true;
}

/** Takes the parts as JSON, and returns what the workload would have printed at the last one. */
export function joinHistoryParts(texts: readonly string[], isInterrupted: boolean): string {
  const parts: HistoryPart[] = texts.map(decodeHistory);
  let operations: ClientOperation[] = [];
  for (const part of parts) operations = operations.slice(0, part.kept ?? 0).concat(part.operations);
  operations.sort((a, b) => a.end - b.end);
  const { kept: _kept, endsFinalReads: _endsFinalReads, ...last } = parts.at(-1)!;
  return encodeHistory({ ...last, operations, ...(isInterrupted && { isInterrupted }) });
}
