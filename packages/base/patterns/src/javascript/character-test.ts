// One character of a pattern: a letter, a dot or a class. JavaScript's own engine decides it, which takes constant
// time and keeps its rules for case and Unicode.

const ASCII = 128;

export class CharacterTest {
  private readonly native: RegExp;
  /** By code: 0 until it is asked, then 1 for no and 2 for yes. */
  private readonly ascii = new Uint8Array(ASCII);

  constructor(source: string, flags: string) {
    this.native = new RegExp(`^${source}$`, flags.replace('m', ''));
  }

  accepts(code: number): boolean {
    if (code >= ASCII) return this.native.test(String.fromCodePoint(code));
    return (this.ascii[code] ||= this.native.test(String.fromCodePoint(code)) ? 2 : 1) === 2;
  }
}

/** The source of a pattern that matches exactly this character. */
export const escapedCharacter = (code: number): string =>
  code > 0xffff ? `\\u{${code.toString(16)}}` : `\\u${code.toString(16).padStart(4, '0')}`;
