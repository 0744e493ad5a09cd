// What single real attempts on a server have shown. They are made only with its owner's consent.

/** In the order in which an attempt can end. `accepted` ends a bare handshake, and `answered` a GET. */
export const ATTEMPT_OUTCOMES = [
  'unknown-name',
  'no-name-server',
  'no-route',
  'timed-out',
  'refused',
  'accepted',
  'closed',
  'tls-failed',
  'silent',
  'stalled',
  'answered',
] as const;

export interface Attempt {
  /** A service, `HOST/CONTAINER`, a host, or `outside` for the user's own machine. */
  readonly from: string;
  /** Such as `db:5432`. A URL's path is not kept. */
  readonly target: string;
  readonly scheme?: 'http' | 'https' | undefined;
  /** Those of the name. The first was dialled. */
  readonly addresses: readonly string[];
  /** The name was not looked up, but taken to lead to the server. */
  readonly assumed?: boolean | undefined;
  readonly outcome: (typeof ATTEMPT_OUTCOMES)[number];
  /** Of HTTP. */
  readonly status?: number | undefined;
  /** How much of the body was read. */
  readonly bytes?: number | undefined;
  /** A redirect leads from HTTP to HTTPS. */
  readonly upgraded?: boolean | undefined;
  /** A redirect leads to the URL itself. */
  readonly looped?: boolean | undefined;
  /** The certificate is not valid for the name, or its authority is unknown. */
  readonly untrusted?: boolean | undefined;
  /** A socket on the server resent large packets of this connection in vain. */
  readonly resent?: boolean | undefined;
}

/** Packets that left one cloned host during failed attempts, and did not reach another. */
export interface Gap {
  readonly from: string;
  readonly to: string;
  /** Such as `4789/udp`. */
  readonly port: string;
}

export interface Probed {
  readonly attempts: readonly Attempt[];
  readonly gaps: readonly Gap[];
  /** What was left out or could not be done, a sentence each. */
  readonly untried: readonly string[];
}
