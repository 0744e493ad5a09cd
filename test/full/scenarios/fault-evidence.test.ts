// Every written fault needs evidence of its own. Each case without it has a twin that passes.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Outcome, pathsOf, runAndRecord } from '@netreel/lab';
import { readScenario } from '@netreel/scenario';
import { lastObject, netreel, temporaryFolder } from '../../support/command.js';

const cwd = temporaryFolder();
const call = (line: string) => netreel(line.split(' '), { home: join(cwd, 'home'), cwd });
const textOf = (scenario: object): string => JSON.stringify({ hosts: 2, ...scenario });
const write = (scenario: object) => writeFileSync(join(cwd, 'a.yaml'), textOf(scenario));
/** The one file that scenarios name. */
const LATE_OUTAGE = 'time,rtt (ms),loss (%)\n0s,20,0\n5s,20,100\n7s,20,0\n80s,20,0\n';
const ignore = () => undefined;

function run(scenario: object, heading = ''): Promise<Outcome> {
  const text = heading + textOf(scenario);
  const context = { paths: pathsOf(cwd, { NETREEL_HOME: join(cwd, 'home') }), notice: ignore };
  return runAndRecord(
    context,
    readScenario('a.yaml', text, undefined, (name) => ({ name, text: LATE_OUTAGE })),
    text,
    { result: ignore, notice: ignore },
  );
}

/** Each check that has not passed, as `NAME: REASON`. */
const doubtsOf = async (scenario: object, heading?: string): Promise<string[]> =>
  (await run(scenario, heading)).checks.flatMap(({ name, held, detail, undecided }) =>
    held ? [] : `${name}: ${undecided?.reason ?? `FAILED ${detail}`}`,
  );

const like = (pattern: RegExp) => expect.stringMatching(pattern);
const WEB = { host1: 'docker run -d --name web -p 8080:80 nginx' };
const USERS = { workload: { name: 'users', from: 'host2', to: 'http://host1:8080/', rate: '5/s', for: '2s' } };
const CURL = { host2: 'curl -s host1:8080' };
const PS = { host1: 'docker ps' };
const DELAY = { fault: { delay: '1ms' } };
const IDLE = { fault: { loss: '100%', port: 81, for: '1s', id: 'idle' } };
const PROBE = { reachable: { from: 'host2', to: 'web', port: 80 } };
const availability = [{ of: 'users' }];
const optional = ({ fault }: { fault: object }) => ({ fault: { ...fault, optional: true } });

