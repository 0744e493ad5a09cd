// Tells the pieces of a log's lines from foreign text. A piece remains where a writer was killed, or two have met.

/** A log has few. */
const SHAPES_MAX = 100;

const shapeOf = (text: string): string => text.replace(/\d[\d.]*/g, '0');

export class TornLines {
  private readonly shapes = new Set<string>();
  /** The columns at which whole lines had their probe's number. */
  private readonly columns = new Set<number>();

  /** Takes a whole line of a probe as a pattern. */
  learn(line: string, column: number): void {
    if (this.shapes.size < SHAPES_MAX) this.shapes.add(shapeOf(line));
    if (this.columns.size < SHAPES_MAX) this.columns.add(column);
  }

  knows(column: number): boolean {
    return this.columns.has(column);
  }

  /** Whether a whole line begins like this. */
  isPiece(text: string): boolean {
    const shape = shapeOf(text);
    return this.shapes.values().some((whole) => whole.startsWith(shape));
  }

  /** The length of a piece that stands before a whole line, which has its number at `column`; or 0. */
  pieceBefore(line: string, column: number): number {
    for (const usual of this.columns) {
      if (usual >= column) continue;
      const [piece, rest] = [line.slice(0, column - usual), line.slice(column - usual, column)];
      // A time that grows from 9 to 10 is no piece.
      if (this.isPiece(piece) && this.isPiece(rest) && (/\D/.test(piece) || rest.startsWith(piece)))
        return piece.length;
    }
    return 0;
  }
}
