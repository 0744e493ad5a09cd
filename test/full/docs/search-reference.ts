// The tables of docs/reference/search.md. A new strategy, kind of search or variation does not compile without a text.

import type { StrategyName } from '@netreel/explore';
import { OPENING_MIXES } from '../../../packages/chaos/explore/src/strategies/calm.js';
import {
  EARLY_RUNS,
  SHARES,
  STAND_INS,
  STRATEGIES,
  type Shares,
} from '../../../packages/chaos/explore/src/strategies/shares.js';
import type { VariationName } from '../../../packages/cluster/schedules/src/step.js';
import { code, table } from '../../support/markdown.js';

const RESHAPING = 'workloads.md#faults-that-change-a-workload';
const WORKLOADS = '../chaos/checked-workloads.md#maintenance-and-surges';

const STRATEGY_TEXTS: Record<StrategyName, string> = {
  'calm': 'Only variations, since a stopped server has no races',
  'outages': 'A long stop, a kill and a silent loss of [each server that a client uses](#the-first-runs)',
  'long': 'One long fault, until each kind has hit each target. Random faults seldom outlast a failover',
  'crash-points': 'One run, [crashed at many file calls](#crashes-at-a-crash-point)',
  'unsynced':
    'A power loss just after a server with unsynced writes has sent a message. A later write could hide the lost '
    + 'one, so the power stays off until the workload ends, unless a later step needs the server',
  'aimed': 'A fault just when a program logged, sent or used a file in an earlier run',
  'chase': '[Several faults in a row](#chases), each at the member that has just taken over',
  'set-ups': 'The set-up with other random numbers, first without faults and then with random ones',
  'mutated': 'A changed copy of a schedule that reached a rare state of Docker',
  'random': 'Random faults and operations',
  'history': 'One window of [a replay that is longer than the work](#long-replays), the roughest first',
};

const SEARCH_KINDS: Record<keyof typeof SHARES, string> = {
  cluster: 'No programs are tested, as in a search for [bugs of Docker](../chaos/docker-bugs.md)',
  programs: 'Your programs, or a checked workload, without real images',
  series: 'The same, if the scenario ends with its wait and has no final checks, so that schedules can share a lab',
  realEarly: `Real images, in the first ${EARLY_RUNS} runs`,
  real: 'Real images, in later runs',
  realWithoutTargets: 'Real images, none of which is a target',
  withoutFaults: 'No fault is allowed',
};

const VARIATION_TEXTS: Record<VariationName | 'aimed-crashes', [effect: string, faults: string[]]> = {
  'stalls': [
    '[Single threads](../programs/real-images.md#stalls) of real images lose the processor for up to 200 ms',
    ['stall'],
  ],
  'slow-syncs': ['Each sync takes 1 to 15 ms', ['disk: slow']],
  'surges': ['A checked workload gets a burst of further clients, on few keys', ['surge']],
  'maintenance': [`A workload's [maintenance](${WORKLOADS}) comes in a burst`, ['maintain']],
  'subscribers': [
    'A feed has [further readers](../chaos/subscriptions.md#readers), and other rates of deletes and trims',
    ['subscribe'],
  ],
  'shapes': [
    `A checked workload has [other weights, keys, sizes of values, pauses or trims](${RESHAPING})`,
    ['reshape'],
  ],
  'aimed-crashes': ['The strategies `crash-points` and `unsynced` aim crashes', ['power-loss', 'kill']],
};

const NAMES = Object.keys(STRATEGIES) as StrategyName[];
/** The share of `history` and `outages` depends on the scenario, and not on the kind of search. */
const SHARING = NAMES.filter((name) => name !== 'history' && name !== 'outages');

function shareRows(): string[][] {
  return Object.entries(SEARCH_KINDS).map(([kind, text]) => {
    const shares: Shares = SHARES[kind as keyof typeof SHARES];
    const sum = Object.values(shares).reduce((total, share) => total + share, 0);
    return [text, ...SHARING.map((name) => (shares[name] ? `${Math.round((100 * shares[name]) / sum)} %` : '-'))];
  });
}

export function searchReference(): string {
  return [
    '## Strategies',
    "Strategies take turns at choosing a run's fault schedule. `--strategy crash-points chase` gives all turns to the\n"
      + 'named ones, and `--no-guidance` to `random`.',
    table(
      ['Strategy', 'Fault schedule'],
      NAMES.map((name) => [code(name), STRATEGY_TEXTS[name]]),
    ),
    'A turn that a strategy cannot use, as `chase` with one target, goes to one of '
      + `${STAND_INS.map(code).join(', ')}.\n`
      + `A search of real images begins with ${OPENING_MIXES.length} runs of \`calm\`, before those of \`outages\`. `
      + 'The shares of the turns depend on what is searched:',
    table(['Search', ...SHARING.map(code)], shareRows()),
    '## Variations',
    'Each variation is on by default, and `explore: { KEY: false }` turns it off.\n'
      + '[Runs with variations](#runs-with-variations) says what they hit, and how such runs are judged.',
    table(
      ['Key', 'In some runs', 'Fault in a finding'],
      Object.entries(VARIATION_TEXTS).map(([key, [effect, faults]]) => [
        code(key),
        effect,
        faults.map(code).join(', '),
      ]),
    ),
  ].join('\n\n');
}