describe('a fault that meets nothing', () => {
  it('leaves the later checks undecided, and not the earlier ones', async () => {
    expect(await doubtsOf({ steps: [WEB, CURL, IDLE, USERS], availability })).toEqual([
      like(/^step 4: .*fault idle .* met nothing/),
      like(/^availability of users: fault idle .* met nothing/),
    ]);
    expect(await doubtsOf({ steps: [WEB, CURL, optional(IDLE), USERS], availability })).toEqual([]);
  });

  it('is named on the line of each such check', async () => {
    const { checks } = await run({ steps: [WEB, IDLE, CURL] });
    expect(checks.at(-1)!.detail).toBe('it would pass, but without evidence of fault idle');
  });

  it.each([
    ['another has met a packet', [DELAY]],
    ['another has killed a container', [{ host1: 'docker run -d --name other nginx' }, { fault: { kill: 'other' } }]],
    ['another is optional', [optional({ fault: { dns: 'servfail' } })]],
    ['a probe has met another', [DELAY, PROBE]],
    ['an earlier one of its id has hit', [{ fault: { delay: '1ms', id: 'idle' } }, CURL, { lift: 'idle' }]],
  ])('is not excused because %s', async (what, others) => {
    const steps = what.includes('earlier') ? [...others, IDLE] : [IDLE, ...others];
    expect((await doubtsOf({ steps: [WEB, ...steps, CURL] })).at(-1)).toMatch(/fault idle .* met nothing/);
  });

  it.each([
    ['chance has spared every packet', [{ fault: { loss: '0.001%', port: 8080 } }, CURL]],
    ['a probe has met it', [DELAY, PROBE]],
    ['it has hit a host without containers', [{ fault: { pause: 'host2', for: '10ms' } }, PS]],
  ])('is not one if %s', async (_, steps) => expect(await doubtsOf({ steps: [WEB, ...steps] })).toEqual([]));

  it.each([
    { dns: 'servfail' },
    { disk: 'full', container: 'web' },
    { reset: 'web' },
    { 'slow-start': 'web' },
    { kill: 'web', truncate: 'web', path: '/none' },
  ])('may be %j', async (fault) => {
    expect(await doubtsOf({ steps: [WEB, { fault }, PS] })).toEqual([like(/^step 3: .* met nothing/)]);
  });

  it('may see only the broadcasts of work between other hosts', async () => {
    const steps = [WEB, { fault: { loss: '100%', from: 'host2', to: 'host3' } }, CURL];
    expect(await doubtsOf({ hosts: 3, coordinator: false, steps })).toEqual([like(/met nothing/)]);
  });

  it("may see only ARP's probe of a neighbour, five seconds after the work", async () => {
    const steps = (keys = {}) => [WEB, CURL, { fault: { delay: '1ms', for: '8s', ...keys } }, { wait: '9s' }, CURL];
    expect(await doubtsOf({ coordinator: false, steps: steps() })).toEqual([like(/met nothing/)]);
    expect(await doubtsOf({ coordinator: false, steps: steps({ protocol: 'arp' }) })).toEqual([]);
  });

  it("may see only a new container's gratuitous ARP", async () => {
    const network = { host1: 'docker network create -d macvlan --subnet 192.168.65.0/24 -o parent=eth0 lan' };
    const start = { host1: 'docker run -d --network lan --ip 192.168.65.200 nginx' };
    const doubts = (keys = {}) =>
      doubtsOf({
        coordinator: false,
        steps: [network, { fault: { delay: '1ms', ...keys } }, start, { wait: '3s' }, PS],
      });
    expect(await doubts()).toEqual([like(/met nothing/), like(/met nothing/)]);
    expect(await doubts({ protocol: 'arp' })).toEqual([]);
  });

  it("may see only IPv6's solicitations of other hosts, and its probe of a neighbour", async () => {
    const ping = { host2: 'ping -6 -c 1 host1' };
    const doubts = (...steps: object[]) =>
      doubtsOf({ hosts: 3, coordinator: false, underlay: { subnet6: '2001:db8:1::/64' }, steps });
    const lasting = (keys: object) => [{ fault: { delay: '1ms', for: '8s', ...keys } }];
    expect(await doubts(...lasting({ from: 'host2', to: 'host3' }), ping)).toEqual([like(/met nothing/)]);
    expect(await doubts(ping, ...lasting({}), { wait: '9s' }, ping)).toEqual([like(/met nothing/)]);
    expect(await doubts(ping, ...lasting({ protocol: 'arp' }), { wait: '9s' }, ping)).toEqual([]);
  });

  it('gets a check of its own if none follows it', async () => {
    expect(await doubtsOf({ steps: [WEB, { fault: { kill: 'wbe' } }] })).toEqual([
      'step 2: fault fault-1: fault fault-1 had no effect, as nothing had this name (container wbe)',
    ]);
  });
});

