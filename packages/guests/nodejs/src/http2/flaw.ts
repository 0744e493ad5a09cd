// What ends a connection. The program hears of each flaw, as with nghttp2.

import { ErrorCode } from './frames.js';

/** Numbers of nghttp2: Node's library makes its error texts of them. */
export const Failure = {
  PROTOCOL: -505,
  STREAM_CLOSED: -510,
  FLOW_CONTROL: -524,
  BAD_PREFACE: -903,
  FLOODED: -904,
  CONTINUATIONS: -905,
} as const;

export class ConnectionFlaw extends Error {
  /** `code` and `reason` go to the peer, `failure` to the program, with a code of Node's where it has one. */
  constructor(
    readonly code: number,
    readonly reason = '',
    readonly failure: number = Failure.PROTOCOL,
    readonly nodeCode?: string,
  ) {
    super(`HTTP/2 error ${code}: ${reason}`);
  }
}

export const protocolFlaw = (reason: string): ConnectionFlaw => new ConnectionFlaw(ErrorCode.PROTOCOL_ERROR, reason);
