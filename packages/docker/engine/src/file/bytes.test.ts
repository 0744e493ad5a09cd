import { bytesOf, byteCount, fromBase64, textOf } from './bytes.js';

const bytes = (...values: number[]): Uint8Array => Uint8Array.from(values);

it.each([
  ['plain', bytes(0x61, 0x0a, 0x62), 'a\nb'],
  ['characters of two, three and four bytes', bytes(0xc3, 0xbc, 0xe2, 0x82, 0xac, 0xf0, 0x9f, 0x90, 0xb3), 'ü€🐳'],
  ['a byte-order mark, which is text too', bytes(0xef, 0xbb, 0xbf, 0x61), '\ufeffa'],
  ['bytes that are no text', bytes(0x61, 0xff, 0xc3, 0x62, 0xed, 0xa0, 0x80), 'a\udcff\udcc3b\udced\udca0\udc80'],
])('%s survive as a text', (_what, raw, text) => {
  expect(textOf(raw)).toBe(text);
  expect([...bytesOf(text)]).toEqual([...raw]);
  expect(byteCount(text)).toBe(raw.length);
});

it.each([
  [0, ''],
  [1, 'AA=='],
  [2, 'AAE='],
  [3, 'AAEC'],
  [4, 'AAECAw=='],
])('%d bytes in base64', (count, text) => {
  const raw = Uint8Array.from({ length: count }, (_, value) => value);
  expect(raw.toBase64()).toBe(text);
  expect([...fromBase64(text)]).toEqual([...raw]);
});
