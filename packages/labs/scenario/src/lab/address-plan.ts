// The subnets of the underlay and the addresses in them. Written addresses are reserved first; the rest is assigned.

import { type Cidr, broadcastOf, formatCidr, formatIpv4, inSubnet, networkOf, overlaps } from '@netreel/wire';
import type { Path } from '../source/checked.js';
import type { WrittenAddress } from './address-shape.js';
import type { ScenarioSource } from '../source/position.js';

export interface Subnet extends Cidr {
  gateway?: number;
  /** Where the search for the next host's address starts. */
  next: number;
}

/** 192.168.65.0 */
const DEFAULT_SUBNET = 0xc0a8_4100;
/** 198.19.255.0, of the range for test networks (RFC 2544). */
const BACKBONE_SUBNET = 0xc613_ff00;
const DEFAULT_PREFIX = 24;
/** Hosts are numbered from .11 in subnets that are large enough. */
const FIRST_HOST = 11;
const SUBNETS_MAX = 1_000;

const shown = ({ address, prefix }: Cidr): string => formatCidr(address, prefix);

export class AddressPlan {
  readonly subnets: Subnet[] = [];
  private readonly owners = new Map<number, string>();
  private nextDefault = DEFAULT_SUBNET;

  constructor(private readonly source: ScenarioSource) {}

  declare(path: Path, cidr: Cidr = { address: DEFAULT_SUBNET, prefix: DEFAULT_PREFIX }, gateway?: number): Subnet {
    const other = this.overlapping(cidr);
    if (other !== undefined) throw this.source.error(path, `subnet ${shown(cidr)} overlaps ${shown(other)}`);
    if (this.subnets.length === SUBNETS_MAX) throw this.source.error(path, `a lab has at most ${SUBNETS_MAX} subnets`);
    const subnet: Subnet = { ...cidr, next: cidr.address + (cidr.prefix <= DEFAULT_PREFIX ? FIRST_HOST : 1) };
    this.subnets.push(subnet);
    if (gateway !== undefined) subnet.gateway = this.reserve([...path, 'gateway'], subnet, gateway, 'the router');
    return subnet;
  }

  /** Puts a subnet without hosts before all others. */
  declareFirst(): void {
    let address = BACKBONE_SUBNET;
    while (this.overlapping({ address, prefix: DEFAULT_PREFIX }) !== undefined) address -= 0x100;
    this.declare(['underlay'], { address, prefix: DEFAULT_PREFIX });
    this.subnets.unshift(this.subnets.pop()!);
  }

  /** The subnet of an address; a new one if none contains it. */
  subnetOf(path: Path, { address, prefix }: WrittenAddress): Subnet {
    const known = this.overlapping({ address, prefix: 32 });
    if (known !== undefined && (prefix ?? known.prefix) === known.prefix) return known;
    const length = prefix ?? DEFAULT_PREFIX;
    return this.declare(path, { address: networkOf(address, length), prefix: length });
  }

  reserve(path: Path, subnet: Subnet, address: number, owner: string): number {
    const problem = !inSubnet(address, subnet.address, subnet.prefix)
      ? `is not in ${shown(subnet)}`
      : address === subnet.address || address === broadcastOf(subnet.address, subnet.prefix)
        ? `is the network or broadcast address of ${shown(subnet)}`
        : this.owners.has(address)
          ? `already belongs to ${this.owners.get(address)}`
          : undefined;
    if (problem !== undefined) throw this.source.error(path, `${formatIpv4(address)} ${problem}`);
    this.owners.set(address, owner);
    return address;
  }

  gatewayOf(subnet: Subnet): number {
    return (subnet.gateway ??= this.assignLowest(['hosts'], subnet, 'the router'));
  }

  assignLowest(path: Path, subnet: Subnet, owner: string): number {
    const address = this.firstFree(subnet, subnet.address + 1);
    if (address === undefined) throw this.source.error(path, `${shown(subnet)} has no free address for ${owner}`);
    return this.reserve(path, subnet, address, owner);
  }

  assignHost(path: Path, subnet: Subnet, host: string): number {
    this.gatewayOf(subnet);
    const address = this.firstFree(subnet, subnet.next);
    if (address === undefined) return this.assignLowest(path, subnet, host);
    subnet.next = address + 1;
    return this.reserve(path, subnet, address, host);
  }

  /** 192.168.65.0/24 while it has a free host address, then 192.168.66.0/24 and so on. */
  defaultSubnet(path: Path): Subnet {
    for (; ; this.nextDefault += 0x100) {
      const subnet = this.subnetOf(path, { address: this.nextDefault });
      if (this.firstFree(subnet, subnet.next) !== undefined) return subnet;
    }
  }

  private firstFree(subnet: Subnet, from: number): number | undefined {
    const end = broadcastOf(subnet.address, subnet.prefix);
    for (let address = from; address < end; address++) if (!this.owners.has(address)) return address;
    return undefined;
  }

  private overlapping({ address, prefix }: Cidr): Subnet | undefined {
    return this.subnets.find((subnet) => overlaps(address, prefix, subnet.address, subnet.prefix));
  }
}
