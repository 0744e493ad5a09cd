// Draws a small system with faults whose effect on its one check is known: some fail it, and the others are harmless.

import { RandomStream } from '../../../packages/base/sim/src/index.js';
import type { Fault, LabOptions, WorkloadOptions } from '../../../packages/interfaces/library/src/index.js';
import type { MechanismKind } from '../../../packages/cluster/views/src/index.js';

type Command = readonly [host: string, line: string];

/** `by name` leads over an overlay network. */
type Way = 'from a host' | 'from a container' | 'by name';

interface Harm {
  /** Each set suffices, and needs all its members. */
  readonly sets: readonly (readonly Fault[])[];
  /** What a mechanism may say of it. */
  readonly mechanisms: readonly MechanismKind[];
}

export interface Planted extends Pick<Harm, 'mechanisms'> {
  readonly lab: LabOptions;
  readonly setUp: readonly Command[];
  readonly workload: WorkloadOptions & { readonly name: string };
  readonly check: 'availability' | 'measure' | 'writes';
  /** In the order of time, which counts from the start of the workload. */
  readonly faults: readonly { readonly atMs: number; readonly fault: Fault }[];
  /** The ids of each set that fails the check. */
  readonly sets: readonly (readonly string[])[];
}

export const WORK_MS = 6_000;

const CUT: Fault = { partition: [['host1'], ['host2']], for: '1500ms' };
const KILL: Fault = { kill: 'server', restore: true, for: '1s' };
const FREEZE: Fault = { freeze: 'server', for: '1500ms' };
const POWER: Fault = { 'power-loss': 'host1', 'restore': true, 'for': '1s' };
const DOWN: readonly MechanismKind[] = ['no-listener', 'unreachable', 'lost-name', 'no-backend'];
const UNHEARD: readonly MechanismKind[] = ['unreachable', 'late-answers'];

/** Requests time out after 500 ms, and take two round trips. */
const OF_REQUESTS: readonly Harm[] = [
  { sets: [[CUT]], mechanisms: UNHEARD },
  { sets: [[KILL]], mechanisms: DOWN },
  { sets: [[FREEZE]], mechanisms: UNHEARD },
  { sets: [[POWER]], mechanisms: DOWN },
  { sets: [[{ loss: '70%', from: 'host2', to: 'host1', for: '2s' }]], mechanisms: UNHEARD },
  { sets: [[{ reject: 'all', from: 'host2', to: 'host1', for: '1500ms' }]], mechanisms: DOWN },
  { sets: [[{ isolate: 'server', for: '1500ms' }]], mechanisms: UNHEARD },
  { sets: [[{ delay: '400ms', from: 'host1', to: 'host2', for: '2s' }]], mechanisms: ['late-answers'] },
  {
    sets: [
      [
        { delay: '150ms', from: 'host2', to: 'host1', for: '3s' },
        { delay: '150ms', from: 'host1', to: 'host2', for: '3s' },
      ],
    ],
    mechanisms: ['late-answers'],
  },
  { sets: [[KILL], [CUT]], mechanisms: [...DOWN, ...UNHEARD] },
];

const OF_NAMES: readonly Harm[] = [
  { sets: [[{ dns: 'servfail', for: '1s' }]], mechanisms: ['lost-name'] },
  { sets: [[{ drop: 'all', port: 4789, for: '1500ms' }]], mechanisms: UNHEARD },
];

/** The server has its data only in memory. */
const OF_WRITES: readonly Harm[] = [KILL, POWER, { restart: 'server', for: '1s' } as const].map((fault) => ({
  sets: [[fault]],
  mechanisms: ['restarted'],
}));

/** None of them is felt, also not all together. The container `other` and host3 take no part in the work. */
const HARMLESS: readonly Fault[] = [
  { delay: '3ms', from: 'host2', for: '4s' },
  { delay: '5ms', jitter: '2ms', from: 'host1', for: '2s' },
  { duplicate: '30%', from: 'host2', for: '3s' },
  { reorder: '30%', from: 'host1', for: '3s' },
  { freeze: 'server', for: '40ms' },
  { date: '1h', from: 'host3', for: '2s' },
  { 'power-loss': 'host3', 'for': '2s' },
  { kill: 'other' },
  { loss: '50%', from: 'host3', for: '3s' },
  { partition: [['host3'], ['host1', 'host2']], for: '2s' },
];

/** With `image`, a real web server of that image does the work. */
export function planted(seed: number, image?: string): Planted {
  const random = new RandomStream(seed, 'planted');
  const pick = <T>(items: readonly T[]): T => items[random.below(items.length)]!;
  const check = pick<Planted['check']>(
    image === undefined ? ['availability', 'availability', 'measure', 'writes'] : ['availability', 'measure'],
  );
  const way = pick<Way>(['from a host', 'from a container', 'by name']);
  const { sets, mechanisms } = pick(
    check === 'writes' ? OF_WRITES : [...OF_REQUESTS, ...(way === 'by name' ? OF_NAMES : [])],
  );
  // Clients that write prove their operations first.
  const harmAtMs = (check === 'writes' ? 2_500 : 1_200) + 100 * random.below(10);
  const harmless = new Set(Array.from({ length: 1 + random.below(3) }, () => pick(HARMLESS)));
  const timed = [
    ...sets.flatMap((set, place) => set.map((fault) => ({ atMs: harmAtMs + 2_000 * place, fault }))),
    ...[...harmless].map((fault) => ({ atMs: 500 + 100 * random.below(35), fault })),
  ].sort((one, other) => one.atMs - other.atMs);
  const idOf = (fault: Fault): string => `f${timed.findIndex((each) => each.fault === fault) + 1}`;
  const { setUp, workload } = check === 'writes' ? COUNTER : webServer(image, way);
  return {
    lab: { hosts: 3, seed, ...(image !== undefined && { images: { [image]: 'real' } }) },
    setUp: [['host1', 'docker run -dit --name other busybox'], ...setUp],
    workload,
    check,
    faults: timed.map(({ atMs, fault }) => ({ atMs, fault: { ...fault, id: idOf(fault), optional: true } })),
    sets: sets.map((set) => set.map(idOf)),
    mechanisms,
  };
}

const COUNTER: Pick<Planted, 'setUp' | 'workload'> = {
  setUp: [
    ['host1', 'docker run -d --name server -p 6379:6379 redis:7 redis-server --save ""'],
    ['host2', 'docker run -d --name client redis:7 sleep 3600'],
  ],
  workload: {
    name: 'users',
    from: 'client',
    for: `${WORK_MS}ms`,
    clients: 2,
    increment: 'redis-cli -h host1 incr visits',
    read: 'redis-cli -h host1 incrby visits 0',
  },
};

function webServer(image: string | undefined, way: Way): Pick<Planted, 'setUp' | 'workload'> {
  const server = image === undefined ? 'nginx' : `${image} sh -c 'echo hello > /tmp/index.html; exec httpd -f -h /tmp'`;
  const from = way === 'from a host' ? 'host2' : 'client';
  const [network, to] = way === 'by name' ? ['net', 'http://server/'] : ['bridge', 'http://host1/'];
  return {
    setUp: [
      ['host1', 'docker network create -d overlay --attachable net'],
      ['host1', `docker run -d --name server --network ${network} -p 80:80 ${server}`],
      ['host2', `docker run -dit --name client --network ${network} busybox`],
      ['host2', 'sleep 1; curl -s http://host1/'],
    ],
    workload: { name: 'users', from, to, rate: '10/s', for: `${WORK_MS}ms`, timeout: '500ms' },
  };
}
