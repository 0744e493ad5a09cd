// netreel join: another machine takes the place of a container, by the vxlan device of its own kernel.

import { isIPv4 } from 'node:net';
import { DockerClient } from '@netreel/docker-socket';
import { addressOf, mustFindLocalLab, orderControl } from '@netreel/lab';
import type { JoinedMachine } from '@netreel/outside';
import { EXIT, UserError } from '@netreel/errors';
import type { CommandContext } from '../context.js';
import { askEngine } from './engine-call.js';

export interface JoinOptions {
  readonly host?: string;
  readonly name?: string;
  readonly alias?: readonly string[];
  readonly ip?: string;
  readonly port: number;
}

const IMAGE = 'netreel/machine';

/** Prints what the machine has to run. */
export async function joinCommand(
  context: CommandContext,
  network: string,
  machine: string,
  { name, alias = [], port, ...options }: JoinOptions,
): Promise<void> {
  if (!isIPv4(machine)) throw new UserError(EXIT.wrong, `${machine}: expected the IPv4 address of the other machine`);
  const state = await mustFindLocalLab(context, 'join');
  const host = options.host ?? Object.keys(state.hosts)[0]!;
  const client = new DockerClient(addressOf(state, host).replace(/^unix:\/\//, ''));
  await askEngine(client, 'POST', '/images/create', { fromImage: IMAGE, tag: 'latest' });
  const address = options.ip ?? (await freeAddress(client, network));
  const { Id: container } = (await askEngine(client, 'POST', '/containers/create', name === undefined ? {} : { name }, {
    Image: IMAGE,
    Cmd: [machine],
    HostConfig: { NetworkMode: network, RestartPolicy: { Name: 'unless-stopped' } },
    NetworkingConfig: { EndpointsConfig: { [network]: { Aliases: alias, IPAMConfig: { IPv4Address: address } } } },
  })) as { Id: string };
  try {
    await orderControl(state.control, { do: 'expect', host, container, machine, port });
    await askEngine(client, 'POST', `/containers/${container}/start`);
    const joined = await orderControl(state.control, { do: 'join', host, container });
    context.out(scriptFor(joined, network));
    const words = name ?? container.slice(0, 12);
    context.notice(
      `${machine} is ${address} in ${network}, as container ${words} of ${host}, once it has run this as root`,
    );
  } catch (error) {
    await askEngine(client, 'DELETE', `/containers/${container}`, { force: '1' }).catch(() => undefined);
    throw error;
  }
}

/** One that the network gives out: the machine keeps it, whatever becomes of its container in between. */
async function freeAddress(client: DockerClient, network: string): Promise<string> {
  const { Id: probe } = (await askEngine(
    client,
    'POST',
    '/containers/create',
    {},
    { Image: IMAGE, Entrypoint: ['sleep', '60'], HostConfig: { NetworkMode: network } },
  )) as { Id: string };
  try {
    await askEngine(client, 'POST', `/containers/${probe}/start`);
    const {
      NetworkSettings: { Networks: networks },
    } = (await askEngine(client, 'GET', `/containers/${probe}/json`)) as {
      NetworkSettings: { Networks: { [name: string]: { IPAddress: string } } };
    };
    return Object.values(networks)[0]!.IPAddress;
  } finally {
    await askEngine(client, 'DELETE', `/containers/${probe}`, { force: '1' });
  }
}

/** For a shell of root; it may be run again. */
function scriptFor(
  { ends: { here, there, port, number }, interface: { mac, mtu, address } }: JoinedMachine,
  network: string,
): string {
  const device = `netreel${number}`;
  return `#!/bin/sh
# Takes this machine into network ${network} of a Netreel lab. With the word "leave" behind it: out again.
set -e
ip link delete ${device} 2> /dev/null || true
if [ "$1" = leave ]; then exit; fi
ip link add ${device} address ${mac} mtu ${mtu} type vxlan id ${number} \\
  local ${there} remote ${here} dstport ${port} nolearning
ip link set ${device} addrgenmode none
# Frames leave as they are, and are not cut by a network card that may not be there.
ip link set ${device} gso_max_segs 1 2> /dev/null || true
ip address add ${address} dev ${device}
ip link set ${device} up
# The name server of the lab.
ip neighbour replace 169.254.11.53 lladdr 02:42:a9:fe:0b:35 dev ${device} nud permanent
ip route replace 169.254.11.53 dev ${device}
`;
}
