// What crossed the underlay in a span, as a capture file for Wireshark.

import { recordsInOrder, withPayloads } from '@netreel/lab';
import { capturedFrames, captureHead, isFrame } from '@netreel/views';
import type { CaptureFile } from './api.js';
import type { RunSource, ServedRun } from './runs.js';

/** Longer ones are written by `netreel export --pcapng`. */
const BYTES_MOST = 64 * 1024 * 1024;

/** Undefined when the span holds more than a page takes. */
export async function captureOf({ opened: { manifest: { run }, lab } }: ServedRun, { journal }: RunSource, from: number,
  upTo: number): Promise<CaptureFile | undefined> {
  const blocks = [...captureHead(lab)];
  let sizeBytes = 0;
  const records = recordsInOrder(journal, run, lab, { from, upTo });
  for await (const batch of withPayloads(journal, run, records, { wanted: isFrame })) {
    for (const block of capturedFrames(lab, batch)) {
      blocks.push(block);
      sizeBytes += block.length;
    }
    if (sizeBytes > BYTES_MOST) return undefined;
  }
  return { name: `${run}.pcapng`, base64: Buffer.concat(blocks).toString('base64') };
}
