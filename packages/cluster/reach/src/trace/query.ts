// Follows the query for a name that Docker does not know to the DNS servers that the sender really uses.

import { hasWayOut } from '@netreel/engine';
import { EMBEDDED_DNS, HOST_NETNS, HostNode } from '@netreel/host';
import type { FileTree } from '@netreel/process';
import { readResolvConf } from '@netreel/programs';
import { didYouMean } from '@netreel/text';
import { type Address, DNS_PORT, formatAddress, isLinkLocalIpv6 } from '@netreel/wire';
import type { Explanation, FailedLookup, Fix } from '../explain/cause.js';
import { namesOf } from '../explain/causes/container-name.js';
import { withoutWayOut } from '../explain/causes/internal.js';
import { isStrayAnswer } from '../explain/causes/stray-answer.js';
import { explainLookup, explainLoss } from '../explain/explain.js';
import { restartCommand } from '../explain/fixes.js';
import { traitsOf } from '../explain/ids.js';
import { LOOKUP_SENTENCES } from '../explain/reasons.js';
import { type Scene, isLoopback, listOf, networkName } from '../explain/scene.js';
import type { Resident } from '../parties.js';
import { attempt } from '../probe/attempt.js';
import { UNSEEN_BY_API, notCloned, unseenBy } from '../unseen.js';
import { filesOf } from './lookup.js';
import type { RestoredLab } from './restored-lab.js';

interface NameServer {
  readonly address: Address;
  /** Docker asks some servers from the host's namespace. */
  readonly asker: Resident;
}

/** How far a query has come. */
interface Progress {
  /** Follows "the query". */
  readonly text: string;
  readonly obstacle?: Explanation;
  readonly endsInContainer?: boolean;
  /** The DNS server, if nothing is in the way. */
  readonly reached?: Address;
}

/** 127.0.0.53, where systemd-resolved listens. */
const RESOLVED_STUB = 0x7f00_0035;
const SERVERS_MAX = 3;

export class Query {
  private readonly files: FileTree;
  private readonly resolvConf: string;
  private readonly host: Resident;
  private readonly isClone: boolean;
  /** Docker's API shows no resolver's settings. */
  private readonly isSeen: boolean;

  constructor(
    private readonly lab: RestoredLab,
    private readonly scene: Scene,
    private readonly sender: Resident,
  ) {
    this.files = filesOf(lab, sender);
    this.resolvConf = this.files.read('/etc/resolv.conf') ?? '';
    this.host = scene.residents.find(({ kind, node }) => kind === 'host' && node === sender.node) ?? sender;
    this.isClone = unseenBy(lab.lab).length > 0;
    this.isSeen = !unseenBy(lab.lab).includes(UNSEEN_BY_API[0]!) && scene.host(sender.node) !== undefined;
  }

  /** Its probes take over the copy's sockets, so no name can be looked up afterwards. */
  explain(lookup: FailedLookup): Explanation {
    const { name, failure, loss } = lookup;
    const { scene, sender } = this;
    const plain = explainLookup(lookup, scene);
    if (failure === 'no-address') return plain;
    if (loss?.packet.target === EMBEDDED_DNS) return this.withoutServer() ?? plain;
    const near = scene.containers.filter((each) => scene.shared(sender, each).length > 0).flatMap(namesOf);
    const hint = didYouMean(name, near);
    const servers = this.isClone || failure === 'try-again' ? this.servers() : undefined;
    const progress = servers && this.ask(servers);
    if (this.isOnlyForDocker(name) && !near.includes(name.toLowerCase()) && !progress?.endsInContainer) {
      return { id: 'unknown-name', subject: [name], text: `${LOOKUP_SENTENCES['not-found'](name)}${hint}`, fixes: [] };
    }
    if (progress === undefined) return (servers && this.withoutServer()) ?? { ...plain, text: plain.text + hint };
    const { obstacle, text } = progress;
    if (obstacle !== undefined) {
      const sentence = `${LOOKUP_SENTENCES['try-again'](name)}: ${obstacle.text}; the query ${text}`;
      return this.withoutServer() ?? { ...obstacle, text: sentence, fixes: obstacle.fixes.flatMap(forQuery) };
    }
    const sentence =
      `the query for ${name} ${text}, whose answer the ` + `${this.isClone ? 'clone' : 'trace'} does not know${hint}`;
    const fixes = [{ text: 'trace the address in place of the name' }];
    return this.isClone
      ? { ...notCloned([name], sentence), reached: progress.reached }
      : { id: 'not-simulated', subject: [name], text: sentence, fixes, isUnknown: true };
  }

  /** A machine's resolver may know the names of machines, and a search domain makes any name a full one. */
  private isOnlyForDocker(name: string): boolean {
    return (
      this.isSeen
      && this.sender.netns !== HOST_NETNS
      && !name.includes('.')
      && readResolvConf(this.files).search.every((domain) => domain === '.')
      && !this.lab.lab.nodes.some((node) => node.name.toLowerCase() === name.toLowerCase())
    );
  }

  /** Undefined where a clone does not know them. Engines before 26 do not note whom their DNS server asks. */
  private servers(): NameServer[] | undefined {
    const { sender, host } = this;
    const live = this.lab.live(sender.node);
    if (!this.isSeen || !(live instanceof HostNode)) return undefined;
    const listed = readResolvConf(this.files).servers;
    const direct = listed.filter((address) => address !== EMBEDDED_DNS).map((address) => ({ address, asker: sender }));
    const owner = this.scene.containerAt(sender)?.container;
    if (owner === undefined || !listed.includes(EMBEDDED_DNS)) return direct;
    const isNoted = /^# (ExtServers|NO EXTERNAL)/m.test(this.resolvConf) || owner.spec.host.dns.length > 0;
    if (this.isClone && !isNoted) return undefined;
    const { servers, fromHost } = live.engine.forwarding(owner.id);
    const forwarded = servers
      .filter((address) => !fromHost.includes(address) || hasWayOut(live.engine.tables, owner.id))
      .slice(0, SERVERS_MAX)
      .map((address) => ({ address, asker: isLoopback(address) || fromHost.includes(address) ? host : sender }));
    return [...forwarded, ...direct];
  }

