import type { Upgrade } from '../facts/upgrade.js';
import { ROLLOUT_TITLE } from '../observe/watch.js';
import { swarm, verdictOf } from './testing.js';
import { judgeDeployment } from './upgrade.js';

const upgrade: Upgrade = {
  stage: 'upgrade',
  from: 'main',
  names: { old: 'shop', new: 'shop' },
  isStack: false,
  changes: [],
  unusedMounts: [],
  own: { 'before': [], 'steps': [], 'rollback': [], 'needs-rollback': false },
};
const variant = { steps: [{ afterNs: 0, step: { host1: 'docker compose up -d', title: ROLLOUT_TITLE } }] };
const commands = [{ exit: 0, stderr: '' }];
const STUCK = { recovery: 'failed', failures: ['stuck'] };

it.each([
  ['succeeds', { commands }, {}],
  ['fails', { commands: [{ exit: 1, stderr: 'dependency failed to start' }] }, STUCK],
  ['never ends', { commands: [] }, STUCK],
  ['updates a stack', { commands, swarm: swarm({ updateState: 'completed' }) }, {}],
  ['is rolled back by the swarm', { commands, swarm: swarm({ updateState: 'rollback_completed' }) }, STUCK],
])('judges a deployment that %s', (_, run, verdict) => {
  expect(verdictOf(judgeDeployment, { upgrade, variant, run })).toEqual(verdict);
});
