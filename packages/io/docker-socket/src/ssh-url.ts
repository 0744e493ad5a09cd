// Reads an ssh:// URL as the docker client does. The class URL would keep escapes, and refuses the zone of an address.

import { unescape } from 'node:querystring';

export interface SshTarget {
  readonly host: string;
  /** The arguments of ssh before the remote command. The user's configuration, agent and jump hosts apply. */
  readonly words: readonly string[];
  /** The path of the engine's socket on that host, unless it is the default one. */
  readonly socket: string | undefined;
}

/** The user ends at the last `@`. Docker refuses a query and a fragment. */
const SSH_URL = /^ssh:\/\/(?:([^/?#]*)@)?(?:\[([\da-f:.]+(?:%25[\w.-]+)?)]|(\w[\w.-]*))(?::(\d*))?(\/[^?#]*)?$/i;
const OPTIONS = '-T -o BatchMode=yes -o ConnectTimeout=30 -o ServerAliveInterval=30'.split(' ');

export function sshTargetOf(url: string): SshTarget | undefined {
  const match = SSH_URL.exec(url);
  if (match === null) return undefined;
  const [, user = '', address = '', name = '', port = '', path = ''] = match.map((part) => part && unescape(part));
  const host = address || name;
  return {
    host,
    words: [...OPTIONS, ...(user === '' ? [] : ['-l', user]), ...(port === '' ? [] : ['-p', port]), '--', host],
    socket: /[^/]/.test(path) ? path : undefined,
  };
}
