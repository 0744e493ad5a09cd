import { isRecord, isRecordIn, recordOf } from '../../../packages/base/sim/src/typed-records.js';
import { castsToAnyRecord, refusesUnknown, tablesOf, textsOf } from './records.js';
import { expectNone, files, isCode, isTest, read, sourceOf } from './tree.js';

/** Each table of records and the files that must know every one of its types. Events: the evolve that applies them. */
const KNOWN_BY: Readonly<Record<string,
  { readonly is: 'events' | 'inputs' | 'messages' | 'control'; readonly by: readonly string[] }>> = {
  kernelEvents: { is: 'events', by: ['packages/linux/kernel/src/evolve.ts'] },
  engineEvents: { is: 'events', by: ['packages/docker/engine/src/evolve.ts'] },
  networkEvents: { is: 'events', by: ['packages/docker/swarm/src/store/evolve.ts'] },
  swarmEvents: { is: 'events', by: ['packages/docker/swarm/src/store/swarm-evolve.ts'] },
  raftEvents: { is: 'events', by: ['packages/docker/raft/src/evolve.ts'] },
  memberEvents: { is: 'events', by: ['packages/docker/swarm/src/member/tables.ts'] },
  gossipEvents: { is: 'events', by: ['packages/docker/networkdb/src/evolve.ts'] },
  pluginEvents: { is: 'events', by: ['packages/docker/network-plugins/src/tables.ts'] },
  hostEvents: { is: 'events', by: ['packages/cluster/host/src/fault/faults.ts', 'packages/cluster/host/src/tables.ts',
    'packages/cluster/host/src/fault/hits.ts', 'packages/cluster/host/src/fault/tables.ts',
    'packages/cluster/host/src/power.ts', 'packages/cluster/host/src/fault/targets.ts',
    'packages/cluster/world/src/operator.ts', 'packages/cluster/host/src/typed-lines.ts',
    'packages/cluster/host/src/outside/services.ts', 'packages/cluster/host/src/past.ts',
    'packages/cluster/host/src/router-node.ts'] },
  caveatEvents: { is: 'events', by: ['packages/base/sim/src/caveats/log.ts'] },
  caveatMessages: { is: 'messages', by: ['packages/base/sim/src/caveats/log.ts'] },
  assertionEvents: { is: 'events',
    by: ['packages/base/sim/src/assertion.ts', 'packages/cluster/world/src/commands/tester.ts'] },
  runInputs: { is: 'inputs', by: ['packages/base/sim/src/seed.ts'] },
  outsideInputs: { is: 'inputs', by: ['packages/cluster/host/src/outside/connections.ts'] },
  interfaceInputs: { is: 'inputs', by: ['packages/cluster/host/src/outside/real-interfaces.ts'] },
  programInputs: { is: 'inputs', by: ['packages/cluster/host/src/outside/programs.ts'] },
  hostInputs: { is: 'inputs', by: ['packages/cluster/host/src/host.ts', 'packages/cluster/host/src/fault/faults.ts',
    'packages/cluster/host/src/typed-lines.ts', 'packages/cluster/host/src/workload-link.ts',
    'packages/cluster/host/src/side-effects/recorder.ts', 'packages/cluster/host/src/router-node.ts'] },
  underlayMessages: { is: 'messages', by: ['packages/cluster/host/src/host.ts', 'packages/cluster/host/src/power.ts',
    'packages/cluster/host/src/shortcuts.ts'] },
  storeMessages: { is: 'messages',
    by: ['packages/docker/swarm/src/control/control-plane.ts', 'packages/cluster/host/src/swarm-side.ts'] },
  dispatchMessages: { is: 'messages',
    by: ['packages/docker/swarm/src/control/dispatcher.ts', 'packages/docker/swarm/src/member/agent.ts'] },
  logMessages: { is: 'messages', by: ['packages/cluster/host/src/tasks/logs.ts'] },
  raftMessages: { is: 'messages', by: ['packages/docker/raft/src/raft.ts'] },
  gossipMessages: { is: 'messages', by: ['packages/docker/networkdb/src/gossip.ts'] },
  pluginMessages: { is: 'messages', by: ['packages/docker/network-plugins/src/key-value-store.ts',
    'packages/docker/network-plugins/src/weave/router.ts'] },
  omissionRecords: { is: 'messages', by: ['packages/base/sim/src/frames.ts'] },
  formerGossipMessages: { is: 'messages', by: ['packages/cluster/views/src/timeline/overlay-lines.ts'] },
  controlMessages: { is: 'control',
    by: ['packages/io/runtime/src/loop/conductor.ts', 'packages/io/runtime/src/loop/orders.ts',
    'packages/io/runtime/src/loop/node-process.ts',
    'packages/io/runtime/src/loop/node-runner.ts', 'packages/io/runtime/src/loop/peers.ts'] },
};

const tables = files.filter((path) => /^packages\/\w+\/[^/]+\/src\/.*\.ts$/.test(path) && !isTest(path))
  .flatMap((path) => tablesOf(sourceOf(path)));
const recorded = tables.filter((table) => !table.gathered);

