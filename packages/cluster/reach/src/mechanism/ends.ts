// Who is at each end of a connection, in a lab that runs.

import type { ContainerRow } from '@netreel/engine';
import { HOST_NETNS, serviceNamesOf } from '@netreel/host';
import type { LabFold } from '@netreel/views';
import { type Address, formatAddress } from '@netreel/wire';
import type { Place } from '../explain/cause.js';
import { publishedPortsOf } from '../explain/fixes.js';
import { Scene } from '../explain/scene.js';
import { type Resident, serviceOf } from '../parties.js';

export interface End {
  /** `web.2`, `host1`; an address if nobody has it. */
  readonly name: string;
  /** The same in all runs, and for all replicas. Empty for an address. */
  readonly service: string;
  /** All that a client may call it. */
  readonly aliases: readonly string[];
  /** Absent for a virtual address, and for one that nobody has. */
  readonly place?: Place;
  readonly container?: ContainerRow | undefined;
}

export const keyOf = ({ node, netns }: Place): string => `${node} ${netns}`;

export const serviceNameOf = ({ name, spec }: ContainerRow): string => serviceNamesOf(spec.labels)[0] ?? name;

export class Ends {
  private known: Scene | undefined;
  /** It keeps the containers that have ended. */
  private readonly byPlace = new Map<string, End>();
  private readonly formerHolders = new Map<Address, End>();

  constructor(private readonly fold: () => LabFold) {}

  get scene(): Scene {
    return (this.known ??= new Scene(this.fold()));
  }

  /** Containers may have started or stopped. */
  renew(): void {
    this.known = undefined;
  }

  at(place: Place): End {
    const known = this.byPlace.get(keyOf(place));
    if (known !== undefined) return known;
    if (place.netns !== HOST_NETNS && this.scene.containerAt(place) === undefined) this.renew();
    const resident = this.scene.containerAt(place);
    const name = this.scene.nameOf(place);
    const machine = this.scene.nodeName(place.node);
    const end = resident ? endOf(resident) : { name, service: machine, aliases: [machine], place };
    // A container's namespace is there before it runs.
    if (resident ?? (place.netns === HOST_NETNS || this.scene.networkIn(place))) this.byPlace.set(keyOf(place), end);
    // The bridges of all hosts have the same addresses.
    for (const { network, endpoint } of this.scene.attachments(resident))
      if (network.driver === 'overlay' || this.fold().hosts().length === 1)
        this.formerHolders.set(endpoint.address, end);
    return end;
  }

  /** The end of a container that runs, or that has sent or got a packet. */
  withContainer({ id }: ContainerRow): End | undefined {
    const running = this.scene.containers.find(({ container }) => container!.id === id);
    return running ? this.at(running) : [...this.byPlace.values()].findLast(({ container }) => container?.id === id);
  }

  /** Those that have sent or got a packet. */
  containersOn(node: number): ContainerRow[] {
    return [...this.byPlace.values()].flatMap(({ place, container }) => (place!.node === node && container) || []);
  }

  /** Whom a client on `node` means by an address and a port. */
  behind(node: number, address: Address, port: number): End {
    const { scene } = this;
    const [holder] = scene.holders(address, node);
    const publishes = (each: Resident): boolean =>
      each.node === holder!.node && publishedPortsOf(scene, each).some(({ hostPort }) => hostPort === port);
    const isHost = holder?.netns === HOST_NETNS;
    const server = holder && (isHost ? scene.containers.find(publishes) : scene.containerAt(holder));
    if (server !== undefined) return this.at(server);
    const service = [...(scene.swarmStore()?.services.values() ?? [])].find(({ endpoint }) =>
      isHost
        ? endpoint?.ports.some(({ published }) => published === port)
        : endpoint?.addresses.some((each) => each.address === address),
    );
    if (service !== undefined) {
      const task = scene.containers.find((each) => serviceOf(each) === service.name);
      const short = task ? serviceNameOf(task.container!) : service.name;
      return { name: service.name, service: short, aliases: [service.name, short] };
    }
    const former = holder === undefined ? this.formerHolders.get(address) : undefined;
    if (former !== undefined) return { name: former.name, service: former.service, aliases: former.aliases };
    return isHost ? this.at(holder) : { name: formatAddress(address), service: '', aliases: [] };
  }
}

function endOf({ name, aliases, node, netns, container }: Resident): End {
  const service = serviceNameOf(container!);
  return { name, service, aliases: [name, service, ...aliases], place: { node, netns }, container };
}
