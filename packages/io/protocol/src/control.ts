// What the conductor and the node processes tell each other. They decide when a window is run, never what happens in
// it, so nothing of this is history.

import { defineRecords, type RecordOf } from '@netreel/sim';
import { createCodec, type Codec } from './codec.js';

export const controlMessages = defineRecords({
  /** Node: its process is up on `machine`; repeated until the conductor speaks. The subject names the node. */
  Hello: { number: 350, fields: { machine: 'text' } },
  /**
   * Conductor: run [from, until). `window`: numbers grow over all that conductors ever say, so that an old one is not
   * heeded. `expected`: how many envelopes each source (by index) has sent this node so far, all of which must be there
   * before the window starts. `inputs`: what is admitted from outside, each `{ at, body }`; a body
   * {@link ClientOrder} stands for one that the node's own process holds. `commits`: how many the node has told of.
   * `senders`: how many commits of each source hold what is expected of it, so that nobody reads more of them.
   * `horizon`: nothing else is due before it, so the node may go on with further windows that end by then.
   * `storesLater`: the node may answer before it has stored a window of which nothing leaves it. `unstored`: where the
   * windows of its last commits begin, as far as it has not reported them stored. `members`: empty, or the nodes that
   * get this grant jointly and go on up to the horizon by each other's {@link WindowEnded}; `due`: when each has
   * something to do.
   */
  Grant: {
    number: 353,
    fields: { node: 'text', window: 'int', from: 'ns', until: 'ns', expected: 'ints', inputs: 'json', commits: 'int',
      senders: 'ints', horizon: 'ns', storesLater: 'flag', unstored: 'ints', members: 'ints', due: 'ints' },
  },
  /**
   * Node: the window was run. Of `commits` so far, `stored` are durable; if all are, `chain` is the last link. `sent`:
   * envelopes to each target so far; `arrivals`: when the first one of this window reaches each target, 0 or absent for
   * none.
   * `waits`: whom the clients of the node's own process keep waiting, as in {@link Asked}; `told`: one was answered.
   * `outside`: what leaves the node for real programs of the user's machine, or null. `windows`: how many it ran; the
   * last one ended at `until`. `unstored`: where the windows of this grant's commits begin that are not stored.
   * `sizeBytes`: of this grant's commits.
   */
  Done: {
    number: 354,
    fields: { node: 'text', window: 'int', nextAt: 'ns', sent: 'ints', records: 'int', commits: 'int', chain: 'text',
      answers: 'json', arrivals: 'ints', frames: 'int', waits: 'text', told: 'flag', outside: 'json', windows: 'int',
      until: 'ns', stored: 'int', unstored: 'ints', sizeBytes: 'int' },
  },
  /**
   * Conductor: where are you? The node first lives what its journal holds, and has its journal hold what it lived.
   * `anew`: it forgets what it lived, and begins at 0. `expected`: as in Grant, or empty. `until`: it lives on to
   * there, where everybody was before, and has nothing to record; 0 for where it is. `commits` and `unstored`: as in
   * Grant, or 0 and empty.
   */
  Locate: {
    number: 355,
    fields: { node: 'text', window: 'int', anew: 'flag', expected: 'ints', until: 'ns', commits: 'int',
      unstored: 'ints' },
  },
  /**
   * Node: its last window was [from, until), both 0 before the first. `endings`: the inputs that end its connections
   * with real programs, which have not outlived the previous conductor. `freeWork`: its work that took no virtual time,
   * or null if that was not noted. The rest is as in Done.
   */
  Located: {
    number: 356,
    fields: { node: 'text', window: 'int', from: 'ns', until: 'ns', nextAt: 'ns', sent: 'ints', commits: 'int',
      chain: 'text', machine: 'text', endings: 'json', freeWork: 'json' },
  },
  /** Node: its history ends with `commits`, before what the conductor was told of: a store lost the rest. */
  Lost: { number: 357, fields: { node: 'text', window: 'int', commits: 'int' } },
  /**
   * Node process that has clients of its own: in its life `life` they have ordered `count` things, and `waits` (nobody,
   * time or person) is who is kept waiting. Those before the number `first` were granted. Repeated until all were.
   */
  Asked: { number: 1100, fields: { node: 'text', life: 'int', count: 'int', waits: 'text', first: 'int' } },
  /**
   * Between the conductor of a live lab and the agent of a host, both ways: `items` of an ordered stream, after
   * `before` earlier ones. The sender has `received` so many of the opposite stream. `sender` and `receiver` are the
   * epochs of the two processes, as far as the sender knows them.
   */
  Relayed: {
    number: 1103,
    fields: { sender: 'int', receiver: 'int', before: 'int', received: 'int', items: 'json' },
  },
  /**
   * Member of the joint grant `window`, to the others: it has run the window of that `index`, from 0. `sent`: for each
   * member that gets envelopes of it, its place among the members and the count so far; `arrivals`: when the first one
   * reaches it. `leavesAt`: when the first reaches any other node, 0 for none. `isLast`: the grant ends here.
   */
  WindowEnded: {
    number: 1101,
    fields: { window: 'int', index: 'int', nextAt: 'ns', sent: 'ints', arrivals: 'ints', leavesAt: 'ns', commits: 'int',
      isLast: 'flag' },
  },
  /** Member of the joint grant `window`, to another: say again what you told from the window of that `index` on. */
  WindowsWanted: { number: 1102, fields: { window: 'int', index: 'int' } },
  /** Conductor: the run is over, for `reason`. */
  Stop: { number: 358, fields: { reason: 'text' } },
  /**
   * Node: it is alive but cannot answer yet, and why; both fields are empty if it is only busy. With the cause
   * `node`, the reason is the name of the member of a joint grant that it waits for.
   */
  Waits: { number: 359, fields: { cause: 'text', reason: 'text' } },
});

/**
 * In a grant: the order of that number that the node's process holds for a client, from its life `life`. What clients
 * send may be large, and need not go to the conductor and back.
 */
export interface ClientOrder {
  readonly type: 'ClientOrder';
  readonly life: number;
  readonly number: number;
}

export type ControlMessage = RecordOf<typeof controlMessages>;

/** The codec of {@link controlMessages}. */
export const controlCodec: Codec = createCodec([controlMessages]);
