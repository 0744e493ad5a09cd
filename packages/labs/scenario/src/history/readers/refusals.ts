// Files that people have and that hold no history, each with a command that records one.

import { EXPECTED_HEADER } from './table.js';

const PING = 'ping -D HOST > ping.txt';
const CAPTURE = 'tcpdump -s 128 -w FILE';

export const EXPECTED =
  `${EXPECTED_HEADER}, a capture, the output of ping, fping, iperf3 -J or docker events, an export of Prometheus or `
  + `Grafana, or Mahimahi's milliseconds, one in each line; record one with ${PING}`;

const REFUSALS: readonly (readonly [signature: RegExp, problem: string])[] = [
  [
    /^RRD\0|<rrd>|^\s*uptime\s+loss\s+median\b/,
    `a database of SmokePing or RRDtool has only consolidated values; record with fping -D -l HOST > ping.txt`,
  ],
  [/^[^]{0,1000}\0/, `this file is neither text nor a pcap or pcapng capture; unpack it, or record with ${PING} or ${CAPTURE}`],
  [
    /\bLoss%\s+(?:Drop\s+)?(?:Rcv\s+)?Snt\b|"Loss%"|^Mtr_Version,|<MTR |WinMTR/m,
    `a report of mtr sums up each hop, and has no course over time; record with ${PING}`,
  ],
  [/^traceroute6? to /m, `traceroute shows one moment; record with ${PING}`],
  [
    /[=<] ?\d+ ?ms TTL=\d|^Pinging \S+ .*with \d+ bytes/m,
    `the ping of Windows neither numbers its probes nor keeps their pace; record with wsl ${PING}`,
  ],
  [/^[\d:. -]+ (?:\S+ +\S+ +)?IP6? \S+ > \S+: /m, `this is the text that tcpdump prints; record with ${CAPTURE}`],
  [/^\[ ID\] Interval/m, 'this is the text that iperf prints; record with iperf3 -c HOST -R -J > iperf.json'],
  [/^\S+ is (?:alive|unreachable)\b/m, 'fping has sent one probe to each target; record with fping -D -l HOST > ping.txt'],
];

/** Of the beginning of a file. */
export const refusalOf = (head: string): string | undefined =>
  REFUSALS.find(([signature]) => signature.test(head))?.[1];
