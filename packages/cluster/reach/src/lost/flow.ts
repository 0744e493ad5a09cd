// Lost packets that have the same ends and the same fate.

import type { SimTime } from '@netreel/sim';
import type { Trace } from '@netreel/views';
import type { Address } from '@netreel/wire';
import type { Explanation, FailedLookup } from '../explain/cause.js';
import type { Connection } from './connections.js';

export interface LostFlow {
  /** `web → 10.0.1.2:80/tcp`. */
  readonly title: string;
  /** The name of the client, with which the title begins; absent for the messages of daemons. */
  readonly sender?: string | undefined;
  /** As `netreel trace` takes them; absent unless a container is the client. */
  readonly ends?: { readonly from: string; readonly target: string } | undefined;
  readonly kind: 'packets' | 'messages' | 'lookups';
  /** Of failed lookups. `name` is in lower case, and `spelling` as it was asked for. */
  readonly lookup?: Pick<FailedLookup, 'client' | 'name'> & { readonly spelling: string };
  /** By the tables at the moment of the first loss. */
  readonly cause: Explanation;
  /** The losses are normal in a network that works. */
  readonly isHarmless: boolean;
  readonly packets: LostPacket[];
}

export interface LostPacket {
  readonly at: SimTime;
  /** Of a failed lookup, its first question. */
  readonly trace: Trace;
  /** Absent for a lookup. */
  readonly connection?: Connection;
  /** Where it was going by then, after any NAT; absent for a lookup. */
  readonly target?: Address;
  /** It was a server's, and had a payload. */
  readonly isOfAnswer?: boolean;
  /** Whether a program got an error or waited in vain. The answer holds once watching has ended. */
  readonly isNoticed: () => boolean;
}