  private withoutServer(): Explanation | undefined {
    const { scene, sender, host, resolvConf } = this;
    const { name, container } = scene.containerAt(sender) ?? sender;
    const id = 'no-name-server';
    if (!/^nameserver\s/m.test(resolvConf)) {
      return {
        id,
        subject: [name],
        text: `/etc/resolv.conf of ${name} has no name server`,
        fixes: [{ text: 'add a name server to it' }],
      };
    }
    const closed =
      container?.gateway === 0 && container.spec.host.dns.length === 0 ? withoutWayOut(scene, sender) : undefined;
    if (closed !== undefined || container === undefined || !resolvConf.includes('# NO EXTERNAL')) return closed;
    const command = restartCommand(scene, sender);
    return {
      id,
      subject: [name],
      text: `${name} started while ${host.name} had no name server, so Docker's DNS server has none to ask for it`,
      fixes: [
        {
          text: `restart ${name}, once /etc/resolv.conf of ${host.name} has a name server`,
          command,
          keep: 'it recurs if Docker starts before the network, unless /etc/docker/daemon.json sets "dns"',
        },
      ],
    };
  }

  /** A resolver goes on to the next server, so the best one counts. */
  private ask(servers: readonly NameServer[]): Progress | undefined {
    const all = servers.map((server) => this.probe(server));
    const best = all.find(({ obstacle }) => obstacle === undefined) ?? all.find(({ obstacle }) => obstacle!.isUnknown);
    if (best !== undefined || all.length < 2) return best ?? all[0];
    return { ...all[0], text: `goes to ${listOf(servers.map(({ address }) => formatAddress(address)))}` };
  }

  private probe({ address, asker }: NameServer): Progress {
    const { scene } = this;
    const server = `the DNS server ${formatAddress(address)}`;
    if (typeof address === 'string' && isLinkLocalIpv6(address))
      return { text: `is meant for ${server}`, reached: address };
    const asked = { protocol: 'udp', target: address, targetPort: DNS_PORT } as const;
    const { works, loss, request, log, isByChance } = attempt(this.lab, scene, {
      sender: asker,
      asked,
      sizes: ['small'],
      withHops: true,
    });
    const lost = works ? undefined : explainLoss(loss!, scene);
    // A real DNS server answers from the address that was asked, which the probe's echo does not.
    const isAnswered = works || (isStrayAnswer(loss!) && lost!.id !== 'stray-answer');
    const doubt = log.doubts.cause(isAnswered || lost!.isUnknown === true);
    const hasLeft = isAnswered ? scene.isRouter(request!.server.node) : traitsOf(lost).isBeyondLab;
    if (hasLeft && doubt === undefined) return { text: `leaves ${this.host.name} for ${server}`, reached: address };
    const obstacle = doubt ?? (isAnswered ? undefined : lost);
    if (obstacle?.isUnknown) return { text: `is followed until ${obstacle.text}; it is meant for ${server}` };
    if (obstacle !== undefined) {
      return {
        text: `goes to ${formatAddress(address)}`,
        obstacle: { ...this.withSubnet(obstacle, address, asker), isUnknown: isByChance },
      };
    }
    const endsInContainer = request!.server.netns !== HOST_NETNS;
    const reached = {
      text: `reaches ${server} in ${scene.nameOf(request!.server)}`,
      endsInContainer,
      reached: address,
    };
    return (address === RESOLVED_STUB && !endsInContainer ? this.behindStub() : undefined) ?? reached;
  }

  /** A container that has the DNS server's address by chance is not meant to listen there. */
  private withSubnet(obstacle: Explanation, address: Address, asker: Resident): Explanation {
    const { scene } = this;
    const [holder] = traitsOf(obstacle).isNoListener ? scene.holders(address, asker.node) : [];
    const network = holder && holder.netns !== HOST_NETNS ? scene.networkOf(holder.node, holder.link) : undefined;
    if (network === undefined) return obstacle;
    const name = networkName(network);
    return {
      ...obstacle,
      text: `${obstacle.text}; if the DNS server is a machine outside Docker, the subnet of ${name} hides it`,
      fixes: [{ text: `if it is, recreate ${name} with a --subnet that nothing else uses` }, ...obstacle.fixes],
    };
  }

  /** A cloned host's resolv.conf has the servers behind the stub. */
  private behindStub(): Progress | undefined {
    const servers = readResolvConf(filesOf(this.lab, this.host)).servers.filter((address) => !isLoopback(address));
    const next = this.ask(servers.map((address) => ({ address, asker: this.host })));
    // systemd-resolved may use TLS, on another port.
    const doubt = next?.obstacle?.id === 'firewall' && { obstacle: { ...next.obstacle, isUnknown: true } };
    return next && { ...next, ...doubt, text: `passes systemd-resolved and ${next.text}` };
  }
}

/** A fix of the query's target would be taken for one of the connection's. */
function forQuery(fix: Fix): Fix | [] {
  if (fix.change?.target !== undefined) return [];
  return fix.change?.kind === 'listen' ? { ...fix, change: { ...fix.change, protocol: 'udp' } } : fix;
}
