// Decides which requests the rules of `http` strike.

import type { HttpFaults, TcpConnection } from '@netreel/kernel';
import { FlowDraws, type Machine, hashText, reportCaveat } from '@netreel/sim';
import { type RequestName, requestMatcher } from '../calls/route.js';
import type { EffectOf } from './effects/all.js';
import { ALWAYS_PPM } from './effects/spelling.js';
import type { Faults } from './faults.js';
import type { FaultRule } from './rule.js';

type HttpRule = FaultRule & { readonly effect: EffectOf<'http'> };

interface RuleState {
  readonly matches: (request: RequestName) => boolean;
  readonly draws: FlowDraws<TcpConnection>;
  /** The protocols that it has reported as unreadable. */
  readonly unreadable: Set<string | undefined>;
}

export class HttpRules {
  private readonly states = new WeakMap<HttpRule, RuleState>();

  constructor(
    private readonly machine: Machine,
    private readonly faults: () => Faults,
  ) {}

  /** A request counts as a hit if it fits a rule, even if chance spares it. The first rule that strikes decides. */
  faultsOf(rules: readonly HttpRule[]): HttpFaults {
    const faults = this.faults();
    return {
      strike: (request, connection) => {
        for (const rule of rules) {
          const { matches, draws } = this.stateOf(rule);
          if (!faults.rules.has(rule.id) || !matches(request)) continue;
          if (draws.select(connection, this.machine.now()).chance(rule.chancePpm, ALWAYS_PPM)) {
            faults.struck(rule);
            return rule.effect;
          }
          faults.countHit(rule.id);
        }
        return undefined;
      },
      unreadable: (protocol) => {
        for (const rule of rules) {
          const { unreadable } = this.stateOf(rule);
          if (unreadable.has(protocol)) continue;
          unreadable.add(protocol);
          reportCaveat(['fault-beside-http', protocol ?? 'another protocol'], { subject: rule.effect.container });
        }
      },
    };
  }

  private stateOf(rule: HttpRule): RuleState {
    return this.states.getOrInsertComputed(rule, ({ id, effect }) => ({
      matches: requestMatcher(effect.request),
      draws: new FlowDraws(this.machine.random(`fault/${id}/http`), flowOf),
      unreadable: new Set(),
    }));
  }
}

const flowOf = ({ remote, remotePort }: TcpConnection): number => hashText(`${remote} ${remotePort}`) | 0;
