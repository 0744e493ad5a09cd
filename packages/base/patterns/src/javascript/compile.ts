// Compiles the syntax tree of a JavaScript expression into a graph of instructions, by ECMA-262, 22.2.2.

import type { AST } from '@eslint-community/regexpp';
import { CharacterTest, escapedCharacter } from './character-test.js';

/** A quantifier. Its registers hold the finished iterations, and where the current optional iteration began. */
export interface Loop {
  readonly min: number;
  readonly max: number;
  readonly count: number;
  readonly start: number;
}

/** Tries `first`, and `second` if that fails. Whether it fails depends only on the position and on `loops`. */
export interface Branch {
  readonly does: 'branch';
  readonly first: number;
  readonly second: number;
  readonly loops: readonly Loop[];
}

/** `next`, `first`, `second`, `body` and `head` are indexes of instructions. */
export type Instruction =
  | Branch
  | { readonly does: 'character'; readonly test: CharacterTest; readonly step: 1 | -1; readonly next: number }
  | { readonly does: 'edge'; readonly test: RegExp; readonly next: number }
  | { readonly does: 'mark'; readonly register: number; readonly next: number }
  /** Ends a group, whose other end is in the register `opened`. */
  | { readonly does: 'capture'; readonly group: number; readonly opened: number; readonly next: number }
  | {
      readonly does: 'backreference';
      readonly groups: readonly number[];
      readonly flags: string;
      readonly step: 1 | -1;
      readonly next: number;
    }
  | { readonly does: 'look'; readonly body: number; readonly isNegative: boolean; readonly next: number }
  /** Sets registers to -1: the groups of a new iteration, or the count of a loop that begins. */
  | { readonly does: 'clear'; readonly registers: readonly number[]; readonly next: number }
  /** Counts an iteration, and goes on to a required one (`body`), to an optional one (`choice`) or behind the loop. */
  | {
      readonly does: 'loop';
      readonly loop: Loop;
      readonly body: number;
      readonly choice: number;
      readonly next: number;
    }
  | { readonly does: 'match' };

export interface Program {
  readonly code: readonly Instruction[];
  readonly entry: number;
  /** Registers 2n and 2n + 1 are the ends of group n. */
  readonly registers: number;
  /** The number of capturing groups. The registers behind theirs belong to the search. */
  readonly groups: number;
  readonly hasBackreference: boolean;
  readonly isUnicode: boolean;
  /** Every match contains these texts, and begins with the first. They may be empty. */
  readonly literals: readonly string[];
}

interface Context {
  readonly flags: string;
  /** A lookbehind reads backwards. */
  readonly step: 1 | -1;
  readonly loops: readonly Loop[];
}

const MATCH = 0;

/** `groups` are the pattern's capturing groups, in order. */
export function compile(pattern: AST.Pattern, groups: readonly AST.CapturingGroup[], flags: string): Program {
  const compiler = new Compiler(groups);
  const entry = compiler.alternatives(pattern.alternatives, MATCH, { flags, step: 1, loops: [] });
  const { code, registers } = compiler;
  return {
    code,
    entry,
    registers,
    groups: groups.length,
    hasBackreference: code.some(({ does }) => does === 'backreference'),
    isUnicode: flags.includes('u'),
    literals: flags.includes('i') ? [''] : literalsOf(pattern),
  };
}

/** Each method takes the instruction that follows its node, and returns the node's first one. */
class Compiler {
  readonly code: Instruction[] = [{ does: 'match' }];
  registers: number;

  constructor(private readonly groups: readonly AST.CapturingGroup[]) {
    this.registers = 2 * (groups.length + 1);
  }

  alternatives(alternatives: readonly AST.Alternative[], next: number, context: Context): number {
    return alternatives
      .map(({ elements }) =>
        (context.step === 1 ? [...elements].reverse() : elements).reduce(
          (after, element) => this.element(element, after, context),
          next,
        ),
      )
      .reduceRight((second, first) => this.add({ does: 'branch', first, second, loops: context.loops }));
  }

  private element(node: AST.Element, next: number, context: Context): number {
    const { flags, step } = context;
    switch (node.type) {
      case 'Group':
        return this.alternatives(node.alternatives, next, { ...context, flags: modified(flags, node.modifiers) });
      case 'CapturingGroup': {
        const opened = this.registers++;
        const end = this.add({ does: 'capture', group: this.numberOf(node), opened, next });
        return this.add({ does: 'mark', register: opened, next: this.alternatives(node.alternatives, end, context) });
      }
      case 'Backreference': {
        const groups = [node.resolved].flat().map((group) => this.numberOf(group));
        return this.add({ does: 'backreference', groups, flags, step, next });
      }
      case 'Quantifier':
        return this.quantifier(node, next, context);
      case 'Assertion': {
        if (!('alternatives' in node)) return this.add({ does: 'edge', test: new RegExp(node.raw, `y${flags}`), next });
        const inner: Context = { flags, step: node.kind === 'lookahead' ? 1 : -1, loops: [] };
        const body = this.alternatives(node.alternatives, MATCH, inner);
        return this.add({ does: 'look', body, isNegative: node.negate, next });
      }
      default: {
        const source = node.type === 'Character' ? escapedCharacter(node.value) : node.raw;
        return this.add({ does: 'character', test: new CharacterTest(source, flags), step, next });
      }
    }
  }

  private quantifier(node: AST.Quantifier, next: number, context: Context): number {
    const loop: Loop = { min: node.min, max: node.max, count: this.registers++, start: this.registers++ };
    const loops = [...context.loops, loop];
    // The body leads back to the head, so the head's place is reserved first.
    const head = this.add({ does: 'match' });
    const item = this.element(node.element, head, { ...context, loops });
    const registers = this.groups
      .filter(({ start, end }) => start >= node.start && end <= node.end)
      .flatMap((group) => [2 * this.numberOf(group), 2 * this.numberOf(group) + 1]);
    const body = registers.length === 0 ? item : this.add({ does: 'clear', registers, next: item });
    // An iteration of one character is never empty, so its start is of no interest.
    const optional = node.element.type.startsWith('Character')
      ? body
      : this.add({ does: 'mark', register: loop.start, next: body });
    const [first, second] = node.greedy ? [optional, next] : [next, optional];
    const choice = this.add({ does: 'branch', first, second, loops });
    this.code[head] = { does: 'loop', loop, body, choice, next };
    return this.add({ does: 'clear', registers: [loop.count, loop.start], next: head });
  }

  private numberOf(group: AST.CapturingGroup): number {
    return this.groups.indexOf(group) + 1;
  }

  private add(instruction: Instruction): number {
    return this.code.push(instruction) - 1;
  }
}

/** The flags inside a group such as `(?i-s:…)`. */
function modified(flags: string, modifiers: AST.Modifiers | null): string {
  const all = new Set(flags + (modifiers?.add.raw ?? ''));
  for (const flag of modifiers?.remove?.raw ?? '') all.delete(flag);
  return [...all].join('');
}

function literalsOf({ alternatives }: AST.Pattern): string[] {
  const literals = [''];
  for (const element of alternatives.length === 1 ? alternatives[0]!.elements : []) {
    // A surrogate could be found in the middle of a character.
    if (element.type !== 'Character' || element.value >= 0xd800) literals.push('');
    else literals[literals.length - 1] += String.fromCharCode(element.value);
  }
  return literals;
}
