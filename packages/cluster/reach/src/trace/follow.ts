// Follows a connection in one copy of a lab: the name, each of its addresses, and each task behind a virtual one.

import { HostNode, OUTSIDE_ADDRESS, describeFault, hasTrait, isAboutTraffic } from '@netreel/host';
import { STAND_IN_FILE, writeDuration } from '@netreel/sim';
import { type Address, formatAddress } from '@netreel/wire';
import { recordedLookup } from '../attempts/recorded.js';
import { RUN_REAL_IMAGE, failingHost, failingServer, fullQueue, ignoredListening, ranStandIn } from '../doubt/past.js';
import type { Explanation, Loss, Place } from '../explain/cause.js';
import { narrowPath, narrowTunnelCaveat } from '../explain/causes/mtu.js';
import { idleLimitSeconds } from '../explain/causes/expired-state.js';
import { explainLoss, wrongAnswer } from '../explain/explain.js';
import { withFullTunnel, withOtherWayBack } from '../explain/full-tunnel.js';
import { missingBackends } from '../explain/gossip.js';
import { formatEndpoint } from '../explain/header.js';
import { traitsOf } from '../explain/ids.js';
import { Scene, networkName } from '../explain/scene.js';
import { sharedNameWarnings } from '../explain/shared-name.js';
import { withUnseenWayIn } from '../inventions.js';
import { Neighbour } from '../neighbour.js';
import { type Resident, clonedSockets } from '../parties.js';
import { type Attempt, attempt } from '../probe/attempt.js';
import type { Request } from '../probe/echo-server.js';
import type { Hop } from '../probe/hops.js';
import { isClone, notCloned, unseenBy } from '../unseen.js';
import { withObstacle } from './control-channel.js';
import { linkCaveats } from './link-caveats.js';
import { type NewConnection, brokenConnection, crossedNats } from './kept-connections.js';
import { lookUp } from './lookup.js';
import { Query } from './query.js';
import type { RestoredLab } from './restored-lab.js';
import type { Target } from './target.js';

/** `partial`: some connections work. `unknown`: the lab does not simulate what decides. */
export type TraceState = 'open' | 'closed' | 'partial' | 'unknown';

/** The connections to one address, or to one task behind a virtual address. */
export interface Branch {
  readonly address: string;
  /** The container or host that the address belongs to, or that the balancer has chosen. */
  readonly server?: string;
  readonly network?: string;
  readonly state: TraceState;
  readonly there: readonly Hop[];
  readonly back: readonly Hop[];
  /** Where the packet was lost. */
  readonly end?: {
    readonly host: string;
    readonly place: string;
    readonly reason: string;
    readonly isReply: boolean;
    readonly isLargeOnly: boolean;
  };
  /** The client's address as the server sees it. */
  readonly clientAddress?: string;
  readonly mtu?: number;
}

export interface Followed {
  readonly state: TraceState;
  readonly cause: Explanation | undefined;
  /** Who has resolved the name. */
  readonly resolvedBy: string | undefined;
  readonly branches: readonly Branch[];
  readonly caveats: readonly string[];
  /** They do not change the state. */
  readonly warnings: readonly Explanation[];
  /** Why one version of IP refuses, where the other works. */
  readonly refusal?: Explanation | undefined;
  /** Why large packets pass only by path MTU discovery. */
  readonly narrowing?: Explanation | undefined;
  /** Why a connection that is open in the copy may fail. {@link withDoubt} applies it to an answer. */
  readonly doubt?: Explanation | undefined;
}

interface Outcome extends Branch, Pick<Followed, 'narrowing' | 'doubt'> {
  readonly cause: Explanation | undefined;
  readonly isRefused: boolean;
  readonly isIpv4: boolean;
}

/** How often a connection is tried while chance decides its fate. */
const ATTEMPTS_MAX = 10;
/** Of addresses, and of the tasks behind each. */
const BRANCHES_MAX = 100;

