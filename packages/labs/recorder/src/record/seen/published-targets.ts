// Keeps the list of what `--watch published` requests. It announces each target before the first request.

import { isIPv6 } from 'node:net';
import { type Offer, offersIn } from './published-offers.js';
import { type Cluster, Directory } from '@netreel/clone';
import { Protocols } from './protocols.js';
import { NOT_HTTP, type Reply } from './request.js';
import type { ServerAddresses } from './server-addresses.js';
import type { Target } from './targets.js';

export interface PublishedSurroundings {
  readonly addresses: ServerAddresses;
  /** Redacted. Undefined until an engine has answered. */
  cluster(): Cluster | undefined;
  /** The names of the URLs that the user has given. */
  readonly named: ReadonlySet<string>;
  /** The names of those that the folder's last recorder watched to its end. */
  readonly resumed: ReadonlySet<string>;
  notice(text: string): void;
}

interface Entry {
  readonly target: Target;
  offer: Offer;
  /** When it was last published. */
  liveMs: number;
  /** Answers in a row while Docker did not publish the port. */
  strayAnswers: number;
  isTouchy: boolean;
}

const TARGETS_MAX = 40;
const HOUR_MS = 3_600_000;
const STOPPED_HOURS = 24;
const REMOVED_HOURS = 1;
/** The recorder hears of a container's start within so many requests. */
const STRAY_ANSWERS_MAX = 5;
const TOUCHY = 'MySQL, SSH and VNC lock a client out for handshakes without a login';

export class PublishedTargets {
  /** By address, port and site. */
  private readonly entries = new Map<string, Entry>();
  /** Each with the address at which it is reached. */
  private offers: ReadonlyMap<string, [Offer, string]> = new Map();
  /** The notices about what is left out, which are not repeated while they hold. */
  private told: ReadonlySet<string> = new Set();
  private leftOut: readonly string[] = [];
  private readonly resumable: Set<string>;
  private read: Cluster | undefined;

  constructor(
    private readonly around: PublishedSurroundings,
    private readonly protocols = new Protocols(),
  ) {
    this.resumable = new Set(around.resumed);
  }

  /** A target stays the same object for as long as its outcomes are comparable. */
  current(nowMs: number): Target[] {
    const { notice } = this.around;
    const cluster = this.around.cluster();
    if (cluster === undefined) return [];
    if (cluster !== this.read) this.readOffers(cluster, nowMs);
    for (const [key, entry] of this.entries) {
      const reason = this.reasonToEnd(key, entry, nowMs);
      if (reason === undefined) continue;
      this.entries.delete(key);
      if (!entry.isTouchy) notice(`no longer watching ${entry.target.address.name}: ${reason}`);
    }
    const lines = [...this.leftOut];
    let excess = 0;
    for (const [key, [offer, address]] of this.offers) {
      if (this.entries.has(key)) continue;
      const target = this.firstTargetOf(offer, address);
      const { name } = target.address;
      if (this.around.named.has(name)) continue;
      if (offer.isTouchy) {
        if (offer.isLive) lines.push(`not watching ${subjectOf(offer)}: ${TOUCHY}`);
      } else if (offer.isLive && this.targets().length === TARGETS_MAX) excess++;
      else if ((this.resumable.delete(name) && this.targets().length < TARGETS_MAX) || offer.isLive) {
        const question = offer.isUnknown && !this.protocols.of(offer) ? ', and one GET / unless it greets' : '';
        const isPort = target.address.scheme === 'tcp';
        notice(`watching ${name}: ${isPort ? 'a handshake' : 'GET /'} to ${subjectOf(offer)}${isPort ? question : ''}`);
        this.entries.set(key, { target, offer, liveMs: nowMs, strayAnswers: 0, isTouchy: false });
      }
    }
    if (excess > 0) lines.push(`not watching ${excess} more ports and sites: the limit is ${TARGETS_MAX}`);
    if (this.entries.size + lines.length === 0) lines.push('no published TCP port to watch so far');
    for (const line of new Set(lines)) if (!this.told.has(line)) notice(line);
    this.told = new Set(lines);
    return this.targets();
  }

  /** Undefined if the target is no longer to be requested. A port of a new image gets a handshake first. */
  async request(target: Target, send: (target: Target) => Promise<Reply>): Promise<Reply | undefined> {
    const offer = this.entryOf(target)?.offer;
    if (offer === undefined) return undefined;
    const isPort = target.address.scheme === 'tcp';
    const isFirst = offer.isUnknown && !isPort && this.protocols.of(offer) === undefined;
    const reply = await send(isFirst ? targetOf(offer, target.via!, 'tcp') : target);
    if (!this.hear(target, reply)) return undefined;
    if (!offer.isUnknown || reply.greeting === undefined) return reply;
    const learnt = this.protocols.learn(offer, reply.address!, reply.greeting.form !== 'none', reply.atMs);
    if (isPort) return reply;
    await learnt;
    return this.misfitOf(offer, target) === undefined ? send(target) : undefined;
  }

