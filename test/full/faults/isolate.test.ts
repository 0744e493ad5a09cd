// isolate: containers cut off from each other, wherever they run and however they address each other.

import { FaultLab } from './lab.js';

const SERVER = 'busybox sh -c "echo hi > /index.html; httpd -f -h /"';

describe.each([
  ['a bridge', 1, 'docker network create net'],
  ['an overlay', 2, 'docker network create -d overlay --attachable net'],
  ['an encrypted overlay', 2, 'docker network create -d overlay --attachable -o encrypted net'],
])('on %s', (_name, hosts, create) => {
  const lab = new FaultLab(hosts);
  const hostOf = (name: string): string => (name === 'n3' ? `host${hosts}` : 'host1');
  const exec = (name: string, line: string): boolean => lab.succeeds(`docker exec ${name} ${line}`, hostOf(name));
  const NAMES = ['n1', 'n2', 'n3'];
  const open = (): string =>
    NAMES.flatMap((from) =>
      NAMES.filter((to) => from < to && exec(from, `wget -T 1 -qO- ${to}`)).map((to) => `${from}-${to}`),
    ).join(' ');

  beforeAll(() => {
    if (hosts > 1) lab.formSwarm();
    lab.type(create);
    for (const name of NAMES) lab.type(`docker run -d --init --name ${name} --network net ${SERVER}`, hostOf(name));
  });

  it('cuts from the named peers only, or from everybody', () => {
    let lift = lab.fault('isolate: n1, from: n3');
    expect(open()).toBe('n1-n2 n2-n3');
    expect(exec('n1', 'ping -c 1 -W 1 -s 4000 n3')).toBe(false);
    lift();
    lift = lab.fault('isolate: n3');
    expect(open()).toBe('n1-n2');
    lift();
    expect(open()).toBe('n1-n2 n1-n3 n2-n3');
  });

  it.each([
    ['in', [1, 0]],
    ['out', [0, 1]],
  ])('cuts one way: %s', (direction, heard) => {
    const requests = (): number[] =>
      ['n2', 'n3'].map((name) => {
        const [keys, counts] = lab.type(`docker exec ${name} grep ^Icmp: /proc/net/snmp`, hostOf(name)).split('\n');
        return Number(counts!.split(' ')[keys!.split(' ').indexOf('InEchos')]);
      });
    const before = requests();
    const lift = lab.fault(`isolate: n3, from: n2, direction: ${direction}`);
    expect([exec('n2', 'ping -c 1 -W 1 n3'), exec('n3', 'ping -c 1 -W 1 n2')]).toEqual([false, false]);
    lift();
    expect(requests().map((count, place) => count - before[place]!)).toEqual(heard);
  });

  it('follows a container to its new address', () => {
    const lift = lab.fault('isolate: n1, from: n3');
    lab.type(
      `docker rm -f n3; docker run -d --network net nginx; docker run -d --name n3 --network net ${SERVER}`,
      hostOf('n3'),
    );
    lab.seconds(2);
    expect(open()).toBe('n1-n2 n2-n3');
    lift();
  });
});

it('holds through a virtual IP, the routing mesh and a published port', () => {
  const lab = new FaultLab(2);
  lab.formSwarm();
  lab.type('docker network create -d overlay --attachable net');
  lab.type('docker service create --name web --replicas 2 --network net -p 8000:80 nginx');
  lab.type('docker run -d --name db -p 8001:80 nginx', 'host2');
  for (const name of ['peer', 'client']) lab.type(`docker run -d --name ${name} --network net busybox sleep 9999`);
  const answers = (name: string): number[] =>
    ['web', '192.168.65.12:8000', '192.168.65.12:8001'].map(
      (url) => [1, 2].filter(() => lab.succeeds(`docker exec ${name} wget -T 1 -qO- ${url}`)).length,
    );
  const lift = lab.fault('isolate: [web, db], from: peer, direction: in');
  expect([answers('peer'), answers('client')]).toEqual([
    [0, 0, 0],
    [2, 2, 2],
  ]);
  lift();
  lab.fault('isolate: peer, from: web.1, direction: in');
  expect(answers('peer')).toEqual([1, 1, 2]);
});

it('reports names that match nothing, and containers that it cannot reach', () => {
  const lab = new FaultLab(1);
  lab.type('docker run -d --name web --network host nginx');
  lab.fault('isolate: web, from: nobody');
  expect(lab.caveats()).toEqual([
    expect.stringContaining('nothing had this name (container nobody of'),
    expect.stringContaining('no effect on a network with the driver host'),
  ]);
});

it('a fault at a container can be limited to one of its networks', () => {
  const lab = new FaultLab(1);
  lab.type('docker network create a; docker network create b; docker run -d --name web --network a nginx');
  lab.type('docker network connect b web');
  lab.fault('drop: all, container: web, network: a');
  expect(['a', 'b'].map((net) => lab.succeeds(`docker run --network ${net} busybox wget -T 1 -qO- web`))).toEqual([
    false,
    true,
  ]);
});
