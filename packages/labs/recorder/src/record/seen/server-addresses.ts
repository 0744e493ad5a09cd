// Finds the address at which the recorder's machine reaches the published ports of each recorded server.

import { hostname, networkInterfaces } from 'node:os';
import { type EngineApi, type Host, type Published, ownAddressOf, sshHostOf } from '@netreel/clone';
import { sshTargetOf } from '@netreel/docker-socket';
import { isLoopback } from '@netreel/reach';

/** How the recorder reaches an engine. */
export interface Server {
  /** The name or address that its connection goes to: empty for a socket, undefined behind a jump host. */
  readonly dialled: string | undefined;
  /** As the engine reports it. Empty until it has answered. */
  readonly hostname: string;
}

export interface ThisMachine {
  readonly hostname: string;
  readonly addresses: readonly string[];
}

export type Way = { readonly address: string } | { readonly obstacle: string };

export const thisMachine = (): ThisMachine => ({
  hostname: hostname(),
  addresses: Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address)),
});

export async function dialledFor({ url, address }: Pick<EngineApi, 'url' | 'address'>): Promise<string | undefined> {
  const ssh = sshTargetOf(url);
  return ssh === undefined ? (address ?? '') : sshHostOf(ssh.words);
}

export class ServerAddresses {
  /** Of this machine. It is kept for as long as an interface has it, since a lost default route is an outage. */
  private own: string | undefined;

  constructor(
    private readonly serverOf: (host: string) => Server | undefined,
    private readonly machine = thisMachine,
  ) {}

  /** Undefined while the engine has not said which machine it runs on. */
  wayTo({ host, bound }: Pick<Published, 'host' | 'bound'>): Way | undefined {
    const server = this.serverOf(host.name);
    if (server === undefined) return { obstacle: `${host.name} is not recorded` };
    const { dialled } = server;
    if (dialled === undefined) return { obstacle: `SSH reaches ${host.name} through another machine` };
    if (dialled !== '' && !isLoopback(dialled)) {
      if (bound === '' || bound === dialled || bound === host.machine?.ssh.server) return { address: dialled };
      // From here, a private address may be another machine's.
      return { obstacle: `it is bound to ${bound}, and the recorder reaches ${host.name} at ${dialled}` };
    }
    if (server.hostname === '') return undefined;
    // A local socket can lead to a tunnel, a virtual machine or a lab.
    if (server.hostname !== this.machine().hostname) return { obstacle: `${host.name} is not this machine` };
    const address = bound || this.ownAddress(host);
    return this.isOwn(address) ? { address } : { obstacle: `this machine does not have its address ${address}` };
  }

  /** False for an address that this machine has given up. */
  stillLeadsTo(host: string, address: string): boolean {
    return address === this.serverOf(host)?.dialled || this.isOwn(address);
  }

  private ownAddress(host: Host): string {
    const candidates = [this.own ?? [], ownAddressOf(host)].flat();
    return (this.own = candidates.find((each) => this.isOwn(each)) ?? '127.0.0.1');
  }

  private isOwn(address: string): boolean {
    return isLoopback(address) || this.machine().addresses.includes(address);
  }
}
