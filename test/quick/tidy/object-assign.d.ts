// TypeScript says of the result of Object.assign that it has all that the source has. That does not hold for rows:
// getters are not copied. A spread is refused without this, as its type leaves them out.

import type { ContainerRow, EndpointRow } from '@netreel/engine';
import type { LinkRow, NetnsRow } from '@netreel/kernel';

type Row = ContainerRow | EndpointRow | LinkRow | NetnsRow;
type UnlessAny<T> = 0 extends 1 & T ? never : unknown;

declare global {
  interface ObjectConstructor {
    /** Of a row, no more is known to arrive than what the target was before, and what comes from `more`. */
    assign<T extends object, R extends Row, More extends object = object>(
      target: T,
      row: R & UnlessAny<R>,
      more?: More,
    ): T & More;
  }
}
