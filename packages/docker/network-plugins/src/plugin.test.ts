import { Agenda, type NodeSpec, RANK, RandomStream, SECOND, startOperation } from '@netreel/sim';
import { AddressMap } from './address-map.js';
import type { PluginMessage } from './messages.js';
import type { PluginAgentHost } from './host.js';
import { KeyValueStore } from './key-value-store.js';
import { type PluginTables, emptyPluginTables, evolvePlugins } from './tables.js';
import { WeaveRouter } from './weave/router.js';

/** Hosts whose agents hear each other after a millisecond, unless a link between them is cut. */
class AgentBench {
  now = 0;
  readonly tables: PluginTables[];
  readonly hosts: PluginAgentHost[];
  readonly hear: ((source: number, message: PluginMessage) => void)[] = [];
  readonly cut = new Set<string>();
  private readonly agenda = new Agenda();
  private count = 0;

  constructor(hosts: number, isFixed = true) {
    const nodes = Array.from({ length: hosts }, (_, index): NodeSpec =>
      ({ name: `host${index + 1}`, kind: 'host', address: 10 + index, mac: 0x5254_0000_0000 + index }));
    this.tables = nodes.map(emptyPluginTables);
    this.hosts = nodes.map((_, node) => ({ node, nodes, isFixed: () => isFixed, isFaultFree: () => true,
      now: () => this.now,
      schedule: (at, handler, argument) => this.agenda.push(at, RANK.timer, 0, this.count++, handler, argument, 0, 0),
      cancel: (ticket) => this.agenda.cancel(ticket), random: (purpose) => new RandomStream(1, `${purpose}/${node}`),
      newId: (kind, digits) => `${kind}${this.count++}`.padEnd(digits, '0'),
      emit: (event) => evolvePlugins(this.tables[node]!, event),
      send: (target, message) => {
        expect(target).not.toBe(node);
        if (this.cut.has(`${node}-${target}`) || this.cut.has(`${target}-${node}`)) return;
        this.agenda.push(this.now + 1_000_000, RANK.timer, 0, this.count++,
          { fire: () => this.hear[target]?.(node, structuredClone(message)) }, undefined, 0, 0);
      } }));
  }

  run(ns: number): void {
    const until = this.now + ns;
    while (this.agenda.pop(until)) {
      this.now = this.agenda.at;
      this.agenda.handler!.fire(this.agenda.argument as never);
    }
    this.now = until;
  }
}

function routers(hosts: number, isFixed = true): { bench: AgentBench; all: WeaveRouter[] } {
  const bench = new AgentBench(hosts, isFixed);
  const all = bench.hosts.map((host, node) => new WeaveRouter(host, bench.tables[node]!.weave, () => undefined));
  all.forEach((router, node) => { bench.hear[node] = (source, message) => router.receive(source, message as never); });
  for (const router of all) router.start();
  bench.run(SECOND);
  return { bench, all };
}

const take = (bench: AgentBench, router: WeaveRouter, endpoint: string): number | undefined => {
  let address: number | undefined;
  startOperation(router.take(endpoint), (taken) => { address = taken; });
  bench.run(40 * SECOND);
  return address;
};

describe('routers of Weave', () => {
  it('know the names of peers that they have no connection to', () => {
    const { bench, all } = routers(3);
    bench.cut.add('0-2');
    all[0]!.name('e1', 'shop', 7, false);
    bench.run(SECOND);
    expect(bench.tables[2]!.weave.names.get('e1')).toMatchObject({ name: 'shop', gone: false });
  });

  it('forget the names of a peer that no way leads to', () => {
    const { bench, all } = routers(2);
    all[0]!.name('e1', 'shop', 7, false);
    bench.run(SECOND);
    all[0]!.stop();
    bench.run(SECOND);
    expect(bench.tables[1]!.weave.names.size).toBe(0);
  });

  it('give addresses that nobody else gives, and share when one has none', () => {
    const { bench, all } = routers(2);
    const first = take(bench, all[0]!, 'a')!;
    expect(take(bench, all[1]!, 'b')).not.toBe(first);
    all[0]!.reset();
    all[0]!.start();
    bench.run(SECOND);
    const later = take(bench, all[0]!, 'c')!;
    expect([...bench.tables[1]!.weave.taken.keys()]).not.toContain(later);
  });

  it('ask another host for addresses, while a peer still tells of their own earlier life', () => {
    const { bench, all } = routers(3);
    bench.cut.add('0-1').add('0-2');
    all[0]!.reset();
    bench.cut.delete('0-1');
    all[0]!.start();
    bench.run(SECOND);
    expect(take(bench, all[0]!, 'a')).toEqual(expect.any(Number));
  });

  it.each([[true, 'number'], [false, 'undefined']])('reset one after the other, mended %s, give %s', (fixed, given) => {
    const { bench, all } = routers(2, fixed);
    for (const router of all) {
      router.reset();
      router.start();
      bench.run(SECOND);
    }
    expect(typeof take(bench, all[0]!, 'a')).toBe(given);
  });
});

describe('rows that agents share', () => {
  it('reach an agent that begins later, in their last state', () => {
    const bench = new AgentBench(2);
    const heard: unknown[] = [];
    const [here, there] = bench.hosts.map((host, node) => new KeyValueStore(host, bench.tables[node]!, 'flannel',
      (_, after) => heard.push(after?.value)));
    bench.hear[0] = (source, message) => here!.receive(source, message);
    here!.start();
    here!.write('lease', 1);
    here!.write('lease', 2);
    bench.run(SECOND);
    bench.hear[1] = (source, message) => there!.receive(source, message);
    there!.start();
    bench.run(SECOND);
    expect(heard).toEqual([2]);
  });
});

describe('the map of addresses', () => {
  const swapped = (fixed: boolean): number[] => {
    const bench = new AgentBench(1, fixed);
    const map = new AddressMap(bench.hosts[0]!, bench.tables[0]!, () => undefined);
    const row = (key: string, address: number) => ({ agent: 'cilium', node: 1, key, value: { address } });
    map.endpointChanged(undefined, row('db', 3));
    map.endpointChanged(undefined, row('web', 2));
    map.endpointChanged(row('db', 3), row('db', 2));
    map.endpointChanged(row('web', 2), row('web', 3));
    return [...bench.tables[0]!.mappings.keys()].sort();
  };

  it('keeps both of two endpoints that swapped their addresses', () => {
    expect(swapped(true)).toEqual([2, 3]);
  });

  it('loses one of them where the old address is deleted whosever it is', () => {
    expect(swapped(false)).toEqual([3]);
  });
});
