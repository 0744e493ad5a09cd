// dmesg of util-linux: the kernel's messages, which are those of connection tracking.

import type { Sys } from '@netreel/process';
import { MICROSECOND, SECOND } from '@netreel/sim';

export function dmesg(sys: Sys, [, ...options]: readonly string[]): number {
  const fail = (text: string): number => {
    sys.stderr(`dmesg: ${text}\n`);
    return 1;
  };
  const unknown = options.find((word) => word !== '-t' && word !== '--notime');
  if (unknown !== undefined) return fail(`"${unknown}" is not simulated; -t is`);
  const messages = sys.net.gauges.messages();
  if (messages === undefined) return fail('a recorded past has no messages of the kernel');
  if (sys.net.control === undefined) return fail('read kernel buffer failed: Operation not permitted');
  for (const { sinceBootNs, text } of messages) {
    const seconds = String(Math.floor(sinceBootNs / SECOND)).padStart(5);
    const fraction = String(Math.floor((sinceBootNs % SECOND) / MICROSECOND)).padStart(6, '0');
    sys.stdout(`${options.length > 0 ? '' : `[${seconds}.${fraction}] `}${text}\n`);
  }
  return 0;
}
