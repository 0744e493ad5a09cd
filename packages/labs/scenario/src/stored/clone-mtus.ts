// Clones up to 0.11.0 give their hosts' interfaces an MTU, but not their networks. A gateway that does not know it
// sends frames that a narrow interface drops.

import { inSubnet, parseCidr } from '@netreel/wire';

type Keys = Readonly<Record<string, unknown>>;

/** A link of `ip-restore`, with the lines of its addresses. */
const LINK = /^link \S+ (?:up|down) mtu (\d+) .*\n((?:address .*\n)+)/gm;
const MTU = { least: 576, usual: 1500 } as const;

/** Each network gets the MTU of its widest host, if that is narrow, as in a clone of today. */
export function withNetworkMtus(keys: Keys): Keys {
  const { underlay, steps } = keys as { underlay?: { networks?: Record<string, Keys | null> }; steps?: unknown };
  if (!underlay?.networks || !Array.isArray(steps)) return keys;
  const texts = steps.flatMap((step) => Object.values(Object(step))).filter((value) => typeof value === 'string');
  const addresses = texts
    .flatMap((text) => [...text.matchAll(LINK)])
    .flatMap(([, mtu, lines]) =>
      lines!.split('\n').map((line) => ({ mtu: Number(mtu), cidr: parseCidr(line.split(' ')[1] ?? '') })),
    );
  const narrowed = (network: Keys | null): Keys | null => {
    const subnet = parseCidr(String(network?.['subnet']));
    const own = addresses.filter(({ cidr }) => cidr && subnet && inSubnet(cidr.address, subnet.address, subnet.prefix));
    const mtu = narrowMtuOf(own.map((each) => each.mtu));
    return mtu === undefined ? network : { mtu, ...network };
  };
  const networks = Object.entries(underlay.networks).map(([name, network]) => [name, narrowed(network)]);
  return { ...keys, underlay: { ...underlay, networks: Object.fromEntries(networks) } };
}

/** The widest of the MTUs of a network's interfaces, if it is narrow. One that is unknown counts as the usual one. */
export function narrowMtuOf(mtus: readonly (number | undefined)[]): number | undefined {
  const widest = Math.max(...mtus.map((mtu) => mtu ?? MTU.usual));
  return widest >= MTU.least && widest < MTU.usual ? widest : undefined;
}