describe('a fault that hits', () => {
  const late = [WEB, USERS, { wait: '3s' }, { fault: { kill: 'web' } }];

  it('needs a later check', async () => {
    expect(await doubtsOf({ steps: late, availability })).toEqual([like(/^step 4: .*no check follows/)]);
    expect(await doubtsOf({ steps: [...late, PS], availability })).toEqual([]);
    expect(await doubtsOf({ steps: late, eventually: ['unique-addresses'] })).toEqual([]);
  });

  it('is not judged by the checks that a search adds', async () => {
    write({ steps: [...late, { wait: '1s' }], availability });
    const { status, stdout } = await call('explore a.yaml --runs 2 --parallel 0');
    expect([status, stdout]).toEqual([
      1,
      like(/without any fault: it has tested nothing\n.*no check follows the first hit/),
    ]);
  });

  it('has its hits in every report, with few records', async () => {
    const busy = { workload: { ...USERS.workload, rate: '200/s' } };
    const scenario = { steps: [WEB, { fault: { delay: '1ms', id: 'slow', for: '3s' } }, DELAY, busy, { wait: '4s' }] };
    write(scenario);
    const { stdout } = await call('run a.yaml --html a.html');
    const [, exact, least] = /^faults {3}slow: (\d+) hits; fault-2: at least (\d+) hits$/m.exec(stdout)!.map(Number);
    expect([exact! > 1200, least! <= exact!, least! > exact! * 0.75]).toEqual([true, true, true]);
    expect(readFileSync(join(cwd, 'a.html'), 'utf8')).toContain(`<li>slow: ${exact} hits</li>`);
    expect((await run(scenario)).faults).toEqual([
      { id: 'slow', hits: exact },
      { id: 'fault-2', hits: least, isLowerBound: true },
    ]);
    const records = (await call('log last --kind side-effect')).stdout.match(/has hit number/g)!.length;
    expect(records).toBeLessThan(exact! / 8);
  });
});

describe("a fault that meets only a swarm's own messages", () => {
  const swarm = (fault: object, seconds: number, more: object[] = []) => ({
    hosts: 3,
    swarm: true,
    steps: [WEB, { workload: { ...USERS.workload, for: `${seconds + 1}s` } }, { fault }, { wait: '30s' }, ...more],
    availability,
  });
  const cut = (seconds: number) => ({ partition: [['host1', 'host2'], ['host3']], for: `${seconds}s` });

  const withTasks = ({ steps, ...keys }: { steps: object[] }) => ({
    ...keys,
    steps: [
      { host1: 'docker network create -d overlay --attachable net' },
      { host1: 'docker service create --mode global --name all --network net -p 81:80 nginx' },
      { host1: 'docker run -d --name tools --network net busybox sleep 1d' },
      { wait: '10s' },
      ...steps,
    ],
  });

  it('is not judged by a workload', async () => {
    expect((await doubtsOf(swarm(cut(2), 2))).at(-1)).toMatch(/^availability.*met only messages of the control plane/);
  });

  const lag = { delay: '20ms', from: 'host3', for: '10s' };
  const lagging = (...steps: object[]) => ({
    hosts: 3,
    swarm: true,
    steps: [WEB, { wait: '5s' }, { fault: lag }, ...steps],
  });

  it('is not judged by a command, if it has only delayed gossip and heartbeats', async () => {
    expect(await doubtsOf(lagging({ wait: '6s' }, { host1: 'wget -qO- localhost:8080' }))).toEqual([
      expect.stringMatching(/wget.*met only messages of the control plane.*/),
    ]);
  });

  it.each([
    ['a check of the lab follows it', lagging({ wait: '6s' }, { check: 'tables-agree' })],
    ["it delays a command's orders", lagging({ host1: 'docker service create --mode global --name all nginx' })],
    ['a host was suspected, and a command follows it', swarm(cut(2), 2, [{ host1: 'docker node ls' }])],
    ['it aims at them', swarm({ ...cut(2), port: 7946 }, 2)],
    ['a port of the mesh has lost a task', withTasks(swarm(cut(15), 1, [{ host2: 'curl -s host1:81' }]))],
    ['a name has lost a task', withTasks(swarm(cut(15), 1, [{ host1: 'docker exec tools nslookup tasks.all.net' }]))],
    ['an address has lost a task', withTasks(swarm(cut(15), 1, [{ host1: 'docker exec tools wget -qO- 10.0.1.2' }]))],
  ])('is sound if %s', async (_, scenario) => expect(await doubtsOf(scenario)).toEqual([]));

  it.each([5, 15])('is not judged by work that does not depend on the swarm, after a cut of %d s', async (seconds) => {
    const later = [CURL, { host1: 'docker exec web true' }, PS];
    const doubts = await doubtsOf(swarm(cut(seconds), seconds, later));
    expect(doubts).toEqual(new Array(5).fill(like(/met only messages of the control plane/)));
  });

  it('is not judged by work that has no use for the tasks of a host that dropped out', async () => {
    const doubts = await doubtsOf(withTasks(swarm(cut(15), 15, [CURL])));
    expect(doubts).toEqual(new Array(3).fill(like(/met only messages of the control plane/)));
  });

  it('is not judged by the tasks of other hosts, if it cuts off an idle manager', async () => {
    const steps = [
      { host1: 'docker node promote host2 host3' },
      { host1: 'docker service create --constraint node.hostname==host2 --name one -p 8080:80 nginx' },
      { wait: '10s' },
      { fault: cut(15) },
      { wait: '20s' },
      CURL,
    ];
    expect(await doubtsOf({ hosts: 3, swarm: true, steps })).toEqual([like(/met only messages of the control plane/)]);
  });

  it('is sound if a suspicion runs out after its end, and a name is missed', async () => {
    const steps = [
      { host1: 'docker network create -d overlay --attachable net' },
      { host1: 'docker run -dit --name one --network net busybox' },
      { host2: 'docker run -dit --name two --network net busybox' },
      { wait: '5s' },
      { fault: { partition: [['host1'], ['host2']], for: '4900ms' } },
      { wait: '8s' },
      { host1: 'docker exec one ping -c 1 -W 1 two' },
    ];
    expect(await doubtsOf({ swarm: true, engine: '28', steps })).toEqual([]);
  });

  it('is not excused by the suspicion that another fault has caused', async () => {
    const steps = [{ fault: { ...lag, id: 'lag' } }, { wait: '3s' }, { fault: cut(5) }, { wait: '9s' }];
    expect(await doubtsOf({ hosts: 3, swarm: true, steps: [...steps, { host1: 'docker node ls' }] })).toEqual([
      like(/fault lag .* met only messages of the control plane/),
    ]);
  });

  it.each([5, 15])('is not excused by tasks on other hosts, after a cut of %d s', async (seconds) => {
    const service = { host1: 'docker service create --constraint node.hostname==host2 --name one nginx' };
    const { steps, ...keys } = swarm(cut(seconds), seconds, [CURL]);
    const doubts = await doubtsOf({ ...keys, steps: [service, ...steps] });
    expect(doubts).toEqual(new Array(3).fill(like(/met only messages of the control plane/)));
  });
});

