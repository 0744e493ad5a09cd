import { judgeRun } from './cell.js';
import { factsOf } from './testing.js';

const UNTRIED = 'no request reaches the changed service';

it.each([
  ['upgrade', true],
  ['rollback', false],
] as const)('a change that was not tried is a doubt of the cell of %s: %s', (fault, isDoubted) => {
  const facts = factsOf({ fault, upgrade: { changes: [], unusedMounts: [], untried: [UNTRIED] } as never });
  const { cell } = judgeRun({ ...facts, target: { ...facts.target, kind: 'project' } });
  expect(cell.doubts.includes(UNTRIED)).toBe(isDoubted);
});
