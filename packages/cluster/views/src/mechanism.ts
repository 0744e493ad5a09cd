// How a check came to fail, as the history shows it.

import type { Prose } from '@netreel/sim';

export type MechanismKind =
  | 'half-open'
  | 'forgotten-connection'
  | 'not-reconnected'
  | 'lost-name'
  | 'no-backend'
  | 'no-listener'
  | 'unreachable'
  | 'no-leader'
  | 'late-answers'
  | 'full-disk'
  | 'restarted';

export interface Mechanism {
  readonly kind: MechanismKind;
  /** The client and then the server, as far as they are known: Compose's or the swarm's service, else the name. */
  readonly services: readonly string[];
  readonly text: Prose;
}
