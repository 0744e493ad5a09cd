// Where the commands and replies of Redis end, in RESP2 and RESP3.

import { Framer } from '@netreel/wire';

const LINE_BYTES_MAX = 64 * 1024;
const NAME_BYTES_MAX = 64;
const LINE_END_BYTES = 2;
/** The values that follow for each one that an aggregate counts. */
const AGGREGATES: Readonly<Record<string, number>> = { '*': 1, '~': 1, '>': 1, '%': 2, '|': 2 };

export class RedisFramer extends Framer {
  /** The type byte of the present message, such as `-` for an error. */
  type = '';
  /** Its first string, if that is short: the name of a command. Further ones are never kept. */
  name = '';
  private valuesLeft = 0;
  private isAtName = false;

  protected step(bytes: Uint8Array, at: number): number {
    if (this.isIdle) [this.isIdle, this.type, this.name, this.valuesLeft] = [false, '', '', 1];
    return this.line(bytes, at, LINE_BYTES_MAX, this.take);
  }

  protected skipped(): void {
    if (this.valuesLeft === 0) this.end();
  }

  private readonly take = (line: string): void => {
    if (this.isAtName) {
      [this.name, this.isAtName] = [line.toUpperCase(), false];
      return this.skipped();
    }
    const [type = '', size] = [line[0], Number(line.slice(1))];
    const isFirstOfArray = this.type === '*' && this.name === '';
    // An attribute stands before the value that it describes.
    if (type !== '|') [this.type, this.valuesLeft] = [this.type || type, this.valuesLeft - 1];
    const isString = type === '$' || type === '=' || type === '!';
    if ((isString || type in AGGREGATES) && !Number.isInteger(size)) this.isOpaque = true;
    else if (!isString || size < 0) {
      this.valuesLeft += (AGGREGATES[type] ?? 0) * Math.max(0, size || 0);
      this.skipped();
    } else if (this.readsNames && isFirstOfArray && size > 0 && size <= NAME_BYTES_MAX) this.isAtName = true;
    else this.skipBytes = size + LINE_END_BYTES;
  };

  constructor(private readonly readsNames: boolean) {
    super();
  }
}
