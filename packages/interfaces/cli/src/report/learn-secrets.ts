// Tells a redaction of the secrets that a recorded run's inputs have brought.

import type { HistoryRecord } from '@netreel/sim';
import type { Placed } from '@netreel/views';

export async function learnSecrets(
  redaction: { learn(record: HistoryRecord): void },
  batches: AsyncIterable<readonly Placed[]>,
): Promise<void> {
  for await (const batch of batches) for (const { record } of batch) redaction.learn(record);
}
