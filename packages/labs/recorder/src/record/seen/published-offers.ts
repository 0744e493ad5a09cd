// What `--watch published` could request in one state of a cluster: published ports, and proxies' sites behind them.

import {
  type Container,
  type Directory,
  type Party,
  type Published,
  TOUCHY_IMAGE,
  TOUCHY_PORTS,
  isUp,
  portsOf,
  upstreamsOf,
  valuesOf,
} from '@netreel/clone';
import { isLoopback } from '@netreel/reach';
import type { WatchedAddress } from './outcome.js';

type Scheme = WatchedAddress['scheme'];

export interface Offer extends Published {
  readonly scheme: Scheme;
  readonly site?: string;
  /** Otherwise its container is stopped, or its host does not answer. */
  readonly isLive: boolean;
  /** Docker has chosen the port, and chooses another at the next start. */
  readonly isEphemeral: boolean;
  readonly isTouchy: boolean;
  /** Nothing shows whether it speaks HTTP, and no site is requested at it. */
  readonly isUnknown: boolean;
}

const WEB_PORTS: Readonly<Record<number, Scheme>> = { 80: 'http', 443: 'https' };

/** The most telling come first: sites over HTTPS, ports, sites over HTTP. `leftOut` has a subject and a reason each. */
export function offersIn(directory: Directory): { offers: Offer[]; leftOut: [string, string][] } {
  const hosts = directory.cluster.hosts.filter(({ contact }) => contact !== 'unread');
  const offers: Offer[] = [];
  const leftOut: [string, string][] = [];
  for (const owner of directory.parties) {
    const fixed = portsOf(owner, hosts, valuesOf(owner, 'publish'));
    const isOpen = owner.tasks !== undefined || owner.ports!.length > 0;
    const sites = sitesOf(directory, owner, directory.parties);
    const ports = (isOpen ? portsOf(owner, hosts) : fixed).map((each): Offer => {
      const scheme = schemeOf(directory, each);
      return {
        ...each,
        scheme,
        isLive: isOpen && isRunning(owner) && each.host.contact === 'read',
        isEphemeral: !fixed.some(({ port }) => port === each.port),
        isTouchy: TOUCHY_PORTS.includes(each.innerPort) || (scheme === 'tcp' && isTouchy(each)),
        isUnknown: scheme === 'tcp' && !(each.innerPort in WEB_PORTS && sites.length > 0),
      };
    });
    const doors = ports.filter(({ innerPort }) => innerPort in WEB_PORTS);
    const running = sitesOf(directory, owner, directory.parties.filter(isRunning));
    for (const site of sites) {
      const isLive = running.includes(site);
      if (site.startsWith('*') || !URL.canParse(`http://${site}`) || doors.length === 0) {
        const reason = doors.length === 0 ? `${owner.name} publishes neither port 80 nor 443` : 'it is not one name';
        if (isLive && isRunning(owner)) leftOut.push([`the site ${site}`, reason]);
        continue;
      }
      for (const door of doors)
        offers.push({ ...door, site, scheme: WEB_PORTS[door.innerPort]!, isLive: isLive && door.isLive });
    }
    offers.push(...ports);
    for (const text of owner.ports?.filter((each) => /^\[.*\d$/.test(each)) ?? [])
      leftOut.push([`${text} of ${owner.name}`, 'it is published only for IPv6']);
  }
  const rank = ({ site, scheme }: Offer): number => (site === undefined ? 1 : scheme === 'https' ? 0 : 2);
  return { offers: offers.sort((a, b) => rank(a) - rank(b)), leftOut };
}

/** A service keeps its ports without a task. */
const isRunning = (party: Party): boolean => party.tasks !== undefined || isUp(party as Container);

const isTouchy = ({ owner, port }: Published): boolean => TOUCHY_IMAGE.test(owner.image) || TOUCHY_PORTS.includes(port);

const isOfHttp = (key = ''): boolean => !/^traefik\.(tcp|udp)\./.test(key);

function sitesOf(directory: Directory, proxy: Party, backends: readonly Party[]): string[] {
  const { candidates } = upstreamsOf(directory, proxy, [...new Set([proxy, ...backends])]);
  return [...new Set(candidates.flatMap(({ key, serves = [] }) => (isOfHttp(key) ? serves : [])))];
}

/** A port is known to speak HTTP if a URL names it, a proxy's route leads to it, or it is HTTP's own. */
function schemeOf(directory: Directory, { owner, innerPort }: Published): Scheme {
  for (const party of directory.parties) {
    const { settings, checks } = directory.declared(party);
    // A setting with localhost tends to be the URL that a browser uses, which has the published port.
    for (const { host, port, scheme } of [...checks, ...settings.filter((each) => !isLoopback(each.host ?? ''))]) {
      if (port !== innerPort || host === undefined || (scheme !== 'http' && scheme !== 'https')) continue;
      if (directory.serverOf(party, host) === owner) return scheme;
    }
  }
  const { routes } = directory.declared(owner);
  const isRouted = routes.some(({ key, port }) => port === innerPort && isOfHttp(key));
  return innerPort === 80 || (isRouted && innerPort !== 443) ? 'http' : 'tcp';
}