export function follow(
  lab: RestoredLab,
  sender: Resident,
  target: Target,
  scene = new Scene(lab.fold),
  resolved = lookUp(lab, scene, sender, target),
): Followed {
  const caveats = faultCaveats(scene, sender);
  const { unexplained } = resolved;
  const failure = unexplained ? new Query(lab, scene, sender).explain(unexplained) : resolved.cause;
  const recorded = recordedLookup(scene, sender, target, failure?.isUnknown === true, resolved.addresses);
  const { addresses, by: resolvedBy, cause } = recorded ?? { ...resolved, cause: failure };
  if (cause !== undefined) {
    const state = cause.isUnknown ? 'unknown' : 'closed';
    return { state, cause: withObstacle(lab, scene, cause), resolvedBy, branches: [], caveats, warnings: [] };
  }
  const follower = new Follower(lab, scene, sender, target, caveats);
  const all = follower.limited(addresses, 'addresses').flatMap((address) => follower.outcomesAt(address));
  caveats.push(...all.flatMap(({ there, back }) => linkCaveats(lab.lab, [...there, ...back])));
  const counted = withoutRefusedFamily(all, caveats);
  const states = new Set(counted.map(({ state }) => state));
  if (!states.has('closed') && counted.some((each) => each.cause?.id === 'unknown-rule')) states.delete('open');
  const state =
    states.size === 1 ? [...states][0]! : states.has('open') || states.has('partial') ? 'partial' : 'unknown';
  // IPv4 says more where both families fail, since most labs have no IPv6. A failure says more than a flaw.
  const failed = counted
    .filter((each) => each.cause !== undefined)
    .sort(
      (a, b) => Number(b.isIpv4) - Number(a.isIpv4) || Number(a.state === 'partial') - Number(b.state === 'partial'),
    );
  const branches = all.map(
    ({ cause: _cause, isRefused: _isRefused, isIpv4: _isIpv4, narrowing: _narrowing, doubt: _doubt, ...branch }) =>
      branch,
  );
  const first = failed[0]?.cause;
  return {
    state,
    cause: first && withObstacle(lab, scene, first),
    resolvedBy,
    branches,
    caveats: [...new Set(caveats)],
    warnings: resolvedBy === undefined || resolvedBy === '/etc/hosts' ? [] : sharedNameWarnings(scene, sender, target),
    narrowing: all.find(({ narrowing }) => narrowing)?.narrowing,
    refusal: all.find((each) => !counted.includes(each))?.cause,
    doubt: counted.find(({ doubt }) => doubt)?.doubt,
  };
}

/** The trials of fixes leave the doubt out, as no fix changes it. */
export function withDoubt<Found extends Pick<Followed, 'state' | 'cause' | 'doubt'>>(found: Found): Found {
  return found.state === 'open' && found.doubt ? { ...found, state: 'unknown', cause: found.doubt } : found;
}

class Follower {
  private readonly neighbour: Neighbour | undefined;

  constructor(
    private readonly lab: RestoredLab,
    private readonly scene: Scene,
    private readonly sender: Resident,
    private readonly target: Target,
    private readonly caveats: string[],
  ) {
    this.neighbour = sender.kind === 'neighbour' ? new Neighbour(lab, sender.node) : undefined;
  }

  limited<T>(items: readonly T[], what: string): readonly T[] {
    if (items.length > BRANCHES_MAX) this.caveats.push(`only ${BRANCHES_MAX} of ${items.length} ${what} were tried`);
    return items.slice(0, BRANCHES_MAX);
  }

  /** A balancer takes its tasks in turn, so there is one outcome for each of them. */
  outcomesAt(address: Address): Outcome[] {
    this.route(address);
    const known = new Set(this.balanced().map(({ row }) => row));
    const tries: [Address, Attempt][] = [];
    let tasks = 1;
    let balancer: NewConnection['balancer'];
    const tryOnce = (): void => {
      const asked = { protocol: this.target.protocol, target: address, targetPort: this.target.port };
      const result = attempt(this.lab, this.scene, { sender: this.sender, asked, withHops: true });
      const chosen = this.balanced().find(({ row }) => !known.has(row));
      for (const { row } of this.balanced()) known.add(row);
      if (tries.length === 0 && chosen !== undefined) tasks = this.limited(chosen.servers, 'tasks').length;
      balancer ??= chosen && { ...chosen.place, clientAddress: chosen.row.client };
      tries.push([chosen?.row.server ?? address, result]);
    };
    while (tries.length < tasks) tryOnce();
    while (tries.some(([, { isByChance }]) => isByChance) && tries.length < tasks * ATTEMPTS_MAX) tryOnce();
    const lack = balancer && missingBackends(this.scene, balancer.node, address, this.target.port);
    if (lack !== undefined) this.caveats.push(lack);
    return [...new Set(tries.map(([holder]) => holder))].map((holder) =>
      this.outcomeOf(
        address,
        holder,
        tries.filter(([each]) => each === holder).map(([, result]) => result),
        balancer,
      ),
    );
  }