describe('under meanwhile', () => {
  const beside = (...meanwhile: object[]) => ({ steps: [WEB, USERS], meanwhile });
  const KILL = { at: '30s', fault: { kill: 'web' } };
  const MISSPELT = { at: '2s', host1: 'docker kill wbe' };
  const DRAWN = { at: '1s', fault: { kill: 'gone' }, drawn: true };

  it('a step that is due after the end is undecided', async () => {
    expect(await doubtsOf(beside(KILL, { ...PS, at: '31s' }))).toEqual([
      like(/^step 3: .*over before its time/),
      like(/^step 4: .*over before its time/),
    ]);
    expect(await doubtsOf(beside({ ...KILL, ...optional(KILL) }))).toEqual([]);
  });

  it('a command that fails, fails the run', async () => {
    expect(await doubtsOf(beside(MISSPELT))).toEqual([like(/^step 3: host1: docker kill wbe: FAILED/)]);
  });

  it('a drawn step needs no evidence, and may have taken the targets of later ones', async () => {
    expect(await doubtsOf(beside(DRAWN, MISSPELT, KILL))).toEqual([]);
    expect(await doubtsOf(beside({ ...IDLE, at: '1ms', fault: { ...IDLE.fault, for: '1ms' } }, DRAWN))).not.toEqual([]);
  });

  it.each(['# Found by netreel explore a.yaml in run 3.\n', '# A test of netreel drill a.yaml: web is killed.\n'])(
    'the steps of a file of 0.11.0 with %j are drawn, and not those of a later one',
    async (heading) => {
      const keys = beside(MISSPELT, KILL);
      expect(await doubtsOf({ engine: '28', ...keys }, heading)).toEqual([]);
      expect(await doubtsOf({ engine: '29.8.0', ...keys }, heading)).toHaveLength(1);
    },
  );
});

