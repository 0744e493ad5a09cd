// Reads the words of a tc command, with its complaints.

export type Reader = (text: string) => number | undefined;
export const readInteger: Reader = (text) => (/^-?\d{1,9}$/.test(text) ? Number(text) : undefined);
export const readCount: Reader = (text) => (text.startsWith('-') ? undefined : readInteger(text));

/** Reads words one after the other and keeps the first complaint. */
export class Words {
  complaint: string | undefined = undefined;
  private at = 0;

  constructor(private readonly words: readonly string[]) {}

  /** Undefined after the last word, and after a complaint. */
  next(): string | undefined {
    return this.complaint === undefined ? this.words[this.at++] : undefined;
  }

  /** Skips the next word if it is one of these. */
  oneOf<T extends string>(...choices: T[]): T | undefined {
    const found = choices.find((choice) => choice === this.words[this.at]);
    if (found !== undefined) this.at++;
    return found;
  }

  value(reader: Reader, complaint: (word: string) => string): number {
    const word = this.next();
    const value = word === undefined ? undefined : reader(word);
    if (value !== undefined) return value;
    this.complain(word === undefined ? 'Command line is not complete. Try option "help"' : complaint(word));
    return 0;
  }

  named(reader: Reader, name: string): number {
    return this.value(reader, () => `Illegal "${name}"`);
  }

  /** The next word if it begins like a number, or else `absent`. */
  optional(reader: Reader, name: string, absent = 0): number {
    return /^-?\d/.test(this.words[this.at] ?? '') ? this.named(reader, name) : absent;
  }

  complain(text: string): void {
    this.complaint ??= text;
  }
}

/** For numbers that must not be 0. */
export const positive =
  (reader: Reader): Reader =>
  (text) =>
    reader(text) || undefined;
