// Records as a run with secrets shows them. No mask finds a part of a secret, so nothing is cut before it is masked.

import { type FieldDifference, type NodeNames, historyCodec, recordDifferences } from '@netreel/protocol';
import { outputMask, withoutSentInput } from '@netreel/share';
import type { HistoryRecord } from '@netreel/sim';
import { withoutPayload } from '@netreel/views';

const MASKED = '(masked)';

/** A secret can be cut anywhere between two packets, or two keys. */
export function withoutStreams(record: HistoryRecord): HistoryRecord {
  const headers = withoutPayload(record);
  const body = withoutSentInput(headers.body);
  return body === headers.body ? headers : { ...headers, body };
}

/** A record, or its fields, with every text masked. */
export const maskedFields = <T>(fields: T): T => outputMask.mask(fields, ['type']);

/** If the records differ only in what is not shown, the fields are named without their values. */
export function maskedDifferences(first: HistoryRecord, second: HistoryRecord, names: NodeNames): FieldDifference[] {
  const fields = recordDifferences(first, second, historyCodec, names);
  if (fields.length === 0) return fields;
  const [one, other] = [first, second].map((each) => (outputMask.describe() ? withoutStreams(each) : each));
  const shown = recordDifferences(one!, other!, historyCodec, names, maskedFields);
  return shown.length > 0 ? shown : fields.map(({ field }) => ({ field, first: MASKED, second: MASKED }));
}