it('the faults of an export of 0.11.0 are optional', async () => {
  expect(await doubtsOf({ engine: '28', steps: [WEB, IDLE, CURL] }, '# Exported from the run a.\n')).toEqual([]);
});

it('a finding passes once its cause is fixed, although its fault then meets nothing', async () => {
  const steps = [WEB, { workload: { ...USERS.workload, for: '10s' } }, { wait: '12s' }];
  write({ steps, availability, explore: { kinds: ['kill'] } });
  const { failures } = lastObject<{ failures: { file: string }[] }>(
    await call('explore a.yaml --first --parallel 0 --no-record --json'),
  );
  const file = join(cwd, failures[0]!.file);
  expect((await call(`run ${file}`)).status).toBe(1);
  writeFileSync(file, readFileSync(file, 'utf8').replace('--name web', '--name renamed'));
  expect((await call(`run ${file}`)).status).toBe(0);
});

it("the outage in a link's trace must fall into the work", async () => {
  const traced = (seconds: number, keys = {}) => ({
    underlay: { links: [{ between: ['host1', 'host2'], trace: 'late.csv', ...keys }] },
    steps: [WEB, { workload: { ...USERS.workload, for: `${seconds}s` } }],
  });
  expect(await doubtsOf(traced(2))).toEqual([like(/^step 2: .*no work met an outage in the trace/)]);
  expect([await doubtsOf(traced(6)), await doubtsOf(traced(2, { optional: true }))]).toEqual([[], []]);
});

it("the outage in a link's trace is not proved by the suspicion that another fault has caused", async () => {
  const links = [{ between: ['host1', 'host2'], trace: 'late.csv' }];
  const users = { workload: { ...USERS.workload, from: 'host1', for: '20s' } };
  const cut = { fault: { partition: [['host1', 'host2'], ['host3']], for: '5s' } };
  const steps = [WEB, users, { wait: '8s' }, cut, { wait: '6s' }, { host1: 'docker node ls' }];
  expect(await doubtsOf({ hosts: 3, swarm: true, underlay: { links }, steps })).toContainEqual(like(/met an outage/));
});

it('the work must cross the link whose trace has an outage', async () => {
  const links = [{ between: ['host1', 'host3'], trace: 'late.csv' }];
  const traced = (...steps: object[]) => doubtsOf({ hosts: 3, underlay: { links }, steps: [WEB, ...steps] });
  const users = (from: string) => ({ workload: { ...USERS.workload, from, for: '8s' } });
  expect(await traced(users('host2'))).toEqual([like(/^step 2: .*no work met an outage in the trace/)]);
  expect(await traced(users('host3'))).toEqual([]);
});

it.each([
  ["a link's trace", { underlay: { links: [{ between: ['host1', 'host2'], trace: 'late.csv' }] } }, []],
  ['a replay', {}, [{ fault: { replay: 'late.csv' } }]],
])('an outage of %s is not met by requests before and after it', async (_, keys, faults) => {
  const traced = (rate: string) =>
    doubtsOf({ ...keys, steps: [WEB, ...faults, { workload: { ...USERS.workload, rate, for: '12s' } }] });
  expect(await traced('15/min')).toEqual([like(/met an outage/)]);
  expect(await traced('1/s')).toEqual([]);
});

it('a drill fails if a step of its scenario is skipped', async () => {
  const tools = { host1: 'docker run -d --name tools golang:1.23 sleep 3600' };
  const web = { host1: WEB.host1.replace('-d', '-d --restart always') };
  write({ steps: [web, tools, USERS, { wait: '5s' }, { host1: 'docker exec tools go test ./...' }] });
  const ended = await call('drill a.yaml --service web --fault kill --lasting 1s --record none --parallel 1 --json');
  expect([ended.status, lastObject(ended)['undecided']]).toEqual([
    1,
    [{ check: like(/^step 5: .*go test/), reason: like(/stand-in/) }],
  ]);
});
