import { ScenarioText, readBudget } from '@netreel/scenario';
import { type Plan, drawPlan } from '@netreel/schedules';
import { mutated } from './mutated.js';
import { outcomeOf } from './testing.js';

const budget = readBudget(new ScenarioText('two.yaml', 'hosts: 2\nexplore: { faults: 6 }\n'), [0, 30e9]);

it('mutates the plan that reached a rare feature far more often than the others', () => {
  const strategy = mutated();
  const add = (plan: Plan, eventPairs: string): void =>
    strategy.learn!(outcomeOf({ plan }, { features: [{ eventPairs, tableDifferences: '' }] }));
  const [rare, usual] = [drawPlan(budget, 1), drawPlan(budget, 2)];
  add(rare, 'AAABAAACAAAD');
  add(usual, 'AAABAAAC');
  const planner = strategy.planner({ budget, interleaving: undefined });
  const plans = Array.from({ length: 200 }, (_, seed) => planner({ seed: seed + 3, isFirst: true }) ?? []);
  const children = (parent: Plan): number => plans.filter((plan) => plan.some((each) => parent.includes(each))).length;
  expect(children(rare)).toBeGreaterThan(170);
  expect(children(usual)).toBeLessThan(30);
});
