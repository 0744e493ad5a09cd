// Unwinds a thread of a Go program by `.gopclntab`, the table that Go's own tracebacks use. Its layout is that of
// Go 1.18 and later, in runtime/symtab.go.

import { basename } from 'node:path';
import { longAt } from '../abi/structs.js';
import { ABI } from '../arch/abi.js';
import type { GuestThread } from '../process/guest-thread.js';
import { REGISTER } from '../real/registers.js';
import type { Frame } from './inspection.js';
import { MappedProgram, asFarAsReadable, readPart, textAt } from './mapped-program.js';

const MAGICS = [0xffff_fff0, 0xffff_fff1];
/** Offsets in `pcHeader` and `_func`. */
const HEADER = { quantum: 6, count: 8, text: 24, names: 32, units: 40, files: 48, values: 56, functions: 64 } as const;
const FUNCTION = { entry: 0, name: 4, frameBytes: 16, file: 20, line: 24, unit: 32 } as const;
/** These have no caller on their stack. */
const OUTERMOST = /^runtime\.(goexit|mstart|rt0_go|mcall|morestack|sigtramp|asmcgocall)$/;
const SWITCHES_STACKS = 'runtime.systemstack';
const WORD_BYTES = 8;

export const goStackOf = (thread: GuestThread, framesMax: number): Frame[] =>
  asFarAsReadable(framesOf(thread), framesMax);

function* framesOf({ process, registers, memory }: GuestThread): Iterable<Frame> {
  const program = new MappedProgram(process);
  const sections = program.sections();
  const [section, text] = [sections.get('.gopclntab') ?? sections.get('.data.rel.ro.gopclntab'), sections.get('.text')];
  if (section === undefined || text === undefined) return;
  const table = readPart(program.backing!, section.offset, section.sizeBytes);
  if (!MAGICS.includes(table.readUInt32LE())) return;
  // The loader relocates this field. Newer releases leave it empty.
  const textStart = memory.readLong(program.addressOf(section) + HEADER.text) || program.addressOf(text);
  const { linkRegister } = ABI;
  for (let [address, stack] = [registers.get(REGISTER.PC), registers.get(REGISTER.SP)], isTop = true; ; isTop = false) {
    // A return address lies behind its call.
    const found = lookUp(table, address - (isTop ? 0 : 1) - textStart);
    if (found === undefined) return;
    const { frameBytes, ...frame } = found;
    yield frame;
    const switches = frame.function === SWITCHES_STACKS;
    if (OUTERMOST.test(frame.function) || (switches && (isTop || linkRegister !== undefined))) return;
    if (linkRegister !== undefined) {
      address = isTop && frameBytes === 0 ? registers.get(linkRegister) : memory.readLong(stack);
      stack += frameBytes;
    } else {
      // The callee has saved the frame pointer, which leads back to the goroutine's stack.
      const returnsAt = switches ? memory.readLong(stack - 2 * WORD_BYTES) + WORD_BYTES : stack + frameBytes;
      [address, stack] = [memory.readLong(returnsAt), returnsAt + WORD_BYTES];
    }
  }
}

/** `offset` counts from the start of Go's code. */
function lookUp(table: Buffer, offset: number): (Required<Frame> & { readonly frameBytes: number }) | undefined {
  const header = (name: keyof typeof HEADER): number => longAt(table, HEADER[name]);
  const entryOf = (index: number): number => table.readUInt32LE(header('functions') + 8 * index);
  let [low, high] = [0, header('count')];
  if (offset < entryOf(low) || offset >= entryOf(high)) return undefined;
  while (high - low > 1) {
    const middle = (low + high) >>> 1;
    [low, high] = entryOf(middle) <= offset ? [middle, high] : [low, middle];
  }
  const record = header('functions') + table.readUInt32LE(header('functions') + 8 * low + 4);
  const field = (name: keyof typeof FUNCTION): number => table.readUInt32LE(record + FUNCTION[name]);
  const valueOf = (name: keyof typeof FUNCTION): number =>
    valueAt(table, header('values') + field(name), (offset - field('entry')) / table[HEADER.quantum]!);
  const file = textAt(
    table,
    header('files') + table.readUInt32LE(header('units') + 4 * (field('unit') + valueOf('file'))),
  );
  return {
    function: textAt(table, header('names') + field('name')),
    place: `${basename(file)}:${valueOf('line')}`,
    frameBytes: valueOf('frameBytes'),
  };
}

/** The list at `start` has pairs of varints: a zigzag change of the value, and the length of code that it holds for. */
function valueAt(table: Buffer, start: number, distance: number): number {
  let position = start;
  const varint = (): number => {
    const byte = table.readUInt8(position++);
    return byte < 0x80 ? byte : byte - 0x80 + 0x80 * varint();
  };
  let value = -1;
  for (let covered = 0; covered <= distance; covered += varint()) {
    const change = varint();
    value += (change >>> 1) ^ -(change & 1);
  }
  return value;
}
