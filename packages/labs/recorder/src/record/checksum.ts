// Since format 5, a line's last key is the CRC-32 of the text before that key.

import { crc32 } from 'node:zlib';

const KEY = ',"lineCrc32":';
const endingOf = (text: string): string => `${KEY}"${crc32(text).toString(16).padStart(8, '0')}"}`;
const ENDING_LENGTH = endingOf('').length;
const DAMAGED_NEWLINE = new RegExp(`(?<=${KEY}"[\\da-f]{8}"\\})[^\\r]`);

/** The JSON of an object that is not empty, with its checksum. */
export function withChecksum(value: object): string {
  const text = JSON.stringify(value).slice(0, -1);
  return text + endingOf(text);
}

export const hasChecksums = (text: string): boolean => text.includes(KEY);

export function matchesChecksum(line: string): boolean {
  const whole = line.trimEnd();
  return whole.endsWith(endingOf(whole.slice(0, -ENDING_LENGTH)));
}

/** A checksum ends its line, whatever has become of the newline. */
export const checksummedLines = (text: string): string[] =>
  text.split('\n').flatMap((line) => (matchesChecksum(line) ? line : line.split(DAMAGED_NEWLINE)));
