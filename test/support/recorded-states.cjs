// The states that a recorder would store of a made-up server. A plain description gives each.

const { mkdirSync, writeFileSync } = require('node:fs');
const { join } = require('node:path');

const BEGAN_MS = Date.UTC(2026, 0, 5, 14);
const NOTHING = { options: [], omitted: [] };

const link = (name, kind, address, more) => ({
  name,
  kind,
  mtu: 1500,
  hasCarrier: true,
  addresses: [address],
  ...more,
});
const route = (destination, name, more) => ({
  family: 4,
  type: 'unicast',
  destination,
  link: name,
  table: 'main',
  ...more,
});
const tables = (links, routes, more) => ({
  links: [link('lo', '', '127.0.0.1/8', { mtu: 65_536 }), ...links],
  routes,
  rules: [],
  tunnels: [],
  sysctls: {},
  firewall: {},
  files: {},
  blindSpots: [],
  ...more,
});
const addressOf = ({ network, number }) => `10.${network}.0.${number}`;

/**
 * A container has `name`, `network` and `number`, and may have `startedS`, `isStopped`, `needs`, `port`,
 * `listeners`, and `facts` that are stored as they are.
 */
function containerOf(each) {
  const { name, network, number, startedS = -3600, isStopped, needs, port, listeners = ['*:80/tcp'], failing } = each;
  const ports = port ? [`${port}:80`] : [];
  return {
    ...NOTHING,
    id: `host1/${name}-${number}`,
    name,
    host: 'host1',
    image: 'acme/app',
    entrypoint: [],
    command: [],
    options: [...ports.map((value) => ['publish', value]), ...(needs ? [['env', `UPSTREAM=http://${needs}`]] : [])],
    mode: `net${network}`,
    endpoints: [{ network: `net${network}`, address: isStopped ? '' : addressOf(each), address6: '', options: [] }],
    ports: isStopped ? [] : ports,
    listeners: isStopped ? [] : listeners,
    status: isStopped ? 'exited' : 'running',
    health: '',
    exitCode: 0,
    restarts: 0,
    failing,
    createdMs: BEGAN_MS + 1000 * startedS,
    startedMs: BEGAN_MS + 1000 * startedS,
    finishedMs: BEGAN_MS + 1000 * (each.finishedS ?? startedS),
    ...each.facts,
  };
}

function namespaceOf(each) {
  const { name, network, number, inside } = each;
  const links = [link('eth0', 'veth', `${addressOf(each)}/24`, { peer: { mtu: 1500, master: `net${network}` } })];
  const routes = [
    route('default', 'eth0', { gateway: `10.${network}.0.1` }),
    route(`10.${network}.0.0/24`, 'eth0', { source: addressOf(each) }),
  ];
  return { ...NOTHING, id: `host1/${name}-${number}`, name, host: 'host1', tables: tables(links, routes, inside) };
}

function rulesOf(running, numbers, own) {
  const published = running.filter(({ port }) => port);
  const chains = ['USER', 'FORWARD', 'BRIDGE', 'CT', 'ISOLATION-STAGE-1', 'ISOLATION-STAGE-2'];
  return [
    '*raw',
    ...running.map((each) => `-A PREROUTING -d ${addressOf(each)}/32 ! -i net${each.network} -j DROP`),
    'COMMIT\n*filter\n:FORWARD DROP [0:0]\n:DOCKER - [0:0]',
    ...chains.map((name) => `:DOCKER-${name} - [0:0]`),
    ...own,
    '-A FORWARD -j DOCKER-USER\n-A FORWARD -j DOCKER-FORWARD\n-A DOCKER-FORWARD -m conntrack '
      + '--ctstate ESTABLISHED -j ACCEPT',
    ...numbers.map(
      (number) => `-A DOCKER-FORWARD -i net${number} -j ACCEPT\n-A DOCKER-FORWARD -o net${number} -j DOCKER`,
    ),
    ...published.map((each) => `-A DOCKER -d ${addressOf(each)}/32 -p tcp -m tcp --dport 80 -j ACCEPT`),
    'COMMIT\n*nat\n:DOCKER - [0:0]\n-A PREROUTING -m addrtype --dst-type LOCAL -j DOCKER',
    ...numbers.map((number) => `-A POSTROUTING -s 10.${number}.0.0/24 ! -o net${number} -j MASQUERADE`),
    ...published.map(
      (each) => `-A DOCKER -p tcp -m tcp --dport ${each.port} -j DNAT --to-destination ${addressOf(each)}:80`,
    ),
    'COMMIT',
  ].join('\n');
}