  private outcomeOf(
    address: Address,
    holderAddress: Address,
    attempts: readonly Attempt[],
    balancer: NewConnection['balancer'],
  ): Outcome {
    const { scene, sender } = this;
    const best = attempts.find(({ works }) => works) ?? attempts.find(isCertain) ?? attempts[0]!;
    const loss = best.loss ?? attempts.find((each) => each.loss !== undefined)?.loss;
    const holder = scene
      .holders(holderAddress, sender.node)
      .find((each) => each.link.kind !== 'loopback' || each.netns === sender.netns);
    const reached = best.request?.server ?? (loss?.reason === 'port-unreachable' ? loss : undefined);
    const owner = reached ?? holder;
    const network = holder && scene.networkOf(holder.node, holder.link);
    const server = owner && scene.containerAt(owner);
    const { host, port } = this.target;
    const lost =
      this.forGateway(address, best.works ? owner : reached, best.works)
      ?? this.forStandIn(reached, loss && causeOf(loss, best.works, scene));
    const doubt = best.log.doubts.cause(best.works);
    const wrong = wrongAnswer(
      { client: sender, name: host.toLowerCase(), address, port, server, balancer, lost },
      scene,
    );
    const found = doubt ?? wrong ?? lost ?? this.keptConnectionCause(address, balancer);
    const told = found && withOtherWayBack(loss ? withFullTunnel(found, loss, scene) : found, best.there, best.back);
    const cause = told && loss && holder ? withUnseenWayIn(told, loss, scene, sender, holder.node) : told;
    const works = best.works && cause?.isUnknown !== true && wrong?.isOtherServer !== true;
    const link = loss && scene.link(loss, loss.device);
    const narrowTunnel = best.log.losses.find(
      ({ reason, device }) => reason === 'fragmentation-needed' && device !== '',
    );
    if (works && narrowTunnel !== undefined) this.caveats.push(narrowTunnelCaveat(narrowTunnel, scene));
    const tooLarge = works ? best.log.losses.find(({ reason }) => reason === 'fragmentation-needed') : undefined;
    return {
      address: formatEndpoint(address, this.target.port),
      ...(owner && { server: scene.nameOf(owner) }),
      ...(network && { network: networkName(network) }),
      state: cause === undefined ? 'open' : works ? 'partial' : cause.isUnknown ? 'unknown' : 'closed',
      there: best.there,
      back: best.back,
      ...(loss
        && !best.works && {
          end: {
            host: scene.nodeName(loss.node),
            place: link ? scene.linkName(loss.node, link) : scene.nameOf(loss),
            reason: loss.reason,
            isReply: loss.isReply,
            isLargeOnly: best.client.echoes > 0,
          },
        }),
      ...(best.request && { clientAddress: formatAddress(best.request.clientAddress) }),
      ...(best.mtu !== undefined && { mtu: best.mtu }),
      cause,
      narrowing: tooLarge && narrowPath(narrowTunnel ?? tooLarge, scene),
      doubt: works ? this.doubtOf(best) : undefined,
      isRefused: best.isRefused && doubt === undefined,
      isIpv4: typeof address === 'number',
    };
  }

  private doubtOf({ request, log: { passage } }: Attempt): Explanation | undefined {
    const { scene } = this;
    const { at } = this.lab;
    const ofServer = request && (ignoredListening(scene, request) ?? failingServer(scene, at, request));
    return (
      ofServer
      ?? failingHost(scene, at, passage.nodes)
      ?? fullQueue(scene, at, passage)
      ?? (request && this.standInDoubt(request))
    );
  }

  /** No answer of a clone is a `✓` without the server's own evidence, and a scenario may state an image's ports. */
  private standInDoubt({ server: place, socket }: Request): Explanation | undefined {
    const server = this.scene.containerAt(place);
    if (server === undefined || isClone(this.lab.lab) || !ranStandIn(this.scene, server)) return undefined;
    const stated = this.standInFile(server)?.split('\n') ?? [];
    if (stated.includes(`${socket.localPort}/${this.target.protocol}`)) return undefined;
    const text = `the path is open, but ${standInText(server)}`;
    return { id: 'stand-in', subject: [server.name], text, fixes: [RUN_REAL_IMAGE], isUnknown: true };
  }

  private standInFile({ node, container }: Resident): string | undefined {
    const live = this.lab.live(node);
    return live instanceof HostNode ? live.engine.files.of(container!.id)?.read(STAND_IN_FILE) : undefined;
  }

