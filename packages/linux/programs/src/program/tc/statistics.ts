// The two lines that `tc -s` prints for a qdisc, a class or an action.

import { sizeText } from '@netreel/kernel';

type Counters = Readonly<
  Partial<Record<'sentBytes' | 'sentPackets' | 'dropped' | 'overlimits' | 'backlogBytes' | 'backlogPackets', number>>
>;

export function statistics(counters: Counters = {}, indent = ' '): string {
  const {
    sentBytes = 0,
    sentPackets = 0,
    dropped = 0,
    overlimits = 0,
    backlogBytes = 0,
    backlogPackets = 0,
  } = counters;
  return (
    `${indent}Sent ${sentBytes} bytes ${sentPackets} pkt (dropped ${dropped}, overlimits ${overlimits} requeues 0) \n`
    + `${indent}backlog ${sizeText(backlogBytes)} ${backlogPackets}p requeues 0\n`
  );
}
