// Searches one text by backtracking, in the order that JavaScript prescribes, and counts every step.

import { escapedCharacter } from './character-test.js';
import type { Branch, Instruction, Program } from './compile.js';
import { Failures } from './failures.js';

type Doing<Does> = Extract<Instruction, { does: Does }>;

/** A frame of the stack is a value, then its kind plus `KINDS` times an instruction or a register. */
const [RETRY, FAILED, UNDO, KINDS] = [0, 1, 2, 4];
const STACK_MAX = 0x400_0000;
const NO = -1;

export class Search {
  private readonly registers: number[];
  private failures: Failures | undefined;
  private steps = 0;
  private position = 0;

  /** `giveUp` is called after `stepsMax` steps, or when the stack is full. */
  constructor(
    private readonly program: Program,
    private readonly text: string,
    private readonly stepsMax: number,
    private readonly giveUp: () => never,
  ) {
    this.registers = Array.from({ length: program.registers }, () => NO);
  }

  /** The ends of the first match at or behind `from`, then those of its groups; -1 for a group that took no part. */
  find(from: number): readonly number[] | undefined {
    const { program, text, registers } = this;
    if (!program.literals.every((literal) => text.includes(literal, from))) return undefined;
    const prefix = program.literals[0]!;
    const stack: number[] = [];
    registers.fill(NO);
    for (let start = from; start <= text.length; start = this.behind(start)) {
      if (prefix !== '') start = text.indexOf(prefix, start);
      if (start < 0) break;
      if (this.run(program.entry, start, stack)) {
        return [start, this.position, ...registers.slice(2, 2 * (program.groups + 1))];
      }
    }
    return undefined;
  }

  /** The position behind the character at `position`. */
  behind(position: number): number {
    return position + (this.program.isUnicode && this.text.codePointAt(position)! > 0xffff ? 2 : 1);
  }

  /** After a failure the registers are as before, and the stack is empty. */
  private run(entry: number, start: number, stack: number[]): boolean {
    this.position = start;
    for (let at = entry; at !== NO;) {
      if (++this.steps > this.stepsMax || stack.length > STACK_MAX) this.giveUp();
      const instruction = this.program.code[at]!;
      if (instruction.does === 'match') return true;
      at = this.execute(instruction, at, stack);
      if (at === NO) at = this.backtrack(stack);
    }
    return false;
  }

  /** Returns the next instruction. */
  private execute(instruction: Exclude<Instruction, { does: 'match' }>, at: number, stack: number[]): number {
    switch (instruction.does) {
      case 'character':
        return this.readCharacter(instruction) ? instruction.next : NO;
      case 'branch':
        if (this.failures?.has(instruction, this.position) === true) return NO;
        stack.push(this.position, at * KINDS + RETRY);
        return instruction.first;
      case 'loop':
        return this.iterate(instruction, stack);
      case 'edge':
        instruction.test.lastIndex = this.position;
        return instruction.test.test(this.text) ? instruction.next : NO;
      case 'mark':
        this.set(instruction.register, this.position, stack);
        return instruction.next;
      case 'capture': {
        const opened = this.registers[instruction.opened]!;
        this.set(2 * instruction.group, Math.min(opened, this.position), stack);
        this.set(2 * instruction.group + 1, Math.max(opened, this.position), stack);
        return instruction.next;
      }
      case 'clear':
        this.steps += instruction.registers.length;
        for (const register of instruction.registers) this.set(register, NO, stack);
        return instruction.next;
      case 'backreference':
        return this.readAgain(instruction) ? instruction.next : NO;
      case 'look':
        return this.look(instruction, stack) ? instruction.next : NO;
    }
  }

  /** Returns the second way of the latest branch that has one left. */
  private backtrack(stack: number[]): number {
    const { program, text } = this;
    // Most searches end before a memory of failures would pay. A backreference makes failure depend on the groups.
    if (this.failures === undefined && this.steps > 1000 + 8 * text.length && !program.hasBackreference) {
      this.failures = new Failures(this.registers);
    }
    while (stack.length > 0) {
      const [tag, value] = [stack.pop()!, stack.pop()!];
      const [kind, index] = [tag % KINDS, Math.floor(tag / KINDS)];
      if (kind === UNDO) this.registers[index] = value;
      else if (kind === FAILED) this.failures!.add(program.code[index] as Branch, value);
      else {
        if (this.failures !== undefined) stack.push(value, index * KINDS + FAILED);
        this.position = value;
        return (program.code[index] as Branch).second;
      }
    }
    return NO;
  }

  private set(register: number, value: number, stack: number[]): void {
    if (this.registers[register] === value) return;
    stack.push(this.registers[register]!, register * KINDS + UNDO);
    this.registers[register] = value;
  }

  private readCharacter({ test, step }: Doing<'character'>): boolean {
    const { text, position } = this;
    const from = step === 1 ? position : position - (this.behind(position - 2) === position ? 2 : 1);
    if (from < 0 || from >= text.length) return false;
    const code = this.program.isUnicode ? text.codePointAt(from)! : text.charCodeAt(from);
    this.position += code > 0xffff ? 2 * step : step;
    return test.accepts(code);
  }

  private iterate({ loop, body, choice, next }: Doing<'loop'>, stack: number[]): number {
    // An optional iteration must not be empty.
    if (this.registers[loop.start] === this.position) return NO;
    // Without a maximum, all counts from the minimum on are alike.
    const count = Math.min(this.registers[loop.count]! + 1, loop.max === Infinity ? loop.min : loop.max);
    this.set(loop.count, count, stack);
    return count < loop.min ? body : count < loop.max ? choice : next;
  }

  private readAgain({ groups, flags, step }: Doing<'backreference'>): boolean {
    const { registers, text, position } = this;
    const group = groups.find((each) => registers[2 * each] !== NO);
    const captured = group === undefined ? '' : text.slice(registers[2 * group], registers[2 * group + 1]);
    this.position += step * captured.length;
    if (this.position < 0 || this.position > text.length) return false;
    const found = step === 1 ? text.slice(position, this.position) : text.slice(this.position, position);
    this.steps += captured.length;
    if (found === captured || !flags.includes('i')) return found === captured;
    const [wanted, given] = [captured, found].map((each) => (this.program.isUnicode ? [...each] : each.split('')));
    return wanted!.every((character, place) => {
      // Compiling an expression costs as much as many steps.
      this.steps += 100;
      return new RegExp(escapedCharacter(character.codePointAt(0)!), flags).test(given![place] ?? '');
    });
  }

  /** A lookaround is never entered again by backtracking. A positive one keeps the groups that it has captured. */
  private look({ body, isNegative }: Doing<'look'>, stack: number[]): boolean {
    const { position } = this;
    const inner: number[] = [];
    const isFound = this.run(body, position, inner);
    this.position = position;
    for (let frame = 0; frame < inner.length; frame += 2) {
      if (inner[frame + 1]! % KINDS === UNDO) stack.push(inner[frame]!, inner[frame + 1]!);
    }
    return isFound !== isNegative;
  }
}
