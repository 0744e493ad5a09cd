// Leads a packet through the rules of a base chain, and through the chains that they call.

import type { KernelCore } from '../contract.js';
import { clampMss } from './answers.js';
import { valuesOf } from './fields.js';
import { ipsetHolds } from './ipset.js';
import { holds } from './match.js';
import { Meters } from './meters.js';
import type { Passage } from './passage.js';
import { INDEXED_RULES_MIN, RuleIndex, WALKS_BEFORE_INDEX } from './rule-index.js';
import { setServiceClass } from './service-class.js';
import type { ChainRow, MarkChange, MeterTest, RuleRow, Test } from './tables.js';
import { PASSIVE_TARGETS } from './targets.js';

type Chains = ReadonlyMap<string, ChainRow>;

/** For one namespace and one family. */
export class Walker {
  private meters: Meters | undefined = undefined;
  /** Whether all rules of a chain only log, count or return. */
  private passiveChains: Map<ChainRow, boolean> | undefined = undefined;
  /** Of a long chain: its index, or how often it has been walked without one. */
  private indexes: Map<ChainRow, RuleIndex | number> | undefined = undefined;

  constructor(
    private readonly core: KernelCore,
    private readonly netns: string,
  ) {}

  rulesChanged(): void {
    this.passiveChains = this.indexes = undefined;
  }

  /** Extends the packet's trail from its start to the rule or policy that decides. */
  walk(passage: Passage): Passage {
    const { chains, chain } = passage.trail;
    if (!this.decides(chains, chain, passage)) passage.trail = passage.trail.next(chain);
    if (passage.assumed === undefined) passage.trail.isByChance = passage.isByChance;
    return passage;
  }

  /** False if the packet returns from the chain. Chains do not call themselves: whoever writes rules sees to that. */
  private decides(chains: Chains, chain: ChainRow, passage: Passage): boolean {
    const { rules } = chain;
    const index = rules.length < INDEXED_RULES_MIN ? undefined : this.indexOf(chain);
    for (let i = 0; i < rules.length; i++) {
      if (index !== undefined && (i = index.next(i, passage)) === rules.length) break;
      const rule = rules[i]!;
      if (!this.matches(chain, rule, passage)) continue;
      passage.trail = passage.trail.next(chain, rule);
      if (rule.hasUnknownTarget) return true;
      switch (rule.jump) {
        case 'RETURN':
          return false;
        case '':
          break;
        case 'MARK':
        case 'CONNMARK':
          if (rule.marks === undefined) passage.mark = rule.number;
          else changeMark(rule.marks, passage);
          break;
        case 'TCPMSS':
          if (passage.assumed === undefined) clampMss(passage, rule.number);
          break;
        case 'CLASSIFY':
        case 'DSCP':
        case 'TOS':
          if (passage.assumed === undefined && rule.option !== '') setServiceClass(rule, passage);
          break;
        case 'NOTRACK':
        case 'CT':
          if (passage.flow === undefined && (rule.jump === 'NOTRACK' || rule.option === '--notrack'))
            passage.state = 'UNTRACKED';
          break;
        default: {
          const next = chains.get(rule.jump);
          if (next === undefined ? !PASSIVE_TARGETS.has(rule.jump) : this.decides(chains, next, passage)) return true;
          if (rule.isGoto) return false;
        }
      }
    }
    return false;
  }

  private indexOf(chain: ChainRow): RuleIndex | undefined {
    const indexes = (this.indexes ??= new Map<ChainRow, RuleIndex | number>());
    const known = indexes.get(chain) ?? 0;
    if (typeof known !== 'number') return known;
    indexes.set(chain, known < WALKS_BEFORE_INDEX ? known + 1 : new RuleIndex(chain.rules));
    return undefined;
  }

  private matches(chain: ChainRow, rule: RuleRow, passage: Passage): boolean {
    const { matches } = rule;
    let isAssumed = false;
    for (let i = 0; i < matches.length; i++) {
      const { test, not } = matches[i]!;
      const held = holds(test, passage) ?? this.holdsByState(test, chain, rule, passage);
      if (held === not) return false;
      if (held === undefined && !(isAssumed ||= this.assumes(chain, rule, passage))) return false;
    }
    return !rule.hasUnknownTarget || isAssumed || this.assumes(chain, rule, passage);
  }

  /** Undefined for a test that is not simulated. */
  private holdsByState(test: Test, chain: ChainRow, rule: RuleRow, passage: Passage): boolean | undefined {
    const { core, netns } = this;
    if (test.kind === 'ipset')
      return ipsetHolds(core.tables.filters.get(netns)?.ipsets, test.name, test.sides, passage);
    const isRandom = test.kind === 'random' || test.kind === 'nth';
    // A trial walk must not draw from the run's random numbers.
    if (test.kind === 'unknown' || (isRandom && passage.assumed !== undefined)) return undefined;
    const meter = test.kind === 'lookup' ? test.added! : (test as MeterTest);
    const held = (this.meters ??= new Meters(core, netns)).holds(meter, passage);
    const mayDiffer = isRandom || (!passage.isFirst && (meter.kind === 'limit' || (held && !fillsList(meter))));
    if (mayDiffer && this.matters(chain, rule, passage)) passage.isByChance = true;
    return held;
  }

  /** Notes a rule that is not simulated. Only a trial walk takes it as matching. */
  private assumes(chain: ChainRow, rule: RuleRow, passage: Passage): boolean {
    if (!this.matters(chain, rule, passage)) return false;
    const place = (passage.unknowns ??= []).push(passage.trail.next(chain, rule)) - 1;
    return passage.assumed?.includes(place) === true;
  }

  /** Whether the rule may match the packet, and does more than log or count. */
  private matters(chain: ChainRow, rule: RuleRow, passage: Passage): boolean {
    const { chains } = passage.trail;
    if (rule.jump === 'RETURN' || rule.isGoto ? this.isPassiveChain(chains, chain) : this.isPassive(chains, rule))
      return false;
    return rule.matches.every(({ test, not }) => holds(test, passage) !== not);
  }

  private isPassive(chains: Chains, { jump, matches, hasUnknownTarget }: RuleRow): boolean {
    if (hasUnknownTarget || matches.some(({ test }) => fillsList(test))) return false;
    const next = chains.get(jump);
    return next ? this.isPassiveChain(chains, next) : jump === '' || jump === 'RETURN' || PASSIVE_TARGETS.has(jump);
  }

  private isPassiveChain(chains: Chains, chain: ChainRow): boolean {
    const known = (this.passiveChains ??= new Map<ChainRow, boolean>());
    if (!known.has(chain))
      known.set(
        chain,
        chain.rules.every((rule) => this.isPassive(chains, rule)),
      );
    return known.get(chain)!;
  }
}

const fillsList = (test: Test): boolean => test.kind === 'recent' && test.action === 'set';

function changeMark({ to, clear, from, flip }: MarkChange, passage: Passage): void {
  const key = to === 'mark' ? 'mark' : 'flowMark';
  const copied = from === undefined ? 0 : (valuesOf([from], passage)[0] as number);
  passage[key] = ((passage[key] & ~clear) ^ copied ^ flip) >>> 0;
}