function machineOf(
  { rules = [], nft, links = [], routes = [], listeners = ['*:22/tcp'], bootId = 'first' },
  running,
  numbers,
) {
  return tables(
    [
      link('eth0', '', '192.168.65.11/24'),
      link('docker0', 'bridge', '172.17.0.1/16'),
      ...numbers.map((number) => link(`net${number}`, 'bridge', `10.${number}.0.1/24`)),
      ...links,
    ],
    [
      route('default', 'eth0', { gateway: '192.168.65.1' }),
      route('192.168.65.0/24', 'eth0'),
      ...numbers.map((number) => route(`10.${number}.0.0/24`, `net${number}`)),
      ...routes,
    ],
    {
      sysctls: { 'ipv4/ip_forward': '1', 'bridge/bridge-nf-call-iptables': '1' },
      firewall: { iptables: rulesOf(running, numbers, rules), nft },
      daemon: {},
      listeners,
      ssh: { ports: [] },
      gatewayAddresses: [],
      bootId,
    },
  );
}

/** `reads` is `engine` or `host` for a recorder that does not look into containers. */
function clusterOf({ containers, host, reads, ...own }) {
  const numbers = [...new Set(containers.map(({ network }) => network))];
  const running = containers.filter(({ isStopped }) => !isStopped);
  const machine = machineOf(own, running, numbers);
  const network = (name, options) => ({
    ...NOTHING,
    id: `host1/${name}`,
    name,
    host: 'host1',
    driver: 'bridge',
    options,
  });
  return {
    hosts: [
      {
        ...NOTHING,
        id: 'host1',
        name: 'host1',
        host: '',
        contact: 'read',
        seesSwarm: false,
        address: '',
        release: '28.5.2',
        clockOffsetMs: 0,
        daemon: {},
        machine: reads === 'engine' ? undefined : machine,
        ...host,
      },
    ],
    networks: [
      network('bridge', []),
      ...numbers.map((number) =>
        network(`net${number}`, [
          ['subnet', `10.${number}.0.0/24`],
          ['opt', `com.docker.network.bridge.name=net${number}`],
        ]),
      ),
    ],
    containers: containers.map(containerOf).map((each) => (reads ? { ...each, listeners: undefined } : each)),
    namespaces: reads ? [] : running.map(namespaceOf),
  };
}

/** `states` are pairs of a second and a description, whose `frame` is stored as it is. Each call starts a recorder. */
function writeRecording(folder, states) {
  const frames = [];
  let [before, lastS] = [{}, states[0][0]];
  for (const [second, description] of states) {
    for (; lastS + 10 < second; lastS += 10) frames.push({ atMs: BEGAN_MS + 1000 * (lastS + 10) });
    const now = clusterOf(description);
    const frame = {
      atMs: BEGAN_MS + 1000 * second,
      ...(frames.length === 0 && { format: 1, isResumed: true }),
      ...description.frame,
      put: {},
      drop: {},
    };
    for (const [kind, items] of Object.entries(now)) {
      const known = new Set(before[kind]?.map((item) => JSON.stringify(item)));
      frame.put[kind] = items.filter((item) => !known.has(JSON.stringify(item)));
      frame.drop[kind] = before[kind]?.map(({ id }) => id).filter((id) => !items.some((item) => item.id === id));
    }
    frames.push(frame);
    [before, lastS] = [now, second];
  }
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, `${frames[0].atMs}.jsonl`), frames.map((frame) => `${JSON.stringify(frame)}\n`).join(''));
}

module.exports = { BEGAN_MS, link, route, writeRecording };
