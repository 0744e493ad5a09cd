// A text as pieces of its previous version, so that one new rule does not store a whole firewall again.

/** New text, or the start and the length of a part of the old one, in UTF-16 code units. */
export type Delta = readonly (string | readonly [start: number, length: number])[];

/** JSON is cut after each value, and after each line of a string. */
const BOUNDARY = /(?<=\\n|["\]}\d],)/;
/** A shorter piece costs less than a reference to it. */
const COPY_MIN = 12;

export function deltaOf(before: string, after: string): Delta {
  const starts = new Map<string, number>();
  let offset = 0;
  for (const piece of before.split(BOUNDARY)) {
    if (piece.length >= COPY_MIN && !starts.has(piece)) starts.set(piece, offset);
    offset += piece.length;
  }
  const delta: (string | [number, number])[] = [];
  for (const piece of after.split(BOUNDARY)) {
    const [last, start] = [delta.at(-1), starts.get(piece)];
    if (Array.isArray(last) && before.startsWith(piece, last[0] + last[1])) last[1] += piece.length;
    else if (start !== undefined) delta.push([start, piece.length]);
    else if (typeof last === 'string') delta[delta.length - 1] = last + piece;
    else delta.push(piece);
  }
  return delta;
}

export const patched = (before: string, delta: Delta): string =>
  delta.map((piece) => (typeof piece === 'string' ? piece : before.slice(piece[0], piece[0] + piece[1]))).join('');
