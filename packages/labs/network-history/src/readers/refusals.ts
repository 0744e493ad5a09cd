// Files that people have and that hold no history, each with a command that records one.

import { TableError } from '../table.js';
import { EXPECTED_HEADER } from './table.js';

const PING = 'LC_ALL=C ping -D HOST > ping.txt';
const CAPTURE = 'tcpdump -s 128 -w FILE';

const EXPECTED =
  `${EXPECTED_HEADER}, a capture, the output of ping, fping, iperf3 -J or docker events, an export of Prometheus or `
  + `Grafana, or Mahimahi's milliseconds, one in each line; record one with ${PING}`;

/** No reader knows the file, so it may as well be a scenario with a mistake. */
export class UnknownFormat extends TableError {
  constructor(head: string) {
    super(head.trim() === '' ? `the file is empty; ${EXPECTED}` : EXPECTED);
  }
}

const REFUSALS: readonly (readonly [signature: RegExp, problem: string])[] = [
  [
    /^RRD\0|<rrd>|^\s*uptime\s+loss\s+median\b/,
    `a database of SmokePing or RRDtool has only consolidated values; record with fping -D -l HOST > ping.txt`,
  ],
  [
    /^[^]{0,1000}\0/,
    `this file is neither text nor a pcap or pcapng capture; unpack it, or record with ${PING} or ${CAPTURE}`,
  ],
  [
    /\bLoss%\s+(?:Drop\s+)?(?:Rcv\s+)?Snt\b|"Loss%"|^Mtr_Version,|<MTR |WinMTR/m,
    `a report of mtr sums up each hop, and has no course over time; record with ${PING}`,
  ],
  [/ min\/avg\/max\S* = |^\d+ packets transmitted, /m, `these are only summaries of ping; record with ${PING}`],
  [/^\{.*"seq": \d+, .*"time": "/m, `this is the JSON of ping; record its text with ${PING}`],
  [/^traceroute6? to /m, `traceroute shows one moment; record with ${PING}`],
  [
    /[=<] ?\d+ ?[^\s\d]{1,4} TTL=\d|^Pinging \S+ .*with \d+ bytes/m,
    `the ping of Windows neither numbers its probes nor keeps their pace; record in WSL with ${PING}`,
  ],
  [/^[\d:. -]+ (?:\S+ +\S+ +)?IP6? \S+ > \S+: /m, `this is the text that tcpdump prints; record with ${CAPTURE}`],
  [/^\[ ID\] Interval/m, 'this is the text that iperf prints; record with iperf3 -c HOST -R -J > iperf.json'],
  [
    /^\S+ is (?:alive|unreachable)\b/m,
    'fping has sent one probe to each target; record with fping -D -l HOST > ping.txt',
  ],
];

/** Of the beginning of a file. */
export const refusalOf = (head: string): string | undefined =>
  REFUSALS.find(([signature]) => signature.test(head))?.[1];
