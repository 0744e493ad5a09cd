// Counts the reads in which a Node.js program gets its peer's writes from this machine's kernel, on several paths.
// Usage: node test/full/linux/measure-reads.mjs [--record]. README.md describes the method; --record writes reads.json.

import { writeFileSync } from 'node:fs';
import { release } from 'node:os';
import { Namespaces, PYTHON, beside, run, whatLacks } from './namespaces.mjs';

const [READER, WRITER] = ['10.9.0.1', '10.9.0.2'];
const CASES = [
  ...[1000, 10_000, 40_000, 100_000, 1_000_000].map((sizeBytes) => ({ writes: 1, sizeBytes })),
  { writes: 10, sizeBytes: 100 },
];

/** Each function joins two namespaces by devices that are called eth0. */
const PATHS = {
  'bridge': (namespaces, ends) => {
    const middle = namespaces.add('m');
    run('ip', '-n', middle, 'link', 'add', 'name', 'br0', 'up', 'type', 'bridge');
    ends.forEach((netns, place) => {
      run(
        'ip',
        '-n',
        middle,
        'link',
        'add',
        'name',
        `port${place}`,
        'up',
        'master',
        'br0',
        'type',
        'veth',
        'peer',
        'name',
        'eth0',
        'netns',
        netns,
      );
    });
  },
  'hosts': (_, ends) => cable(ends, 'eth0'),
  'overlay': (_, ends) => {
    cable(ends, 'nic');
    ends.forEach((netns, place) => {
      run('ip', '-n', netns, 'addr', 'add', `10.9.1.${place + 1}/24`, 'dev', 'nic');
      run(
        'ip',
        '-n',
        netns,
        'link',
        'add',
        'name',
        'eth0',
        'mtu',
        '1450',
        'type',
        'vxlan',
        'id',
        '4096',
        'remote',
        `10.9.1.${2 - place}`,
        'dstport',
        '4789',
      );
    });
  },
  'far': async (namespaces, ends) => {
    const middle = namespaces.add('m');
    await namespaces.start(middle, PYTHON, beside('relay.py'), 'tap0', 'tap1', '200');
    ends.forEach((netns, place) => {
      run('ip', '-n', middle, 'link', 'set', `tap${place}`, 'netns', netns, 'name', 'eth0');
    });
  },
  '1 Gbit/s': (_, ends) => slowCable(ends, '1gbit'),
  '100 Mbit/s': (_, ends) => slowCable(ends, '100mbit'),
  'lossy': (_, ends) => {
    cable(ends, 'eth0');
    inside(ends[1], 'ip', 'link', 'set', 'eth0', 'gso_max_segs', '1');
    inside(
      ends[1],
      'nft',
      'add table ip path; add chain ip path out { type filter hook postrouting priority 0; }; '
        + 'add rule ip path out meta length gt 1000 numgen random mod 100 lt 1 drop',
    );
  },
};

function inside(netns, ...words) {
  run('ip', 'netns', 'exec', netns, ...words);
}

/** A veth pair with the offloads of a NIC. */
function cable([reader, writer], name) {
  run('ip', '-n', reader, 'link', 'add', 'name', name, 'up', 'type', 'veth', 'peer', 'name', name, 'netns', writer);
  run('ip', '-n', writer, 'link', 'set', name, 'up');
  inside(reader, 'ethtool', '-K', name, 'gro', 'on');
}

/** With a burst of one frame, tbf cuts the sender's large segments and spaces them as a line does. */
function slowCable(ends, rate) {
  cable(ends, 'eth0');
  inside(ends[1], 'tc', 'qdisc', 'add', 'dev', 'eth0', 'root', 'tbf', 'rate', rate, 'burst', '1700', 'limit', '4mb');
}

/** With two cores the reader has one to itself and wakes soonest; with one it waits for the writer. */
async function measure(path, cores) {
  const namespaces = new Namespaces();
  try {
    const ends = [namespaces.add('r'), namespaces.add('w')];
    await PATHS[path](namespaces, ends);
    ends.forEach((netns, place) => {
      run('ip', '-n', netns, 'addr', 'add', `${[READER, WRITER][place]}/24`, 'dev', 'eth0');
      run('ip', '-n', netns, 'link', 'set', 'eth0', 'up');
      inside(netns, 'sysctl', '-qw', 'net.ipv4.tcp_no_metrics_save=1');
    });
    const start = (end, ...words) =>
      namespaces.start(
        ends[end],
        'taskset',
        '-c',
        String(end % cores),
        'chrt',
        '-f',
        '40',
        process.execPath,
        beside('read-peer.mjs'),
        ...words,
      );
    await start(1, 'write');
    const reader = await start(0, 'read', WRITER, JSON.stringify(CASES));
    await reader.ended;
    return reader.lines.map((line) => ({ path, cores, ...JSON.parse(line) }));
  } finally {
    await namespaces.remove();
  }
}

const lacks = whatLacks();
if (lacks === undefined) {
  const rows = [];
  for (const path of Object.keys(PATHS)) rows.push(...(await measure(path, 1)), ...(await measure(path, 2)));
  const lines = rows.map((row) => `  ${JSON.stringify(row)}`).join(',\n');
  const text = `{\n "kernel": "${release()}",\n "rows": [\n${lines}\n ]\n}\n`;
  if (process.argv.includes('--record')) writeFileSync(beside('reads.json'), text);
  else process.stdout.write(text);
} else {
  console.log(`skipped: ${lacks}`);
}
