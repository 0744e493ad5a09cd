// Machines m1, m2 … at 10.0.0.1, 10.0.0.2 …: network namespaces on one bridge, with no route to anything else. The
// namespaces have no names, so they vanish with their processes.

import { spawnSync } from 'node:child_process';
import type { Deployment, Machine } from './deployment.js';

export const canMakeMachines =
  spawnSync('unshare', [
    '--net',
    '--uts',
    'sh',
    '-c',
    'ip link add br0 type bridge && ip link add type veth && hostname m0 && command -v nsenter',
  ]).status === 0;

export interface Machines {
  /** Counted from 1. */
  at(number: number): Machine;
  /** Drops all of the machine's packets silently, or stops doing so. */
  cut(number: number, isCut: boolean): Promise<unknown>;
}

export async function makeMachines(deployment: Deployment, count: number): Promise<Machines> {
  const pids: number[] = [];
  const at = (number: number): Machine => ['nsenter', '--target', String(pids[number]), '--net', '--uts'];
  const run = (number: number, script: string): Promise<unknown> =>
    deployment.start([...at(number), 'sh', '-ec', script]).exits(0);
  // Number 0 is the switch.
  for (let number = 0; number <= count; number++) {
    const holder = deployment.start([
      'unshare',
      '--net',
      '--uts',
      'sh',
      '-ec',
      `hostname m${number}; ip link set lo up; echo ready; exec cat`,
    ]);
    await holder.says('ready');
    pids.push(holder.child.pid!);
  }
  await run(0, 'ip link add br0 up type bridge');
  for (let number = 1; number <= count; number++) {
    await run(0, `ip link add m${number} up master br0 type veth peer name eth0 netns ${pids[number]}`);
    await run(number, `ip address add 10.0.0.${number}/24 dev eth0; ip link set eth0 up`);
  }
  return { at, cut: (number, isCut) => run(0, `ip link set m${number} ${isCut ? 'nomaster' : 'master br0'}`) };
}
