// How two runs differ.

import { type FaultRule, describeFault, packedSeriesOf, ruleOf } from '@netreel/host';
import { type OpenedRun, outcomeDifferences, partingsOf, recordsInOrder } from '@netreel/lab';
import type { LabSpec } from '@netreel/sim';
import { ChangeSummary, Timeline, earliest } from '@netreel/views';
import type { Difference } from './api.js';

type Change = NonNullable<Difference['change']>;

const ENTRIES_MAX = 100;
/** These change what users have set up, though no host's network. */
const SET_UP = /^(Volume(Created|Removed)|Store(Network|Secret|Node|Cluster)(Created|Updated|Removed))$/;
/** Ids, MACs and pids depend on the seed and on all that ran before. */
const DRAWN = /\b[0-9a-z]{25}\b|[0-9a-f]{7,}|(?:[0-9a-f]{2}:){5}[0-9a-f]{2}|pid \d+/g;

export async function differenceOf(shown: OpenedRun, other: OpenedRun): Promise<Difference> {
  const { partings } = await partingsOf(shown.seeker, other.seeker);
  const parting = earliest(partings.filter((each) => each !== undefined));
  if (parting === undefined) return { first: null, change: null, outcomes: [], limits: [] };
  const { at, node, first } = parting;
  const { limits, ...found } = await outcomeDifferences(other.seeker, shown.seeker, ({ run }) => run);
  return {
    first: { at, node, sequence: first?.at === at ? first.sequence : null },
    change: firstUnmatched(await changesOf(shown, at), await changesOf(other, at)),
    outcomes: (['checks', 'commands', 'answers'] as const)
      .filter((part) => found[part].length > 0)
      .map((part) => ({ part, count: found[part].length, entries: found[part].slice(0, ENTRIES_MAX) })),
    limits,
  };
}

/** By what they did. Histories part as soon as a terminal opens or a lab waits longer, which tells a user nothing. */
async function changesOf({ lab, seeker }: OpenedRun, from: number): Promise<Map<string, Change[]>> {
  const { journal, run } = seeker;
  const { fold, numbers } = await seeker.tablesAt(Math.max(0, from - 1), [...lab.nodes.keys()]);
  const timeline = new Timeline(lab, fold);
  const changes = new Map<string, Change[]>();
  const faults = new Map<unknown, string>();
  for await (const batch of recordsInOrder(journal, run, lab, { from, numbers })) {
    for (const placed of batch) {
      const { node, record } = placed;
      const { at, sequence, body } = record;
      if (!ChangeSummary.counts(record) && !SET_UP.test(body.type)) {
        timeline.pass(placed);
        continue;
      }
      let text = timeline.tell(placed).text.replace(DRAWN, '');
      // A fault's line has its name and its end.
      if (body.type === 'FaultAdded' && 'rule' in body) {
        const rule = ruleOf(body.rule);
        faults.set(rule.id, (text = faultKey(rule, lab)));
      } else if (body.type === 'FaultRemoved' && 'id' in body) text = faults.get(body.id) ?? text;
      changes.getOrInsert(`${node} ${body.type} ${text}`, []).push({ run, at, node, sequence });
    }
  }
  return changes;
}

/** A replay counts by what it plays, since an export has its history in place of the file's name. */
function faultKey(rule: FaultRule, lab: LabSpec): string {
  const { effect } = rule;
  if (effect.kind !== 'replay' && effect.kind !== 'replay-downtimes') return describeFault(rule);
  const played = effect.kind === 'replay' ? packedSeriesOf(effect, lab) : effect.downtimes;
  return describeFault({ ...rule, effect: { ...effect, file: '', offsetNs: 0 } }) + JSON.stringify(played);
}

/** The earliest change that one run has more often than the other, at whatever time. */
function firstUnmatched(ours: Map<string, Change[]>, theirs: Map<string, Change[]>): Change | null {
  const unmatched = [...new Set([...ours.keys(), ...theirs.keys()])].flatMap((key) => {
    const [one = [], other = []] = [ours.get(key), theirs.get(key)];
    if (one.length === other.length) return [];
    const [more, fewer] = one.length > other.length ? [one, other] : [other, one];
    const distance = (change: Change, place: number): number => Math.abs(change.at - fewer[place]!.at);
    // It is the first whose successor is nearer to the other run's change.
    return more.find(
      (each, place) => place === fewer.length || distance(more[place + 1]!, place) < distance(each, place),
    )!;
  });
  return (
    unmatched.sort((one, other) => one.at - other.at || one.node - other.node || one.sequence - other.sequence)[0]
    ?? null
  );
}
