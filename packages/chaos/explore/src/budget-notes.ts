// Tells the user what a search hits, and what it spares.

import { type Budget, hasFaults } from '@netreel/schedules';
import { type SimTime, writeDuration } from '@netreel/sim';
import type { TargetChoice } from './targets.js';
import { describeVariations } from './variations.js';

const NAMES_SHOWN = 12;

export function notesOf({ targets, spared, occupied }: TargetChoice, budget: Budget, overAt: SimTime): string[] {
  const { between, application } = budget;
  const list = (names: readonly string[]): string => {
    const unique = [...new Set(names)];
    const more = unique.length - NAMES_SHOWN;
    return unique.slice(0, NAMES_SHOWN).join(', ') + (more > 0 ? ` and ${more} more` : '');
  };
  const { variations } = application!;
  const varied = variations ? [`some runs have ${describeVariations(variations, list).join('; ')}`] : [];
  if (!hasFaults(budget))
    return variations ? ['no faults are drawn', ...varied] : ['nothing is drawn: the runs differ only in seeds'];
  const reasons = [...new Set(spared.values())].map(
    (reason) =>
      `${list([...spared].filter(([, each]) => each === reason).map(([{ reference }]) => reference))} (${reason})`,
  );
  const hit = [...targets.map(({ reference }) => reference), ...application!.outside!.map(({ name }) => name)];
  const { healedAt } = application!;
  const late = overAt > healedAt ? `, or at ${writeDuration(overAt)} if a container is slow to stop` : '';
  const kept = targets.filter((each) => occupied.has(each)).map(({ reference }) => reference);
  return [
    `faults hit ${list(hit) || 'no container'} from ${writeDuration(between[0])} on, `
      + `and are over at ${writeDuration(healedAt)}${late}`,
    ...(kept.length === 0 ? [] : [`never stopped: ${list(kept)} (runs a command of the scenario)`]),
    ...(reasons.length === 0 ? [] : [`spared: ${reasons.join('; ')}`]),
    ...varied,
  ];
}
