// Masks the runs and searches that a page embeds, and leaves out what cannot be masked.

import { type EventLine, type ReportData, maskedSearch } from '@netreel/console';
import type { Cell } from '@netreel/drill';
import type { ReportRedaction } from '@netreel/share';

/** A line that quotes a piece of a stream: its source, the piece, and a quote unless it was cut. */
const PIECE = /^((?:\S+ (?:prints|complains)|call \d+ told \S+|into call \d+) ")(.*?)("?)$/s;
/** Long base64, or bytes that are no text. Either can be a compressed file. */
const OPAQUE = /[A-Za-z\d+/]{200}|(?:[A-Za-z\d+/]{60,76}(?:\\r)?\\n){2}|\\u0000|\\udc|\ufffd/;
const LEFT_OUT = '[left out: encoded data cannot be searched for secrets]';
const EXEC = /^(exec in \S+: )/;
const OF_SCRIPT = '[left out: a backup script may handle secrets]';

/** `cells`: those of the drill that the runs belong to. */
export function maskedConsole(
  { runs, searches }: ReportData,
  redaction: ReportRedaction,
  cells: readonly Cell[] = [],
): ReportData {
  return {
    // Density and traffic hold only counts and places.
    runs: runs
      .map((run) => withoutScripts(run, cells))
      .map(({ density, traffic, lines, ...rest }) => ({
        density,
        traffic,
        ...redaction.mask({ ...rest, lines: maskedStreams(lines, redaction) }, ['networkId']),
      })),
    searches: searches.map((search) => maskedSearch(search, redaction)),
  };
}

/** A script can pass on a password in a way that no mask knows, as an argument or through a pipe. */
function withoutScripts(snapshot: ReportData['runs'][number], cells: readonly Cell[]): ReportData['runs'][number] {
  const { run, nodes } = snapshot.head;
  const cell = cells.find((each) => each.run === run && each.fault === 'restore');
  if (cell === undefined) return snapshot;
  const lines = snapshot.lines.map((line) => {
    const { at, node, text } = line;
    if (nodes[node]?.name !== cell.service || at < cell.faultAt || at > cell.faultAt + cell.lastingNs) return line;
    const head = PIECE.exec(text)?.[1]!.slice(0, -1) ?? EXEC.exec(text)?.[1];
    return head === undefined ? line : { ...line, text: head + OF_SCRIPT };
  });
  return { ...snapshot, lines };
}

/** A program can write one secret in several pieces, each of which is a line. */
function maskedStreams(lines: readonly EventLine[], redaction: ReportRedaction): EventLine[] {
  const streams = new Map<string, { place: number; head: string; piece: string; tail: string }[]>();
  for (const [place, { node, text }] of lines.entries()) {
    const [, head, piece = '', tail = ''] = PIECE.exec(text) ?? [];
    if (head === undefined) continue;
    const key = `${node} ${head}`;
    if (!streams.has(key)) streams.set(key, []);
    streams.get(key)!.push({ place, head, piece, tail });
  }
  const shown = [...lines];
  for (const stream of streams.values()) {
    const masked = redaction.maskPieces(stream.map(({ piece }) => piece));
    for (const [index, { place, head, piece, tail }] of stream.entries()) {
      const isOpaque = redaction.hasSecrets && OPAQUE.test(piece);
      const text = isOpaque ? head.slice(0, -1) + LEFT_OUT : head + masked[index]! + tail;
      shown[place] = { ...lines[place]!, text };
    }
  }
  return shown;
}
