// The ways in which a scenario's fault can end. Each fault begins 2 s into a workload of 4 s, at 10 s of the lab.

export interface Ending {
  readonly steps?: readonly object[];
  readonly meanwhile?: readonly object[];
  /** The fault never ends, and n3 stays silent. */
  readonly isEndless?: true;
  /** Parts of the caveats that a pass must have. */
  readonly caveats?: readonly string[];
}

export const NOT_ENDED = 'a fault had not ended by the final reads';
const SILENT = '192.168.65.13 did not answer the final reads';
const partition = [['host1', 'host2', 'router'], ['host3']];
/** Clients still reach n3, which falls behind. */
export const POLLS = { from: 'host3', to: 'host1', protocol: 'udp', port: 7000 };
const RULE = 'INPUT -s 192.168.65.13 -j DROP';

/** Faults of 40 s last longer than `recover` and `settle`, so final reads that do not wait for them go wrong. */
export const ENDINGS: Readonly<Record<string, Ending>> = {
  'for': { steps: [{ fault: { partition, for: '40s' } }] },
  'for, with a stale copy in reach': { steps: [{ fault: { drop: 'all', ...POLLS, for: '40s' } }] },
  'for, of the frozen leader': { steps: [{ fault: { freeze: 'n1', for: '5s' } }] },
  'lift': { steps: [{ fault: { drop: 'all', ...POLLS, id: 'cut' } }, { wait: '40s' }, { lift: 'cut' }] },
  'lift before for': { steps: [{ fault: { partition, for: '1h' } }, { wait: '10s' }, { lift: 'all' }] },
  'lift under meanwhile': {
    steps: [{ fault: { drop: 'all', ...POLLS, id: 'cut' } }],
    meanwhile: [{ at: '50s', lift: 'cut' }],
  },
  'for under meanwhile': { meanwhile: [{ at: '10s', fault: { drop: 'all', ...POLLS, for: '40s' } }] },
  'for, after the last step': { meanwhile: [{ at: '50s', fault: { partition, for: '5s' } }] },
  'a count of messages': { steps: [{ fault: { drop: 45, ...POLLS } }] },
  'times': { steps: [{ fault: { loss: '100%', ...POLLS, times: 20 } }] },
  'restore after a kill': { steps: [{ fault: { kill: 'n1', for: '40s', restore: true } }] },
  'restore after a power loss': { steps: [{ fault: { 'power-loss': 'host3', 'for': '10s', 'restore': true } }] },
  'the end of a restart': { steps: [{ fault: { restart: 'n1', for: '5s' } }] },
  'a restart policy': { steps: [{ host1: 'docker update --restart always n1' }, { fault: { kill: 'n1' } }] },
  'a restart policy at a boot': {
    steps: [{ host1: 'docker update --restart always n1' }, { fault: { 'power-loss': 'host1', 'for': '10s' } }],
  },
  'docker start': { steps: [{ fault: { kill: 'n1' } }, { wait: '40s' }, { host1: 'docker start n1' }] },
  'docker start under meanwhile': {
    steps: [{ host3: 'docker kill n3' }],
    meanwhile: [{ at: '50s', host3: 'docker start n3' }],
  },
  'docker unpause': { steps: [{ host3: 'docker pause n3' }, { wait: '40s' }, { host3: 'docker unpause n3' }] },
  'iptables -D': { steps: [{ host1: `iptables -I ${RULE}` }, { wait: '40s' }, { host1: `iptables -D ${RULE}` }] },
  'never, of a partition': { steps: [{ fault: { partition } }], isEndless: true, caveats: [NOT_ENDED, SILENT] },
  'never, of a kill': { steps: [{ fault: { kill: 'n3' } }], isEndless: true, caveats: [SILENT] },
};

const COMPACTION = { host2: 'curl -fsS -X DELETE http://192.168.65.11/log', resets: [] };

/** What can follow when the cluster has long been calm. */
export const LATER_EVENTS = {
  'nothing': [],
  'a wait': [{ wait: '3s' }],
  'a compaction': [{ wait: '50s' }, COMPACTION],
  'a crash': [{ wait: '50s' }, { fault: { kill: 'n1', for: '1s', restore: true } }],
  'a power loss': [
    { wait: '50s' },
    COMPACTION,
    { fault: { 'power-loss': 'host1', 'unsynced': 'lost', 'for': '1s', 'restore': true } },
  ],
} as const satisfies Record<string, readonly object[]>;
