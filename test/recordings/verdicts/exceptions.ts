// The results of releases that today's build does not repeat. A new meaning needs a new key or new `defaults` instead.

interface Exception {
  readonly cases: readonly string[];
  readonly releases: readonly string[];
  /** Each of the cases differs from each of the releases by all of these. */
  readonly changes: readonly string[];
  /** Why the old result was wrong. */
  readonly reason: string;
}

const FROM_0_2_TO_0_7 = ['0.2.0', '0.3.0', '0.4.0', '0.5.0', '0.6.0', '0.7.0'];
const BEFORE_0_8 = ['0.1.0-1b9ce3ea', ...FROM_0_2_TO_0_7];

export const EXCEPTIONS: readonly Exception[] = [
  {
    cases: ['settling-cleanup-step.yaml'],
    releases: ['0.8.0'],
    changes: ['exit 1 → 0', 'no-lost-writes of w: failed → held'],
    reason: 'A step deletes the data on purpose, so the server has lost nothing.',
  },
  {
    cases: ['settling-later-write.yaml'],
    releases: ['0.8.0'],
    changes: ['exit 1 → 0', 'linearizable of clients: failed → held'],
    reason: 'A step writes the key on purpose, so the server has invented nothing.',
  },
  {
    cases: ['settling-expiring-key.yaml'],
    releases: ['0.8.0'],
    changes: ['exit 1 → 0', 'linearizable of w: failed → held'],
    reason: 'The key expires as the clients asked, in a run without a fault.',
  },
  {
    cases: ['settling-rate-bound.yaml'],
    releases: ['0.8.0'],
    changes: ['exit 1 → 0', 'measure traffic: failed → held'],
    reason: 'The mean included 30 s of settling after the last step.',
  },
  {
    cases: ['settling-never.yaml'],
    releases: ['0.8.0'],
    changes: ['exit 1 → 0', 'never ContainerDied: failed → held'],
    reason: 'The container ends after the last step, while only the checker waits.',
  },
  {
    cases: ['library-workloads.cjs'],
    releases: ['0.8.0'],
    changes: ['the client lives for 30 s: failed → held', 'a key expires after the workload: failed → held'],
    reason: 'The client and the key outlive the workload, and end while only the checker waits.',
  },
  {
    cases: ['set-lost-late.yaml'],
    releases: FROM_0_2_TO_0_7,
    changes: ['exit 0 → 1', 'no-lost-writes of clients: held → failed'],
    reason: 'The kill loses acknowledged writes, and the final read came before it.',
  },
  {
    cases: ['failed-set-up.yaml'],
    releases: BEFORE_0_8,
    changes: ['step 5: held → absent', 'availability of visitors: held → absent'],
    reason: 'After a failed set-up, the verdicts were about another system than the file describes.',
  },
  {
    cases: ['strict-outage.yaml'],
    releases: FROM_0_2_TO_0_7,
    changes: ['exit 0 → 1', '--strict: held → failed'],
    reason: 'A workload without any answer or check shows nothing, and --strict must fail for that.',
  },
  {
    cases: ['strict-tear-down.yaml'],
    releases: FROM_0_2_TO_0_7,
    changes: ['exit 0 → 1', '--strict: held → failed'],
    reason: 'The copies were never seen to settle, and --strict must fail for what a verdict does not cover.',
  },
  {
    cases: ['placeholder-in-file.yaml'],
    releases: BEFORE_0_8,
    changes: ['exit 0 → 1', 'step 1: held → failed'],
    reason: 'Releases contradict each other. The meaning of 0.8.0 stays, and the run names the escape.',
  },
  {
    cases: ['unknown-host-name.yaml'],
    releases: BEFORE_0_8,
    changes: ['exit 0 → 1', 'step 2: held → failed'],
    reason: 'Releases contradict each other. Hosts resolve as in 0.8.0, unless the file has host-names: false.',
  },
  {
    cases: ['measure-pull-time.yaml'],
    releases: ['0.7.0'],
    changes: ['exit 0 → 1', 'measure cold-start: held → failed'],
    reason: 'Releases contradict each other. Pulls are free as in 0.8.0, unless the file has instant-pulls: false.',
  },
];
