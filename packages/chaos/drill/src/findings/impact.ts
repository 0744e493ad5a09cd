// Ranks a cause by the harm that was measured, and by how common its variant says that the event is. Harm whose
// extent was not measured counts as lasting, so that no gate lets it pass.

import { IMPACTS, type Impact } from '@netreel/scenario';
import type { CellFacts, FailedCheck } from '../facts/facts.js';
import type { Loss, LossReach } from '../facts/loss.js';
import { roughly } from '../judge/amounts.js';
import { SETTLING_NS, lossesOf } from '../judge/loss-reach.js';
import { type Extent, type Symptom, workloadOf } from '../judge/symptom.js';

export interface Ranking {
  readonly impact: Impact;
  /** The harm that gives it this impact, as a clause. */
  readonly consequence: string;
  /** Absent if no harm was measured. */
  readonly occasion?: 'everyday' | 'rare' | 'exact-moment';
  /** If that harm is a loss of acknowledged writes. */
  readonly lossReach?: LossReach;
}

interface Harm extends Pick<Ranking, 'consequence' | 'lossReach'> {
  readonly extent: Extent;
}

export const NO_FAILURE: Ranking = { impact: 'minor', consequence: 'it is a warning, and fails no test' };
export const NO_VERDICT: Ranking = { impact: 'major', consequence: 'the run gives no verdict' };

/** The worst first. */
export const byImpact = (a: Pick<Ranking, 'impact'>, b: Pick<Ranking, 'impact'>): number =>
  IMPACTS.indexOf(a.impact) - IMPACTS.indexOf(b.impact);

/** False unless both are known. */
export const isBelowImpact = (impact: Impact | undefined, other: Impact | undefined): boolean =>
  impact !== undefined && other !== undefined && byImpact({ impact }, { impact: other }) > 0;

/** `service` is the one at fault, and `failures` are the symptoms that its cause stands for. */
export function rankingOf(facts: CellFacts, service: string, failures: readonly Symptom[]): Ranking {
  const { at, isRare } = facts.variant;
  const occasion = !isRare ? 'everyday' : at === undefined ? 'rare' : 'exact-moment';
  const impacts = {
    lasting: occasion === 'everyday' ? 'critical' : 'major',
    limited: 'major',
    passing: 'minor',
  } as const;
  const losses = lossesOf(facts, failures);
  const isOwn = (symptom: Symptom): boolean => 'service' in symptom && symptom.service === service;
  const rankings = [...failures]
    .sort((a, b) => Number(isOwn(b)) - Number(isOwn(a)))
    .map((symptom): Ranking => {
      const loss = isLoss(symptom) ? losses.find(({ workload }) => workload === workloadOf(symptom)) : undefined;
      const { extent, ...harm } = loss ? harmOfLoss(facts, service, symptom, loss) : harmOf(symptom);
      // A soak has no event.
      return { impact: impacts[symptom.extent ?? extent], ...(!facts.run.growth && { occasion }), ...harm };
    });
  return rankings.sort(byImpact)[0] ?? NO_FAILURE;
}

const isLoss = (symptom: Symptom): boolean =>
  symptom.kind === 'group-loss'
  || (symptom.kind === 'harmed-write' && symptom.harm !== 'doubled')
  || (symptom.kind === 'check' && symptom.check.lost !== undefined);

function harmOfLoss(facts: CellFacts, service: string, symptom: Symptom, loss: Loss): Harm {
  const { variant, upgrade, withOlderData = [] } = facts;
  const { lostNs, keptNs, ends, isTotal } = loss;
  const verb = symptom.kind === 'harmed-write' && symptom.harm === 'damaged' ? 'damages' : 'loses';
  const harm = (extent: Extent, words: string): Harm => ({
    extent,
    consequence: `${service} ${verb} ${words}`,
    lossReach: { lostNs, ...(keptNs !== undefined && { keptNs }) },
  });
  if (variant.effect === 'restore' && lostNs >= 0) return harm('lasting', 'writes from before the backup');
  if (lostNs >= SETTLING_NS) {
    // The finding's evidence counts the writes of the first run, which may have none of that age.
    const where = withOlderData.some((each) => each.lostNs === lostNs) ? 'in a longer run ' : '';
    return harm('lasting', `writes, ${where}even one that is ${roughly(lostNs)} old`);
  }
  if (ends === 'never') return harm('lasting', 'new writes from then on');
  if (lostNs < 0) return harm('limited', 'writes that come during the fault or soon after it');
  // A crash or a power loss may spare writes that are older than any in the run.
  const ignoresAge = upgrade !== undefined || variant.effect === 'replacement' || variant.effect === 'down-up';
  if (keptNs === undefined && isTotal && ignoresAge) return harm('lasting', 'all writes before the event');
  if (keptNs === undefined && upgrade) return harm('lasting', 'earlier writes, even the oldest that was checked');
  if (keptNs === undefined) return harm('lasting', `the writes of at least the last ${roughly(lostNs)}`);
  // A group is meant to outlast the hosts of its members.
  const isPassing = variant.poweredOff !== undefined && ends === 'at-fault' && symptom.kind !== 'group-loss';
  // Of the writes between a lost one and a settled one, the runs say nothing certain.
  const span = `${keptNs >= SETTLING_NS ? 'at least ' : ''}the last ${roughly(lostNs)}`;
  const latest = `the writes of ${span}${ends === 'later' ? ' and some later ones' : ''}`;
  return harm(isPassing ? 'passing' : 'limited', `${latest}, but keeps those that are ${roughly(keptNs)} old`);
}

function harmOf(symptom: Symptom): Harm {
  const lasting = (consequence: string): Harm => ({ extent: 'lasting', consequence });
  switch (symptom.kind) {
    case 'down':
      return lasting(`${symptom.service} ${symptom.staysDown ? 'stays down' : 'does not become healthy again'}`);
    case 'requests':
      return lasting(`the requests of ${symptom.workload} keep failing`);
    case 'lost-data':
      return lasting(symptom.isKey ? symptom.text : `${symptom.service} loses all that it has in ${symptom.folder}`);
    case 'harmed-write':
      return { extent: 'limited', consequence: 'a write is carried out twice' };
    case 'repeated-write':
    case 'group-stall':
      return { extent: 'limited', consequence: symptom.text };
    case 'check':
      return { extent: isLimited(symptom.check) ? 'limited' : 'lasting', consequence: `${symptom.check.check} fails` };
    default:
      return lasting(symptom.text);
  }
}

/** These checks fail for what happens on the way. None is minor, since the user has asked for it. */
const isLimited = ({ kind, anomaly }: FailedCheck): boolean =>
  anomaly === 'duplicated write' || kind === 'availability' || kind === 'never' || kind === 'sometimes';
