// What some records of one host have changed, in one line.

import { kernelEvents } from '@netreel/kernel/events';
import { type AnyRecord, type HistoryRecord, type RecordNamed, isRecord } from '@netreel/sim';

/** Only the first level that has records is told, since the later ones follow from it. */
const LEVELS = [
  /^(EngineRestarted|EngineUpgraded|FaultAdded|FaultRemoved)$/,
  /^(Container(Started|Died|Paused|Unpaused|Renamed|Removed)|Network(Created|Removed))$|^StoreService/,
  /^Endpoint(Joined|Left)$/,
  /^((Link|Address6?)(Added|Deleted|Up|Down|MtuSet)|Rout|Policy|Nft|Ipset|Qdisc)|(Sysctl|Forwarding)Set$/,
];
const RULE_COUNTS = { RuleAppended: 1, RuleInserted: 1, RuleDeleted: -1 };
const SHOWN = 3;

const isRuleChange = (body: AnyRecord): body is RecordNamed<typeof kernelEvents, keyof typeof RULE_COUNTS> =>
  body.type in RULE_COUNTS;

export class ChangeSummary {
  private readonly levels = LEVELS.map(() => new Set<string>());
  /** Loading a rule set deletes and adds the rules that stay, so only the balance is a change. */
  private readonly rules = new Map<string, { readonly balance: number; readonly text: string }>();

  static counts({ kind, body: { type } }: HistoryRecord): boolean {
    return kind === 'event' && (type in RULE_COUNTS || LEVELS.some((types) => types.test(type)));
  }

  /** `told` is the line of a record that `counts`. */
  add({ body }: HistoryRecord, told: string): void {
    if (isRuleChange(body)) {
      const { netns, table, chain, rule } = body;
      const key = [netns, table, chain, rule].join(' ');
      const balance = (this.rules.get(key)?.balance ?? 0) + RULE_COUNTS[body.type];
      this.rules.set(key, { balance, text: `${chain} ${rule}` });
    } else if (isRecord(kernelEvents, body, 'PolicySet')) {
      const { chain, policy } = body;
      // A chain has one of two policies, so a second change undoes the first.
      const textOf = (name: string): string => `the policy of ${chain} was set to ${name}`;
      const texts = this.levels.at(-1)!;
      if (!texts.delete(textOf(policy === 'DROP' ? 'ACCEPT' : 'DROP'))) texts.add(textOf(policy));
    } else {
      this.levels[LEVELS.findIndex((types) => types.test(body.type))]!.add(told.replace(/ runs, pid \d+$/, ' started'));
    }
  }

  /** Empty if nothing has changed. */
  get text(): string {
    const docker = this.levels.slice(0, -1).find(({ size }) => size > 0);
    const parts = [
      ...(docker ?? [...this.ruleTexts(-1, 'removed'), ...this.ruleTexts(1, 'added'), ...this.levels.at(-1)!]),
    ];
    return [...parts.slice(0, SHOWN), ...(parts.length > SHOWN ? [`and ${parts.length - SHOWN} more`] : [])].join('; ');
  }

  private ruleTexts(sign: number, verb: string): string[] {
    const rules = [...this.rules.values()].filter(({ balance }) => balance * sign > 0);
    const count = rules.reduce((sum, { balance }) => sum + balance * sign, 0);
    return count > 1
      ? [`${count} firewall rules were ${verb}`]
      : rules.map(({ text }) => `the firewall rule "${text}" was ${verb}`);
  }
}
