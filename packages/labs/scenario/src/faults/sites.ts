// Faults of sites. Their rows join the table of faults/kinds.ts.

import type { FaultPattern, KnownSite } from '@netreel/schedules';
import { type LabSpec, isClusterHost, isGuardedSite, siteAt } from '@netreel/sim';
import { choices } from '@netreel/text';
import { formatIpv4, inSubnet } from '@netreel/wire';
import { z } from 'zod';
import { bareAddress } from '../lab/address-shape.js';
import { type KnownNodes, type KnownUnderlay, row } from './row.js';
import { neighboursOfSwitches } from '../links/switches.js';
import { routerAddresses } from '../lab/sites.js';
import { names } from '../values.js';

export function knownUnderlay(
  { nodes, underlay, outside }: LabSpec,
  services = outside?.services.length ?? 0,
): KnownUnderlay {
  const { sites = [], subnet, prefix } = underlay;
  const hosts = nodes.filter(isClusterHost);
  const publicAddresses = sites.flatMap((site) => [site.nat ?? [], site.publicAddresses ?? []].flat());
  const singles = [...routerAddresses(services).keys(), ...publicAddresses.map(({ address }) => address)];
  return {
    sites: sites.map((site) => ({
      name: site.name,
      hosts: hosts.filter(({ address }) => siteAt([site], address)).map(({ name }) => name),
      hasNat: site.nat !== undefined,
      isGuarded: isGuardedSite(site),
    })),
    interfaces: [...new Set(['eth0', ...hosts.flatMap(({ interfaces = [] }) => interfaces.map(({ name }) => name))])],
    ...(underlay.switches && { switches: neighboursOfSwitches(underlay) }),
    taken: [
      { address: subnet, prefix },
      ...(nodes.find(({ kind }) => kind === 'router')?.interfaces ?? []),
      ...singles.map((address) => ({ address, prefix: 32 })),
    ],
  };
}

const isTaken = ({ taken }: KnownUnderlay, wanted: number): boolean =>
  taken.some(({ address, prefix }) => inSubnet(wanted, address, prefix));

function missingNat(sites: readonly string[], { underlay, place }: KnownNodes): string | undefined {
  const nats = withNat(underlay?.sites ?? []).map(({ name }) => name);
  const unknown = sites.find((site) => !nats.includes(site));
  if (unknown === undefined) return undefined;
  const others = nats.length === 0 ? 'the key nat of an underlay network adds one' : `there are ${choices(nats)}`;
  return `no site ${JSON.stringify(unknown)} with a NAT in ${place}; ${others}`;
}

export const SITE_FAULTS = {
  'nat-flush': row({
    scope: 'host',
    family: 'network',
    description: 'Make the NATs of these sites forget their flows, as a restart of the router does',
    value: names,
    example: 'home',
    selectors: [],
    problem: (sites, _, known) => missingNat(sites, known),
    rules: (sites) =>
      sites.map((site) => ({ id: `nat-flush-${site}`, from: ['router'], effect: { kind: 'nat-flush', site } })),
  }),
  'nat-address': row({
    scope: 'host',
    family: 'network',
    description: 'Give the NAT of a site another public address until the fault ends; it forgets its flows',
    value: z
      .record(z.string(), bareAddress, 'expected a site and its new address, such as { home: 198.51.100.99 }')
      .refine((given) => Object.keys(given).length === 1, 'name one site, such as { home: 198.51.100.99 }'),
    example: '{ home: 198.51.100.99 }',
    selectors: [],
    problem: (given, _, known) =>
      missingNat(Object.keys(given), known)
      ?? (Object.values(given).some((address) => isTaken(known.underlay!, address))
        ? `the address is in use, or in a subnet of ${known.place}`
        : undefined),
    rules: (given) =>
      Object.entries(given).map(([site, address]) => ({
        from: ['router'],
        effect: { kind: 'nat-address', site, address },
      })),
  }),
};

/** 198.18.0.1, of the range for test networks (RFC 2544). */
const FIRST_DRAWN_ADDRESS = 0xc612_0001;

const withNat = (sites: readonly KnownSite[]): KnownSite[] => sites.filter(({ hasNat }) => hasNat);

/** What `explore` draws in a lab with sites. */
export const SITE_PATTERNS: readonly (FaultPattern & { readonly description: string })[] = [
  {
    name: 'site-cut',
    needsSite: 'site',
    weightForPrograms: 1,
    description: 'A site is cut off from all other hosts and the outside',
    draw: ({ pick, sites, hosts }) => {
      const inside = pick(sites).hosts;
      return { partition: [[...inside], [...hosts.filter((host) => !inside.includes(host)), 'router']] };
    },
  },
  {
    name: 'nat-flush',
    needsSite: 'NAT',
    weightForPrograms: 1,
    description: "A site's NAT forgets its flows",
    draw: ({ pick, sites }) => ({ 'nat-flush': pick(withNat(sites)).name }),
  },
  {
    name: 'nat-address',
    needsSite: 'NAT',
    description: "A site's NAT has another public address for a while",
    draw: ({ pick, sites }) => {
      const site = pick(withNat(sites));
      return { 'nat-address': { [site.name]: formatIpv4(FIRST_DRAWN_ADDRESS + sites.indexOf(site)) } };
    },
  },
];
