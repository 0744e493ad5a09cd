// The network stack of a node of the overlay service, for labs whose daemons send packets. Nobody can configure or
// inspect it, so its state is the machine's own and leaves no events.

import { Kernel, emptyKernelTables, evolveKernel } from '@netreel/kernel';
import type { Machine } from '@netreel/sim';
import type { FramePool } from '@netreel/wire';
import { HOST_NETNS } from '../drivers/bridge.js';
import { gatewayOf } from '../fabric.js';
import { kernelPort } from '../kernel-port.js';
import { Nics } from '../nics.js';
import type { Uplink } from '../uplink.js';

export interface ServiceStack {
  readonly nics: Nics;
  readonly kernel: Kernel;
}

export function bootServiceStack(machine: Machine, pool: FramePool, uplink: Uplink): ServiceStack {
  const tables = emptyKernelTables();
  const port = kernelPort(machine, (frame, waitNs) => uplink.frame(frame, waitNs));
  const kernel = new Kernel({ ...port, emit: (event) => evolveKernel(tables, event) }, pool, tables);
  const nics = new Nics(machine, kernel, pool);
  kernel.addNetns(HOST_NETNS);
  nics.boot({ ipv6: false });
  const gateway = gatewayOf(machine.lab, machine.index);
  kernel.addRoute({ netns: HOST_NETNS, destination: 0, prefix: 0, gateway, link: nics.first });
  return { nics, kernel };
}
