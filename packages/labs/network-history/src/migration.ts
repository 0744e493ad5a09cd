// Releases up to 0.10.0 stored the file of a link's trace as it was, and ignored parts that have a meaning today.

import { isCarried } from './carried.js';
import { isIperf } from './readers/iperf.js';
import { answerIn, headerIn, lossIn } from './readers/ping-lines.js';
import { isPingOutput } from './readers/ping.js';
import { otherPartsOf } from './readers/table.js';

const KEYS_OF_DIRECTIONS = /"(?=(?:sum_bidir_reverse|streams)"\s*:)/g;
const START_EVENT = /^\s*\{\s*"event":\s*"start"/;

/** A stored trace without those parts, for which a file is refused. */
export function migratedTrace(text: string): string {
  if (isCarried(text)) return text;
  const lines = text.split(/\r\n?|\n/);
  if (isPingOutput(text)) return probeLines(lines).join('\n');
  if (isIperf(text)) {
    // The tests of a stream counted as one, with the settings of the last.
    const starts = lines.filter((line) => START_EVENT.test(line));
    const events = lines.filter((line) => !START_EVENT.test(line));
    return [...starts.slice(-1), ...events].join('\n').replace(KEYS_OF_DIRECTIONS, '"unread_');
  }
  const other = otherPartsOf(text);
  if (other === undefined) return text;
  const { line, cells } = other.header;
  for (const cell of cells)
    lines[line - 1] = lines[line - 1]!.replace(
      new RegExp(String.raw`(?<=(?:^|[,;|"\s]))${RegExp.escape(cell)}(?=\s*(?:[,;|"\t]|$)| )`),
      'note',
    );
  for (const empty of other.lines) lines[empty - 1] = '';
  return lines.join('\n');
}

/** Each probe without an answer counted as lost, and a summary only gave the last one's number. */
function probeLines(lines: readonly string[]): string[] {
  const isFromZero = /eq=0 /.test(lines.find((line) => answerIn(line)) ?? '');
  return lines.flatMap((line) => {
    const sent = /^(\d+) packets transmitted/.exec(line)?.[1];
    if (sent !== undefined) return `no answer yet for icmp_seq=${(Number(sent) - Number(isFromZero)) % 65_536}`;
    return (answerIn(line) ?? headerIn(line) ?? lossIn(line, '')) ? line : [];
  });
}