  /** Says whether the target may be requested again. */
  hear(target: Target, { kind, status = 0, code, isTouchy }: Reply): boolean {
    const entry = this.entryOf(target);
    if (entry === undefined || entry.isTouchy) return false;
    const { host, port } = entry.offer;
    const isUnread = this.read!.hosts.find(({ name }) => name === host.name)?.contact !== 'read';
    const isDockers = [...this.offers.values()].some(
      ([each]) => each.isLive && each.port === port && each.host.name === host.name,
    );
    // A gateway before the server can accept, and then close or answer 502.
    const isProgram =
      kind === 'accepted' || kind === 'rejected' || (kind === 'answered' && status < 500) || code === NOT_HTTP;
    entry.strayAnswers = isProgram && !isUnread && !isDockers ? entry.strayAnswers + 1 : 0;
    entry.isTouchy = isTouchy === true;
    if (isTouchy) this.around.notice(`no longer watching ${target.address.name} after its greeting: ${TOUCHY}`);
    return !isTouchy;
  }

  private entryOf(target: Target): Entry | undefined {
    return [...this.entries.values()].find((each) => each.target === target);
  }

  /** A stopped container cannot be asked, so its port keeps the scheme that the last recorder found. */
  private firstTargetOf(offer: Offer, address: string): Target {
    const schemes = offer.isUnknown && !offer.isLive ? (['http', 'https'] as const) : [];
    const resumed = schemes.find((each) => this.resumable.has(targetOf(offer, address, each).address.name));
    return targetOf(offer, address, resumed ?? this.schemeOf(offer));
  }

  private schemeOf(offer: Offer): Offer['scheme'] {
    const protocol = offer.isUnknown ? this.protocols.of(offer) : undefined;
    return protocol === 'http' || protocol === 'https' ? protocol : offer.scheme;
  }

  /** A web server's successor that hangs or closes has failed. Only one that says something else is another program. */
  private misfitOf(offer: Offer, { address }: Target): string | undefined {
    const scheme = this.schemeOf(offer);
    if (scheme === address.scheme) return undefined;
    if (scheme !== 'tcp') return `the port speaks ${scheme.toUpperCase()}`;
    return offer.isUnknown && this.protocols.of(offer) === 'other' ? 'the port no longer speaks HTTP' : undefined;
  }

  private targets(): Target[] {
    return [...this.entries.values()].flatMap(({ target, isTouchy }) => (isTouchy ? [] : target));
  }

  private readOffers(cluster: Cluster, nowMs: number): void {
    const { offers, leftOut } = offersIn(new Directory(cluster, nowMs));
    const reachable = new Map<string, [Offer, string]>();
    for (const offer of offers) {
      const way = this.around.addresses.wayTo(offer);
      if (way === undefined) continue;
      if ('obstacle' in way) {
        if (offer.isLive && offer.site === undefined) leftOut.push([subjectOf(offer), way.obstacle]);
        continue;
      }
      const key = `${way.address} ${offer.port} ${offer.site ?? ''}`;
      if (!reachable.has(key) || (offer.isLive && !reachable.get(key)![0].isLive))
        reachable.set(key, [offer, way.address]);
    }
    this.leftOut = leftOut.map(([subject, reason]) => `not watching ${subject}: ${reason}`);
    [this.offers, this.read] = [reachable, cluster];
  }

  private reasonToEnd(key: string, entry: Entry, nowMs: number): string | undefined {
    const { offer: last, target } = entry;
    const [offer] = this.offers.get(key) ?? [];
    const address = target.via ?? target.address.host;
    if (!this.around.addresses.stillLeadsTo(last.host.name, address)) return 'this machine has lost that address';
    // A replacement keeps the name or the image. A site stays the same behind any proxy.
    const [door] = this.offers.get(`${address} ${last.port} `) ?? [];
    const isOthers = door?.owner.name !== last.owner.name && door?.owner.image !== last.owner.image;
    if (door?.isLive && (door.isTouchy || (isOthers && !(last.site && offer?.isLive))))
      return `the port now belongs to ${door.owner.name}`;
    if (offer?.isLive) {
      [entry.offer, entry.liveMs] = [offer, nowMs];
      return this.misfitOf(offer, target);
    }
    if (last.isEphemeral && offer === undefined) return 'Docker chose that port, and has given it up';
    if (entry.strayAnswers >= STRAY_ANSWERS_MAX) return 'a program outside Docker has the port';
    const hours = offer === undefined ? REMOVED_HOURS : STOPPED_HOURS;
    return nowMs - entry.liveMs > hours * HOUR_MS ? `it was last seen published ${hours} h ago` : undefined;
  }
}

const subjectOf = ({ owner, host, port }: Offer): string => `port ${port} of ${owner.name} on ${host.name}`;

function targetOf({ site, port }: Offer, address: string, scheme: Offer['scheme']): Target {
  const url = new URL(`${scheme}://${site ?? (isIPv6(address) ? `[${address}]` : address)}:${port}`);
  const name = `${scheme}://${url.host}${site === undefined ? '' : ` (${address})`}`;
  return { url, address: { name, scheme, host: site ?? address, port }, via: address, isFound: true };
}