  private keptConnectionCause(target: Address, balancer: NewConnection['balancer']): Explanation | undefined {
    const { protocol, port: targetPort } = this.target;
    const fresh = { client: this.sender, asked: { protocol, target, targetPort }, balancer };
    const cause = brokenConnection(this.lab, this.scene, fresh);
    for (const { name, nat } of cause === undefined && protocol !== 'ping'
      ? crossedNats(this.lab, this.scene, fresh)
      : []) {
      if (nat?.idleNs === undefined) continue;
      this.caveats.push(`the NAT of ${name} forgets a connection that is idle for ${writeDuration(nat.idleNs)}`);
    }
    if (cause === undefined && balancer !== undefined && protocol === 'tcp')
      this.caveats.push(
        `the balancer forgets a connection that is idle for ${idleLimitSeconds(this.scene, balancer)} s`,
      );
    return cause;
  }

  /** The router of a clone has the addresses of real machines, and none of their ports. */
  private forGateway(address: Address, reached: Place | undefined, works: boolean): Explanation | undefined {
    const isGateway = reached !== undefined && this.scene.isRouter(reached.node) && address !== OUTSIDE_ADDRESS;
    if (!isGateway || unseenBy(this.lab.lab).length === 0) return undefined;
    const text = `the packets reach ${formatAddress(address)}, which is none of the cloned machines`;
    return { ...notCloned([address], text), reached: works ? address : undefined };
  }

  /** A stand-in only guesses the ports of its image, unless a clone has given it the real ones. */
  private forStandIn(reached: Place | undefined, cause: Explanation | undefined): Explanation | undefined {
    const server = reached && this.scene.containerAt(reached);
    if (server === undefined || this.standInFile(server) === undefined || clonedSockets(server) !== undefined)
      return cause;
    const fact = standInText(server);
    if (cause === undefined || !traitsOf(cause).isNoListener) {
      if (isClone(this.lab.lab)) this.caveats.push(fact);
      return cause;
    }
    return { ...cause, text: `${cause.text}; but ${fact}`, isUnknown: true };
  }

  private balanced() {
    return [...this.lab.nodes].flatMap(([node, { tables }]) =>
      [...tables.kernel.balancers].flatMap(([netns, { connections, services }]) =>
        [...connections.values()].map((row) => ({
          row,
          place: { node, netns },
          servers: services.get(row.service)?.servers.filter(({ weight }) => weight > 0) ?? [],
        })),
      ),
    );
  }

  /** The neighbour gives itself a route to the address. */
  private route(address: Address): void {
    const [holder] = this.neighbour === undefined ? [] : this.scene.holders(address, this.sender.node);
    if (holder === undefined) return;
    const { node, link } = holder;
    const { prefix } = [...link.addresses, ...link.addresses6].find((row) => row.address === address)!;
    const [approach] = this.neighbour!.approaches({ address, prefix, port: this.target.port, node, link, backends: 1 });
    if (approach !== undefined) this.lab.act(this.sender.node, () => approach.setUp());
  }
}

const standInText = ({ name, container }: Resident): string =>
  `${name} is a stand-in for ${container!.spec.image}, whose real ports the lab does not know`;

/** Most programs go on to the other family if one refuses at once, as for a `localhost` that has ::1 too. */
function withoutRefusedFamily(outcomes: readonly Outcome[], caveats: string[]): readonly Outcome[] {
  const refused = outcomes.filter(({ isRefused }) => isRefused);
  const others = outcomes.filter(({ isIpv4 }) => isIpv4 !== refused[0]?.isIpv4);
  const isOneFamily = refused.length + others.length === outcomes.length;
  if (refused.length === 0 || others.length === 0 || !isOneFamily || others.some(({ state }) => state !== 'open'))
    return outcomes;
  caveats.push(`a program that tries only ${refused[0]!.address} fails: ${refused[0]!.cause!.text}`);
  return others;
}

/** Whether more than chance made it fail. A late answer to an earlier attempt finds its port closed. */
const isCertain = ({ isByChance, loss }: Attempt): boolean =>
  !isByChance && !(loss?.isReply && loss.reason === 'port-unreachable');

/** If a link has spoilt every attempt by chance, the port may still be open. */
function causeOf(loss: Loss, works: boolean, scene: Scene): Explanation {
  return { ...explainLoss(loss, scene), ...(!works && loss.reason === 'link-loss' && { isUnknown: true }) };
}

function faultCaveats(scene: Scene, { node }: Resident): string[] {
  return scene.faults(node).flatMap((rule) => {
    if (isAboutTraffic(rule))
      return rule.chancePpm < 1_000_000 ? [`a fault may strike other connections (${describeFault(rule)})`] : [];
    return !hasTrait(rule, 'isLostInCopy') ? [] : [`a trace does not apply this fault (${describeFault(rule)})`];
  });
}
