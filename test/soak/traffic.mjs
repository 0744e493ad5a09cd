// Runs the same commands in a lab and in network namespaces of this machine, and compares iperf3's goodput.
//   node test/soak/traffic.mjs [CASE…]
// Needs root, iproute2, iptables, iperf3, and a kernel with htb, u32, ingress, mirred and ifb.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const NETREEL = fileURLToPath(new URL('../../netreel', import.meta.url));
const [A, B] = ['ip netns exec left', 'ip netns exec right'];
const PAIR = [
  'set -e',
  'ip netns add left; ip netns add right',
  'ip link add v0 type veth peer name v1; ip link set v0 netns left; ip link set v1 netns right',
  `${A} ip address add 10.1.0.1/24 dev v0; ${A} ip link set v0 up`,
  `${B} ip address add 10.1.0.2/24 dev v1; ${B} ip link set v1 up`,
];

/** Two classes below 10 Mbit/s, one for each flow. */
const classes = (first, second) => [
  `${A} tc qdisc add dev v0 root handle 1: htb default 20`,
  `${A} tc class add dev v0 parent 1: classid 1:1 htb rate 10mbit`,
  `${A} tc class add dev v0 parent 1:1 classid 1:10 htb ${first}`,
  `${A} tc class add dev v0 parent 1:1 classid 1:20 htb ${second}`,
  `${A} tc filter add dev v0 parent 1: protocol ip u32 match ip dport 5201 0xffff flowid 1:10`,
];
const blackHole = (mode) => [
  `${A} tc qdisc add dev v0 root tbf rate 10mbit burst 3000 limit 100000`,
  `${A} sysctl -qw net.ipv4.tcp_mtu_probing=${mode}`,
  `${B} iptables -A INPUT -m length --length 1401:65535 -j DROP`,
];

/** The number of flows, and the commands before them. */
const CASES = {
  'htb-rates': [2, classes('rate 2mbit', 'rate 6mbit')],
  'htb-alone': [1, classes('rate 2mbit ceil 8mbit', 'rate 6mbit')],
  'htb-quanta': [2, classes('rate 1mbit ceil 10mbit', 'rate 3mbit ceil 10mbit')],
  'htb-prio': [2, classes('rate 1mbit ceil 10mbit prio 0', 'rate 3mbit ceil 10mbit prio 1')],
  'ifb': [
    1,
    [
      `${B} ip link add ifb0 type ifb; ${B} ip link set ifb0 up; ${B} tc qdisc add dev v1 ingress`,
      `${B} tc filter add dev v1 parent ffff: u32 match u32 0 0 action mirred egress redirect dev ifb0`,
      `${B} tc qdisc add dev ifb0 root tbf rate 5mbit burst 10k limit 30k`,
    ],
  ],
  'mtu-probing-1': [1, blackHole(1)],
  'mtu-probing-2': [1, blackHole(2)],
};

const folder = mkdtempSync(join(tmpdir(), 'netreel-traffic-'));
try {
  for (const name of process.argv.length > 2 ? process.argv.slice(2) : Object.keys(CASES)) {
    if (!(name in CASES)) throw new Error(`no case ${name}; there are ${Object.keys(CASES).join(', ')}`);
    const [flows, commands] = CASES[name];
    const ports = [5201, 5202].slice(0, flows);
    const traffic = [
      ...ports.map((port) => `${B} timeout 30 iperf3 -s -1 -p ${port} > /dev/null &`),
      'sleep 1',
      ...ports.map((port) => `${A} iperf3 -c 10.1.0.2 -p ${port} -C cubic -t 10 -f k > /run/flow-${port} &`),
      'wait',
      'cat /run/flow-* | grep receiver',
    ];
    const lab = inLab([...PAIR, ...commands, ...traffic].join('\n'));
    // A rule would see an offloaded packet as one.
    const linux = onLinux([...PAIR, `${A} ip link set v0 gso_max_segs 1`, ...commands, ...traffic].join('\n'));
    console.log(`${name}, Mbit/s: lab ${ratesOf(lab)}, Linux ${ratesOf(linux)}`);
  }
} finally {
  rmSync(folder, { recursive: true, force: true });
}

function inLab(script) {
  const file = join(folder, 'scenario.yaml');
  const steps = [{ host1: `mkdir -p /run\n${script}` }];
  writeFileSync(file, JSON.stringify({ coordinator: false, hosts: ['host1'], steps }));
  return execFileSync(NETREEL, ['run', file], { cwd: folder, encoding: 'utf8' });
}

/** The namespaces and files end with the script. */
function onLinux(script) {
  return execFileSync('unshare', ['-mn', 'sh', '-c', `mount -t tmpfs none /run || exit\n${script}`], {
    encoding: 'utf8',
  });
}

function ratesOf(output) {
  return [...output.matchAll(/([\d.]+) Kbits\/sec +receiver/g)]
    .map(([, rate]) => (rate / 1000).toFixed(2))
    .join(' and ');
}
