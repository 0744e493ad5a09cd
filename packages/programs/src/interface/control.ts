// Changes that busybox' programs ask the kernel for. Older programs know errno only, not the kernel's own sentences.

import type { Refused } from '@netreel/kernel';
import type { NetControl, NetView } from '@netreel/process';

const NETLINK = 'RTNETLINK answers: ';

/** strerror(3) of what the kernel says in whole sentences. */
const ERRORS: ReadonlyMap<string, string> = new Map([
  ['Error: Nexthop has invalid gateway.', 'Network is unreachable'],
  ['Error: Device for nexthop is not up.', 'Network is down'],
  ['Error: ipv4: Address already assigned.', 'File exists'],
  ['Error: ipv4: Address not found.', 'Cannot assign requested address'],
]);

/** Undefined when it is done, else why not, such as `Operation not permitted`. */
export function changed(net: NetView, ask: (control: NetControl) => unknown): string | undefined {
  if (net.control === undefined) return 'Operation not permitted';
  const answer = ask(net.control) as Refused | object | undefined;
  if (answer === undefined || !('refused' in answer)) return undefined;
  const { refused } = answer;
  return refused.startsWith(NETLINK) ? refused.slice(NETLINK.length) : ERRORS.get(refused) ?? 'Invalid argument';
}
