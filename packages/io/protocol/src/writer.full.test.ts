// protobufjs has a writer too: the same calls must give the same bytes.

import { Reader, Writer as Reference } from 'protobufjs/minimal.js';
import { Writer } from './writer.js';

type Calls = (writer: Writer | Reference) => unknown;

function bytesOf(calls: Calls): readonly [ours: string, theirs: string] {
  const ours = new Writer();
  ours.begin();
  calls(ours);
  const theirs = Reference.create();
  calls(theirs);
  return [Buffer.from(ours.finish()).toString('hex'), Buffer.from(theirs.finish()).toString('hex')];
}

function expectSame(calls: Calls): void {
  const [ours, theirs] = bytesOf(calls);
  expect(ours).toBe(theirs);
}

describe('the wire format, as protobufjs writes it', () => {
  it.each([0, 1, 127, 128, 16_383, 16_384, 0x7fff_ffff, 0x8000_0000, 0xffff_ffff])('varint %i', (value) => {
    expectSame((writer) => writer.uint32(value));
  });

  it.each([0, 0xffff_ffff, 0x1_0000_0000, 1_797_819_211_000_000, 2 ** 53 - 1])('long varint %i', (value) => {
    const writer = new Writer();
    writer.uint53(value);
    expect(Buffer.from(writer.finish())).toEqual(Buffer.from(Reference.create().uint64(value).finish()));
  });

  it.each([0, 0x0102_0304, 0xffff_ffff])('fixed %i', (value) => {
    expectSame((writer) => writer.fixed32(value).bool(true).bool(false));
  });

  it.each(['', 'eth0', 'a'.repeat(40), 'a'.repeat(41), 'a'.repeat(127), 'a'.repeat(128), 'b'.repeat(100_000),
    'Tür', 'é'.repeat(40), '日本', '🐳', 'é'.repeat(64)])('text %#', (text) => {
    expectSame((writer) => writer.string(text).uint32(7));
  });

  it.each([0, 1, 127, 128, 16_383, 16_384, 2_097_151, 2_097_152])('a message of %i bytes inside another', (size) => {
    expectSame((writer) => {
      writer.uint32(10).fork().uint32(3).fork();
      for (let written = 0; written < size; written++) writer.uint32(written & 127);
      writer.ldelim().string('behind').ldelim().uint32(9);
    });
  });

  it.each([0, 5, 70_000])('%i bytes', (size) => {
    expectSame((writer) => writer.bytes(new Uint8Array(size).map((_, index) => index)));
  });
});

describe('one writer for many messages', () => {
  it('hands out bytes that the next message does not change', () => {
    const writer = new Writer();
    const first = writer.string('first').finish();
    writer.begin();
    writer.string('other');
    expect(Reader.create(first).string()).toBe('first');
    expect(Reader.create(writer.finish()).string()).toBe('other');
  });

  it('refuses to end what is not open, and to hand out what is', () => {
    expect(() => new Writer().ldelim()).toThrow('no message is open');
    expect(() => new Writer().fork().finish()).toThrow('still open');
  });
});
