// Prints records as they are stored, for `events` and `tail`. A secret can be cut anywhere between two packets, so a
// run that has any shows no payloads.

import { withoutStreams } from '@netreel/lab';
import { describeRecord, historyCodec, recordToJson } from '@netreel/protocol';
import { outputMask } from '@netreel/share';
import type { HistoryRecord } from '@netreel/sim';
import type { Placed } from '@netreel/views';
import type { CommandContext } from '../context.js';

const KEYWORD_FIELDS = ['node', 'target', 'type'];

const bare = ({ node, record }: Placed): Placed => ({ node, record: withoutStreams(record) });

export class RecordPrinter {
  /** Whether payloads are left out. */
  isBare = false;

  constructor(
    private readonly context: CommandContext,
    private readonly names: readonly string[],
    private readonly isJson: boolean,
  ) {
    this.noteSecrets();
  }

  async print(batch: readonly Placed[]): Promise<void> {
    const { context, names } = this;
    // A lab that is running has had further inputs since its run was opened.
    for (const { record } of batch) if (outputMask.learn(record)) this.noteSecrets();
    const shown = this.isBare ? batch.map(bare) : batch;
    if (this.isJson) {
      context.jsonLines(
        shown.map(({ node, record }) => ({ node: names[node], ...recordToJson(record, historyCodec, names) })),
        KEYWORD_FIELDS,
      );
    } else {
      // A line shortens its fields and joins its lists, after which a password may have lost its place.
      const describe = (record: HistoryRecord): string => describeRecord(record, historyCodec, names);
      const lineOf = ({ node, record }: Placed): string =>
        `${names[node]!.padEnd(8)} ${outputMask.format(record, describe, KEYWORD_FIELDS)}\n`;
      context.out(shown.map(lineOf).join(''));
    }
    await context.taken();
  }

  private noteSecrets(): void {
    const secrets = this.isBare ? undefined : outputMask.describe();
    if (secrets === undefined) return;
    this.isBare = true;
    if (this.isJson) this.context.notice(`masked ${secrets}, and omitted payloads; --with-secrets keeps them`);
  }
}
