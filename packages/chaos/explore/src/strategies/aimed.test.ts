import { ScenarioText, readBudget, scheduleStepOf } from '@netreel/scenario';
import { type Budget, PROGRAM_PATTERNS, aimOf, endOf, scheduleOf } from '@netreel/schedules';
import { SECOND } from '@netreel/sim';
import { MomentSample } from '@netreel/trials';
import { aimed } from './aimed.js';
import { outcomeOf } from './testing.js';

const between = [SECOND, 8 * SECOND] as const;
const budget: Budget = {
  ...readBudget(new ScenarioText('app.yaml', 'hosts: 1\nsteps: [{ wait: 12s }]'), between),
  kinds: PROGRAM_PATTERNS,
  operations: [],
  count: [1, 2],
  application: {
    targets: [
      { name: 'n1', host: 'host1' },
      { name: 'n2', host: 'host1' },
    ],
    ownHosts: [],
    workAt: SECOND,
    healedAt: 10 * SECOND,
    hasPrograms: true,
    clocks: { stepNs: 0, driftPpm: 0 },
  },
};

/** The aimed schedules after a run in which n1 is cut off, and n2 sends often before its election and once after. */
function children() {
  const probe = new MomentSample();
  for (let at = 2 * SECOND; at < 3 * SECOND; at += SECOND / 100) probe.see('send', 'n2', '80 ping', at);
  probe.see('log', 'n2', 'elected in term 2', 3 * SECOND);
  probe.see('send', 'n2', '80 ping', 4 * SECOND);
  const strategy = aimed();
  const steps = [scheduleStepOf({ at: '1s', fault: { isolate: 'n1', for: '8s' } }, [])];
  strategy.learn!(outcomeOf({ steps }, { moments: probe.moments() }));
  const planner = strategy.planner({ budget, interleaving: undefined });
  return Array.from({ length: 100 }, (_, seed) => scheduleOf(budget, planner({ seed, isFirst: true })!));
}

it('strikes a send in a rare state about as often as the same send in a common one', () => {
  const sends = children()
    .map((steps) => aimOf(steps[1]!)!)
    .filter(({ label }) => label.startsWith('send'));
  expect(sends.filter(({ state }) => state === 'elected in term …').length / sends.length).toBeGreaterThan(0.3);
});

it('keeps an earlier fault until the strike, and lifts it there in some schedules', () => {
  const leftNs = children().map(([earlier, strike]) => endOf(earlier!) - strike!.at);
  expect(Math.min(...leftNs)).toBeGreaterThan(0);
  expect(leftNs.filter((ns) => ns < SECOND / 5).length).toBeGreaterThan(30);
  expect(leftNs.filter((ns) => ns > 4 * SECOND).length).toBeGreaterThan(30);
});
