// A host's side of the store: what its engine calls. Every call is a message there and one back over an underlay that
// loses some, so it is sent again until an answer comes or patience ends.

import { SECOND, suspended, type Handler, type Json, type Operation, type SimTime, type Ticket,
  counterFloor } from '@netreel/sim';
import type { DispatchMessage, StoreAnswered, StoreAsked } from '../messages.js';
import type {
  OverlayNetwork, OverlayNetworkSpec, StoreAnswer, StoreBodies, StoreOperation, StoreRefusal,
} from '../store/objects.js';
import { refusal } from '../store/refusal.js';

export const RESEND_AFTER_NS = 2 * SECOND;
/** Times that a request is sent again after the first. */
export const RESENDS = 3;
const REDIRECTS_MAX = 3;

const NO_MANAGER = refusal('Unavailable', 'This node is not a swarm manager. Use "docker swarm init" or ' +
  '"docker swarm join" to connect this node to swarm and try again.');

type StoreRedirected = Extract<DispatchMessage, { type: 'StoreRedirected' }>;

/** What the agent asks of its node. */
export interface StoreClientHost {
  /** Nodes that may know the store: the managers of this host's swarm, or the lab's overlay service. */
  managers(): readonly number[];
  now(): SimTime;
  schedule<A>(at: SimTime, handler: Handler<A>, argument: A): Ticket;
  cancel(ticket: Ticket): void;
  send(target: number, message: StoreAsked): void;
  /** A call for a client of the engine has its answer, or has timed out. */
  onSettled?(): void;
}

interface Waiting {
  readonly message: StoreAsked;
  /** The only one to be asked; undefined for the leader. */
  only: number | undefined;
  readonly resume: (answer: StoreAnswer<Json>) => void;
  resends: number;
  /** Times that it was sent on to another node since it was last sent by the clock. */
  redirects: number;
  timer: Ticket;
}

export class StoreClientAgent {
  private readonly waiting = new Map<number, Waiting>();
  private lastRequest: number;
  private isForClient = false;
  /** The leader by the last answer; undefined for the first manager of the list. */
  private leader: number | undefined;
  private readonly resend: Handler<Waiting> = { fire: (waiting) => this.patienceShrinks(waiting) };

  constructor(private readonly host: StoreClientHost) {
    this.lastRequest = counterFloor(host.now());
  }

  createNetwork(spec: OverlayNetworkSpec): Operation<StoreAnswer<OverlayNetwork>> {
    return this.call<OverlayNetwork, 'CreateNetwork'>('CreateNetwork', spec);
  }

  /** By id or name. */
  removeNetwork(network: string): Operation<StoreAnswer<null>> {
    return this.call<null, 'RemoveNetwork'>('RemoveNetwork', { network });
  }

  /** All overlay networks, ingress among them, in the order of their creation; or those that `reference` may mean. */
  networks(reference?: string): Operation<StoreAnswer<readonly OverlayNetwork[]>> {
    return this.call<readonly OverlayNetwork[], 'ListNetworks'>('ListNetworks',
      reference === undefined ? null : { reference });
  }

  /** `owner` names the endpoint; asking again for an owner that holds an address gives that one. */
  takeAddress(network: string, owner: string, wanted: number | undefined,
    hasSubnet6 = false): Operation<StoreAnswer<{ readonly address: number }>> {
    return this.call<{ readonly address: number }, 'TakeAddress'>('TakeAddress', { network, owner,
      wanted: wanted ?? null, ...(hasSubnet6 && { hasSubnet6 }) });
  }

  releaseAddress(network: string, address: number): Operation<StoreAnswer<null>> {
    return this.call<null, 'ReleaseAddress'>('ReleaseAddress', { network, address });
  }

  /** Asks anything of the store. */
  ask(operation: string, body: Json): Operation<StoreAnswer<Json>> {
    if (this.host.managers().length === 0) return refused(NO_MANAGER);
    return this.conversation(operation, body, undefined);
  }

  /** Asks one node: whether it manages anything is to be seen. */
  askOf<T>(target: number, operation: StoreOperation, body: Json): Operation<StoreAnswer<T>> {
    return this.conversation(operation, body, target) as Operation<StoreAnswer<T>>;
  }

  /** Marks the calls of a request to the engine, unlike those that the node makes for its tasks. */
  forClient<T>(request: Operation<T>): Operation<T> {
    const marked: Operation<T> = {
      next: (value) => {
        const outer = this.isForClient;
        this.isForClient = true;
        try {
          return request.next(value);
        } finally {
          this.isForClient = outer;
        }
      },
      return: (value) => request.return(value),
      throw: (error) => request.throw(error),
      [Symbol.iterator]: () => marked,
    };
    return marked;
  }

  /** Other managers count from now on. */
  forgetLeader(): void {
    this.leader = undefined;
  }

  private *conversation(operation: string, body: Json, only: number | undefined): Operation<StoreAnswer<Json>> {
    const request = ++this.lastRequest;
    const { isForClient } = this;
    try {
      const answer = yield* suspended<StoreAnswer<Json>>((resume) => {
        const waiting: Waiting = { message: { type: 'StoreAsked', request, operation, body }, only, resume, resends: 0,
          redirects: 0, timer: 0 };
        this.waiting.set(request, waiting);
        this.transmit(waiting);
      });
      if (isForClient) this.host.onSettled?.();
      return answer;
    } finally {
      // Reached early when the operation is abandoned: then nothing waits any more.
      this.settle(request);
    }
  }

  /** The asked node named another one that leads. */
  onRedirect(message: StoreRedirected): void {
    const waiting = this.waiting.get(message.request);
    // Two that name each other must not keep a request going round.
    if (waiting === undefined || ++waiting.redirects > REDIRECTS_MAX) return;
    this.leader = message.leader - 1;
    this.host.cancel(waiting.timer);
    waiting.only = undefined;
    this.transmit(waiting);
  }

  /** An answer arrived, perhaps once more. */
  onMessage(message: StoreAnswered): void {
    const waiting = this.settle(message.request);
    waiting?.resume(message.body as unknown as StoreAnswer<Json>);
  }

  private call<T, K extends StoreOperation>(operation: K, body: StoreBodies[K]): Operation<StoreAnswer<T>> {
    return this.ask(operation, body as Json) as Operation<StoreAnswer<T>>;
  }

  private transmit(waiting: Waiting): void {
    this.host.send(waiting.only ?? this.leader ?? this.managerInTurn(waiting), waiting.message);
    waiting.timer = this.host.schedule(this.host.now() + RESEND_AFTER_NS, this.resend, waiting);
  }

  private managerInTurn({ resends }: Waiting): number {
    const managers = this.host.managers();
    return managers[resends % managers.length]!;
  }

  private patienceShrinks(waiting: Waiting): void {
    if (waiting.resends < RESENDS) {
      waiting.resends++;
      waiting.redirects = 0;
      // The leader that was named does not answer: another manager may know a newer one.
      this.leader = undefined;
      this.transmit(waiting);
      return;
    }
    this.settle(waiting.message.request);
    waiting.resume(refusal('Unavailable', 'rpc error: code = DeadlineExceeded desc = context deadline exceeded'));
  }

  private settle(request: number): Waiting | undefined {
    const waiting = this.waiting.get(request);
    if (waiting === undefined) return undefined;
    this.waiting.delete(request);
    this.host.cancel(waiting.timer);
    return waiting;
  }
}

function* refused(answer: StoreRefusal): Operation<StoreAnswer<Json>> {
  return answer;
}
