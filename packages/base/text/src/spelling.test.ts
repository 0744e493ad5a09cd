import { readBandwidth, readDuration, readRate, readShare, readSize, readWhole } from './spelling.js';

const SECOND = 1_000_000_000;

describe('a duration', () => {
  it.each([
    ['20ms', 20_000_000],
    ['20 ms', 20_000_000],
    ['10S', 10 * SECOND],
    ['100μs', 100_000],
    ['100µs', 100_000],
    ['100us', 100_000],
    ['1.5s', 1.5 * SECOND],
    ['.5s', SECOND / 2],
    ['2m30s', 150 * SECOND],
    ['1 h 30 min', 5_400 * SECOND],
    ['2 minutes', 120 * SECOND],
    ['1d', 86_400 * SECOND],
    ['５\u00a0ｓ', 5 * SECOND],
    ['1_000ms', SECOND],
    ['0', 0],
    [0, 0],
  ])('%s', (text, ns) => expect(readDuration(text)).toBe(ns));

  it.each([
    ['soon', 'not a duration; expected for example 200us'],
    ['', 'not a duration'],
    ['10', 'has no unit; write 10s or 10ms'],
    [10, 'has no unit'],
    ['1,5s', 'has a comma; write a decimal point'],
    ['-5s', 'is negative'],
    ['5 parsecs', 'not a duration'],
    ['s5', 'not a duration'],
    ['9999h', 'longer than a run can last'],
  ])('is not %j', (text, problem) => {
    expect(readDuration(text)).toEqual({ problem: expect.stringContaining(problem) as string });
  });
});

it.each([
  ['10%', 100_000],
  ['10 %', 100_000],
  ['10\u202f%', 100_000],
  ['１０％', 100_000],
  ['0.5%', 5_000],
  ['100.0 %', 1_000_000],
  ['10 percent', 100_000],
])('%s is a share', (text, ppm) => expect(readShare(text)).toBe(ppm));

it.each([
  ['0.1', 'write 10%'],
  ['10', 'write 10%'],
  ['10,5%', 'has a comma'],
  ['110%', 'more than 100%'],
  ['most', 'not a percentage'],
])('%s is none, and the message has what was meant', (text, problem) => {
  expect(readShare(text)).toEqual({ problem: expect.stringContaining(problem) as string });
});

it.each([
  ['10Gbit', 1e10],
  ['10 Gbit/s', 1e10],
  ['10Gbps', 1e10],
  ['100 mbit', 1e8],
  ['1.5Mbit', 1.5e6],
  ['9600bit', 9_600],
])('%s is a bandwidth', (text, bits) => expect(readBandwidth(text)).toBe(bits));

it('bytes are no bits', () => {
  expect(readBandwidth('10MB/s')).toEqual({ problem: '"10MB/s" counts bytes; a bandwidth counts bits: write 80Mbit' });
});

it.each([
  ['40kB', 40_000],
  ['20 MB', 20_000_000],
  ['1MiB', 1_048_576],
  ['7b', 7],
])('%s is a size', (text, bytes) => {
  expect(readSize(text)).toBe(bytes);
});

it.each([
  ['50/s', '50/s'],
  ['50 / sec', '50/s'],
  ['10 per minute', '10/m'],
  ['5/H', '5/h'],
  ['2.50/s', '2.5/s'],
  ['.5/s', '0.5/s'],
  ['0 to 50/s', '0/s..50/s'],
  ['30 per minute - 2/s', '30/m..2/s'],
  ['1.000/s', undefined],
  ['5/s to 50', undefined],
  ['0/s', undefined],
  ['often', undefined],
])('%s is the rate %s', (text, rate) => expect(readRate(text)).toBe(rate));

it.each([
  ['3', 3],
  ['1_000', 1_000],
  ['1e3', 1_000],
  ['0x1F', 31],
  ['0o17', 15],
  ['３', 3],
  ['+3', 3],
  ['3.0', 3],
])('%s is a whole number', (text, number) => expect(readWhole(text)).toBe(number));

it.each(['3.5', '1,000', 'two', '', '99999999999999999999'])('%s is none', (text) => {
  expect(readWhole(text)).toHaveProperty('problem');
});
