// A lab with all of it going on at once: programs and a plugin with bugs, loops without end, hogs of memory, logs that
// grow for ever. It comes out the same in one process, over processes, and with processes that are killed; it verifies.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Cluster, describeWithServers, runProcesses } from '../../support/cluster.js';
import { type Ended, ROOT, lastObject, netreel, temporaryFolder } from '../../support/command.js';
import { sample } from '../../support/extent.js';

const folder = temporaryFolder();
const home = join(folder, 'home');
const file = join(folder, 'trouble.yaml');
const bugs = join(folder, 'bugs.cjs');
const environment = { NODE_OPTIONS: `--require ${bugs}`, NETREEL_UNBUNDLED: '1' };

/** Loaded by each process of a run before anything else. A copy of busybox that is called `crash` runs the program. */
const BUGS = `
const { catalogue } = require(${JSON.stringify(join(ROOT, 'packages/cluster/host/dist/index.js'))});
const { Cilium } = require(${JSON.stringify(join(ROOT, 'packages/cluster/host/dist/plugins/cilium.js'))});
catalogue.set('crash', function* (sys) {
  sys.udpSocket().bind(0, 4000);
  yield* sys.sleep(1000);
  throw new TypeError('injected');
});
Cilium.prototype.join = () => { throw new TypeError('injected'); };
`;

const SCENARIO = `
name: trouble
hosts: 2
steps:
  - host1: docker run -d --name busy busybox sh -c 'while :; do x=$((x+1)); done'
  - host1: docker run -d --name loud busybox yes
  - host1: docker run -d --name flood busybox cat /dev/zero
  - host1: docker run -d --name bomb --pids-limit 50 busybox sh -c 'bomb() { bomb | bomb & }; bomb; sleep 100'
  - host1: docker kill loud flood bomb
  - host1: docker run --name hog --memory 10m busybox sh -c 'cat /dev/zero | sort'
    expect: { exit: 137 }
  - host1: docker inspect -f '{{.State.OOMKilled}}' hog
    expect: { stdout: "true" }
  - host2: docker run --name crash busybox sh -c 'cp /bin/true /tmp/crash; /tmp/crash'
    expect: { exit: 139 }
  - host2: docker network create -d cilium net
  - host2: docker run --name plugged --network net busybox true
    expect: { exit: 125 }
  - host2: docker run --rm busybox echo fine
    expect: { stdout: fine }
`;

/** Each process loads all packages file by file, so there are as few as the kills need. */
const GROUPS = [
  { name: 'host1', service: 'host-agent', nodes: ['host1'] },
  { name: 'host2', service: 'host-agent', nodes: ['host2', 'overlay', 'router'] },
];

let embedded: Ended;
const result = (): { readonly run: string; readonly verdict: string; readonly history: string } => lastObject(embedded);

beforeAll(async () => {
  writeFileSync(bugs, BUGS);
  writeFileSync(file, SCENARIO);
  embedded = await netreel(['run', file, '--json'], { home, environment });
});

describe('a lab in which much fails', () => {
  it('goes on, and tells of each bug once', () => {
    expect([embedded.status, result().verdict]).toEqual([0, 'held']);
    expect(embedded.stderr.match(/a bug ended [^;]*(?= on host\d at)/g)).toEqual([
      'a bug ended program /tmp/crash',
      'a bug ended plugin cilium: Join',
    ]);
  });

  it('verifies', async () => {
    const { status, stdout } = await netreel(['verify', result().run], { home, environment });
    expect([status, stdout]).toEqual([0, expect.stringContaining(result().history)]);
  });
});

describeWithServers('the same lab over processes', () => {
  let cluster: Cluster;
  const before = { ...process.env };
  beforeAll(async () => {
    Object.assign(process.env, environment);
    cluster = await Cluster.start(folder);
  });
  afterAll(async () => {
    for (const name of Object.keys(environment)) {
      if (before[name] === undefined) delete process.env[name];
      else process.env[name] = before[name];
    }
    await cluster.stop();
  });

  it.each(
    sample(
      [
        ['undisturbed', []],
        ['with hosts that are killed', [4, 7]],
      ],
      ['with hosts that are killed'],
    ),
  )('has the same history, %s', async (_how, kills: readonly number[]) => {
    const { run, ending } = await runProcesses(file, folder, cluster, {
      groups: GROUPS,
      onStep: (index, lab) => {
        const { pid } = lab.byName.get(index === 4 ? 'host1' : 'host2')!;
        if (kills.includes(index) && pid !== undefined) process.kill(pid, 'SIGKILL');
      },
    });
    expect([ending, run.history]).toEqual(['done', result().history]);
  });
});
