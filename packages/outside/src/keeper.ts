// Runs as the first process of fresh namespaces and keeps them: makes the interfaces of a container there, and hands
// what is behind them to the lab. When this process ends, all others there end with it.

import { execFileSync } from 'node:child_process';
import { type Socket, createSocket } from 'node:dgram';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { RealInterface } from '@netreel/host';
import { tapCalls } from '@netreel/native';
import { type Carrier, FRAMES_PORT, type KeeperOrder, type KeeperReady, VXLAN_PORT } from './keeper-order.js';

/** Simulated programs of the container have the upper half: what comes for a port finds the right ones. */
const LOCAL_PORTS = '10000 32767';

function run(program: string, ...words: string[]): void {
  execFileSync(program, words, { stdio: ['ignore', 'ignore', 'inherit'] });
}

/** Makes the device of an interface; the file behind it, if it has one. */
function make(carrier: Carrier, { name, mac, mtu }: RealInterface, place: number): readonly number[] {
  if (carrier === 'tap') {
    const file = tapCalls()!.make(name);
    run('ip', 'link', 'set', name, 'address', mac, 'mtu', String(mtu));
    return [file];
  }
  // This takes no right but that over the namespace.
  run('ip', 'link', 'add', name, 'address', mac, 'mtu', String(mtu), 'type', 'vxlan', 'id', String(place + 1),
    'dstport', String(VXLAN_PORT), 'local', '127.0.0.1', 'nolearning');
  // For an address of its own the kernel looks for a sibling of the device, and finds none; the broadcast address of
  // the loopback is spared from that.
  run('bridge', 'fdb', 'append', '00:00:00:00:00:00', 'dev', name, 'dst', '127.255.255.255', 'port',
    String(FRAMES_PORT));
  return [];
}

function arrange(carrier: Carrier, { interfaces, gateway, hostname, files }: KeeperOrder): KeeperReady {
  run('ip', 'link', 'set', 'lo', 'up');
  const taps = interfaces.flatMap((each, place) => {
    const { name, address } = each;
    const made = make(carrier, each, place);
    run('ip', 'link', 'set', name, 'addrgenmode', 'none');
    run('ip', 'address', 'add', address, 'dev', name);
    run('ip', 'link', 'set', name, 'up');
    return made;
  });
  if (gateway !== '') run('ip', 'route', 'add', 'default', 'via', gateway);
  run('hostname', hostname);
  writeFileSync('/proc/sys/net/ipv4/ip_local_port_range', LOCAL_PORTS);
  const folder = mkdtempSync(join(tmpdir(), 'netreel-real-'));
  for (const [path, text] of Object.entries(files)) {
    const own = join(folder, path.replaceAll('/', '_'));
    writeFileSync(own, text);
    run('mount', '--bind', own, path);
  }
  // What is mounted stays.
  rmSync(folder, { recursive: true });
  return { taps };
}

function bound(port: number, address: string): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const socket = createSocket('udp4');
    socket.once('error', reject);
    socket.bind(port, address, () => resolve(socket));
  });
}

async function main(): Promise<void> {
  const carrier = process.env['NETREEL_CARRIER'] as Carrier;
  const ready = arrange(carrier, JSON.parse(process.env['NETREEL_KEEPER'] ?? '') as KeeperOrder);
  const sockets = { names: await bound(53, '127.0.0.11'),
    ...(carrier === 'vxlan' && { frames: await bound(FRAMES_PORT, '0.0.0.0'), back: await bound(0, '127.0.0.1') }) };
  for (const [name, socket] of Object.entries(sockets)) {
    await new Promise<void>((resolve) => { process.send!(name, socket, {}, () => resolve()); });
    socket.close();
  }
  process.send!(ready);
}

// The lab is gone.
process.on('disconnect', () => process.exit());
// Signals of a terminal are for the program that runs here.
for (const signal of ['SIGINT', 'SIGQUIT', 'SIGHUP'] as const) process.on(signal, () => undefined);
main().catch((error: Error) => {
  process.stderr.write(`${error.message}\n`);
  process.exit(1);
});