describe('records', () => {
  it('every table of records is one that this page knows', () => {
    expectNone(recorded.filter(({ name }) => KNOWN_BY[name] === undefined)
      .map(({ name, path }) =>
        `${path}: ${name} is new; say in test/quick/tidy/records.rules.ts who applies or takes its records`));
    expectNone(Object.keys(KNOWN_BY).filter((name) => !recorded.some((table) => table.name === name))
      .map((name) => `test/quick/tidy/records.rules.ts: no table ${name} any more; take it out`));
  });

  it.each(Object.keys(KNOWN_BY))('%s: no type passes silently', (name) => {
    const { by, is } = KNOWN_BY[name]!;
    const instead = is === 'events' ? 'apply' : 'take';
    const known = textsOf(by);
    const table = recorded.find((each) => each.name === name)!;
    expect(table.types.length).toBeGreaterThan(0);
    expectNone(table.types.filter(({ type }) => !known.has(type))
      .map(({ type }) =>
        `${table.path}: ${type} of ${name} is not named in ${by.join(', ')}; ${instead} it there`));
  });

  it('an evolve says unreachable to what it does not know', () => {
    expectNone(Object.values(KNOWN_BY).filter(({ is }) => is === 'events').map(({ by }) => by[0]!)
      .filter((path) => path.endsWith('/evolve.ts') && !refusesUnknown(sourceOf(path)))
      .map((path) => `${path}: an unknown event would pass silently; end the switch in unreachable(event)`));
  });

  it('a number belongs to one type in the whole house', () => {
    const owner = new Map<number, string>();
    expectNone(recorded.flatMap(({ path, types }) => types.flatMap(({ type, number }) => {
      const other = owner.get(number);
      owner.set(number, type);
      return other === undefined ? []
        : [`${path}: ${type} has number ${number}, as ${other} has; pnpm proto --next prints a free one`];
    })));
  });

  it('whatever enters a history has its writer: protocol/src/rooms.ts lists its table', () => {
    const room = sourceOf('packages/io/protocol/src/rooms.ts').text;
    const covered = (name: string): boolean => room.includes(name)
      || tables.some((table) => table.gathered && table.name !== name
        && sourceOf(table.path).text.includes(`...${name}`) && covered(table.name));
    expectNone(recorded.filter(({ name }) => KNOWN_BY[name]?.is !== 'control' && !covered(name))
      .map(({ name, path }) =>
        `${path}: ${name} is not in packages/io/protocol/src/rooms.ts; records of it could not be written`));
  });
});

describe('typed records', () => {
  const table = {
    LinkAdded: { number: 16, fields: { link: 'int', name: 'text' } },
    LinkDeleted: { number: 17, fields: { link: 'int' } },
  } as const;

  it('no file that the linter checks casts to AnyRecord', () => {
    const exempt = new Set(read('test/lint/exempt-files.txt').split('\n'));
    expectNone(files.filter((path) => isCode(path) && !exempt.has(path) && read(path).includes('AnyRecord'))
      .flatMap((path) => castsToAnyRecord(sourceOf(path)))
      .map((place) => `${place}: a cast to AnyRecord hides wrong names and fields; use recordOf or isRecord`));
  });

  // The type check of the tests fails if one of the marked lines compiles.
  it('the constructor takes only records of the table, and does not copy them', () => {
    const record = { type: 'LinkDeleted', link: 1 } as const;
    expect(recordOf(table, record)).toBe(record);
    // @ts-expect-error The name is wrong.
    recordOf(table, { type: 'LinkDeletd', link: 1 });
    // @ts-expect-error A field is missing.
    recordOf(table, { type: 'LinkAdded', link: 1 });
    // @ts-expect-error The surplus field belongs to another record.
    recordOf(table, { type: 'LinkDeleted', link: 1, name: 'eth0' });
    // @ts-expect-error The field has another type.
    recordOf(table, { type: 'LinkDeleted', link: '1' });
  });

  it('the guards narrow a record to the fields of its row', () => {
    const body: { readonly type: string } = recordOf(table, { type: 'LinkDeleted', link: 1 });
    expect(isRecord(table, body, 'LinkDeleted') && body.link).toBe(1);
    expect(isRecordIn(table, body) && body.link).toBe(1);
    expect(isRecordIn(table, { type: 'toString' })).toBe(false);
    // @ts-expect-error The name is wrong.
    expect(isRecord(table, body, 'LinkDeletd')).toBe(false);
    // @ts-expect-error The name is wrong.
    expect(isRecordIn(table, body) && body.type === 'LinkDeletd').toBe(false);
    // @ts-expect-error The field belongs to another record.
    expect(isRecord(table, body, 'LinkDeleted') && body.name).toBeUndefined();
  });
});

describe('the check itself', () => {
  it.each([
    ['a as AnyRecord', 1],
    ['a as unknown as AnyRecord[]', 1],
    ['a as AnyRecord & { call: number }', 1],
    ['<sim.AnyRecord>a', 1],
    ['a as keyof AnyRecord', 0],
    ['const a: AnyRecord = b as HostEvent', 0],
  ])('counts the casts to AnyRecord in %s', (text, count) => {
    expect(castsToAnyRecord(sourceOf('a.ts', text))).toHaveLength(count);
  });

  it('reads tables out of code', () => {
    const text =
      'export const a = defineRecords({ X: { number: 16, fields: {} }, Y: { number: 17, fields: {} } });\n'
      + 'export const b = defineRecords({ ...a });';
    expect(tablesOf(sourceOf('a.ts', text))).toEqual([
      { name: 'a', path: 'a.ts', types: [{ type: 'X', number: 16 }, { type: 'Y', number: 17 }], gathered: false },
      { name: 'b', path: 'a.ts', types: [], gathered: true },
    ]);
  });

  it('a comment names no type', () => {
    expect(textsOf([], [sourceOf('a.ts', "// 'X'\nconst a = 'Y';")])).toEqual(new Set(['Y']));
  });

  it('an evolve without a last word is found', () => {
    expect(refusesUnknown(sourceOf('a.ts', 'switch (a) { default: return; }'))).toBe(false);
    expect(refusesUnknown(sourceOf('a.ts', 'switch (a) { default: unreachable(a); }'))).toBe(true);
  });
});
