// pnpm reference generates this file from the shapes of scenarios.

import type { Duration } from '../duration.js';

/**
 * A fault, with the same keys as in scenarios: its kinds, the affected traffic or hosts, and a duration. It
 * needs one kind, such as `{ partition: [['host1'], ['host2', 'host3']] }` or `{ loss: '10%', from: 'host1'
 * }`.
 */
export interface Fault {
  /** Drop all messages between these groups of nodes. */
  readonly partition?: readonly Names[];
  /**
   * Let each of these hosts reach only its nearest neighbours in the list: all see a majority, no two the same.
   */
  readonly ring?: Names;
  /** Drop all matching messages, or the next N of each sender. */
  readonly drop?: number | 'all';
  /** Like drop, and answer TCP with a reset. */
  readonly reject?: number | 'all';
  /** Drop this percentage of messages. */
  readonly loss?: Share;
  /** Drop messages in bursts (Gilbert-Elliott model). */
  readonly bursts?: {
    /** Probability that a message starts a burst. */
    readonly begin: Share;
    /** Probability that a message ends it. */
    readonly end: Share;
    /** Loss during a burst (default: 100%). */
    readonly lost?: Share;
    /** Loss between bursts (default: none). */
    readonly between?: Share;
  };
  /** Add latency. */
  readonly delay?: Duration;
  /** Deliver this percentage of messages twice. */
  readonly duplicate?: Share;
  /** Hold back this percentage of messages, so that later ones overtake them. */
  readonly reorder?: Share;
  /** Change bytes in this percentage of frames. */
  readonly corrupt?: Share;
  /** Limit the bandwidth between each pair of nodes. */
  readonly bandwidth?: string;
  /** Drop IP packets larger than this. */
  readonly mtu?: number;
  /** Play a recorded history's delays, losses, rates and downtimes, until it ends. */
  readonly replay?: string;
  /** Cut these containers or services off from those in from, or from everybody; direction cuts one way. */
  readonly isolate?: Names;
  /**
   * Break the embedded DNS: servfail, nxdomain, silent, slow, stale (answers as when the fault began) or
   * partial (omits one address).
   */
  readonly dns?: 'servfail' | 'nxdomain' | 'silent' | 'slow' | 'stale' | 'partial';
  /** Power off these hosts; they boot from disk when the fault ends. */
  readonly 'power-loss'?: Names;
  /** Suspend these hosts as SIGSTOP would; overdue timers fire when the fault ends. */
  readonly pause?: Names;
  /** Set the clock rate of the hosts in from; below 100% is slow. */
  readonly clock?: Share;
  /** Set the wall clock of the hosts in from forward or back until the fault ends; no timer moves. */
  readonly date?: Duration | `+${Exclude<Duration, number>}`;
  /** Let the wall clock of the hosts in from jump by this much and back, until it ends with the right time. */
  readonly strobe?: Duration | `+${Exclude<Duration, number>}`;
  /** Kill dockerd on these hosts; containers keep running without DNS and proxies until it restarts. */
  readonly 'kill-engine'?: Names;
  /** Kill these containers, or those of these services. */
  readonly kill?: Names;
  /** Pause these containers, or those of these services. */
  readonly freeze?: Names;
  /** Stop these containers, or those of these services, as docker stop does; they start when the fault ends. */
  readonly restart?: Names;
  /** Reset the open TCP connections of these containers or services; port narrows it. */
  readonly reset?: Names;
  /** Reset each TCP connection of container when more than so many bytes would pass in one direction. */
  readonly cut?: number;
  /** Let the TCP reads of container return at most so many bytes. */
  readonly slice?: number;
  /** Hold back what container receives by TCP for this long, so that one read returns all of it. */
  readonly join?: Duration;
  /** Break the HTTP/1.1 requests to container: slow, lose-answer, or a status such as 503. */
  readonly http?: 'slow' | 'lose-answer' | number;
  /** Let the programs of these containers or services wait before each millisecond of work. */
  readonly slow?: Names;
  /** Take the processor from single threads of these real containers now and then, while the others run. */
  readonly stall?: Names;
  /** Let the programs of these containers or services need longer at each start. */
  readonly 'slow-start'?: Names;
  /** Start these containers or services in this order when a boot or restart policy starts them together. */
  readonly 'start-order'?: Names;
  /**
   * Break the disk for container, or for all: full (ENOSPC), full-cow (also for overwrites), error (EIO) or
   * slow.
   */
  readonly disk?: 'full' | 'full-cow' | 'error' | 'slow';
  /** Flip random bits in one file of each of these containers or services. */
  readonly bitflip?: Names;
  /** Cut off the end of one file of each of these containers or services. */
  readonly truncate?: Names;
  /** Add clients to this checked workload, whose operations follow each other closely. */
  readonly surge?: string;
  /** Add readers to this workload with subscriptions, or change how often it deletes and trims. */
  readonly subscribe?: string;
  /** Change how the clients of this checked workload draw their operations. */
  readonly reshape?: string;
  /** Run the maintenance of this checked workload more often. */
  readonly maintain?: string;
  /** Break the external API in about, or all: hang, refuse, slow, lose-answer, or a status such as 503. */
  readonly outside?: 'hang' | 'refuse' | 'slow' | 'lose-answer' | number;
  /** Make the NATs of these sites forget their flows, as a restart of the router does. */
  readonly 'nat-flush'?: Names;
  /** Give the NAT of a site another public address until the fault ends; it forgets its flows. */
  readonly 'nat-address'?: { readonly [name: string]: string };
  /** Take down links of the hosts in from: eth0, docker0, or a container's by its name. */
  readonly 'link-down'?: Names;
  /** Limit the size of the neighbour table (gc_thresh3). */
  readonly neighbours?: number;
  /** Leave no free ports, or no free addresses on network (default: bridge). */
  readonly exhaust?: 'ports' | 'addresses';
  /** These hosts cannot add services or tasks to their load balancers, and do not catch up afterwards. */
  readonly 'break-balancer'?: Names;
  /** Flush all iptables rules of these hosts; Docker restores those that its release does. */
  readonly 'reload-firewalld'?: Names;
  /** With delay: variation of the delay. */
  readonly jitter?: Duration;
  /** With jitter: uniform (the default), normal, pareto or paretonormal. */
  readonly distribution?: 'uniform' | 'normal' | 'pareto' | 'paretonormal';
  /** With jitter: correlation between consecutive delays. */
  readonly correlation?: Share;
  /** With duplicate: delay of the second packet (default: none). */
  readonly after?: Duration;
  /** With bandwidth, or replay of a rate: queue length in messages (default: 1000). */
  readonly queue?: number;
  /** With mtu: notify senders by ICMP instead of dropping silently. */
  readonly icmp?: boolean;
  /** With replay: leave out so much of the beginning. */
  readonly offset?: Duration;
  /**
   * With replay: the lab's hosts, sites or containers by the history's names; none leaves one out, and the key
   * others stands for all further names.
   */
  readonly map?: { readonly [name: string]: string };
  /** With replay: what the series or columns without a telling name measure. */
  readonly values?: 'rtt-s' | 'rtt-ms' | 'rtt-us' | 'loss' | 'loss-percent' | 'success' | 'success-percent';
  /** With strobe: time from one jump to the next (default: 100ms). */
  readonly period?: Duration;
  /** With http: only these requests, such as GET /prices/*. */
  readonly request?: string;
  /** With http: the share of the requests that fail (default: 100%). */
  readonly share?: Share;
  /**
   * With bitflip or truncate: a file, a folder or a pattern, of which one random file is hit (default: the
   * files that the container has written to its volumes and bind mounts).
   */
  readonly path?: string;
  /** With bitflip: number of flipped bits (default: 1). */
  readonly bits?: number;
  /** With surge: number of added clients (default: 5). */
  readonly clients?: number;
  /**
   * With surge or reshape: use only so many of the workload's keys; a surge's transactions use so many new
   * lists.
   */
  readonly keys?: number;
  /** With subscribe: how the added readers behave (default: resume, if no rate is given). */
  readonly readers?:
    | readonly ('stay' | 'resume' | 'oldest' | 'slow' | 'ahead')[]
    | 'stay'
    | 'resume'
    | 'oldest'
    | 'slow'
    | 'ahead';
  /** With subscribe: the share of the changes that are deletes. */
  readonly deletes?: Share;
  /** With subscribe: the mean time between two trims, or never. */
  readonly 'trim-every'?: Duration | 'never';
  /** With reshape: other weights by operation, such as { read: 0 }; transactions have read and append. */
  readonly weights?: { readonly [name: string]: number };
  /** With reshape: the bytes of padding in each value of a built-in client. */
  readonly size?: number;
  /**
   * With reshape: the longest pause between two statements of a transaction, up to a tenth of the timeout, or
   * half of it before the commit of a single line.
   */
  readonly 'statement-pause'?: Duration;
  /** With reshape: each trim removes the feed's newest event too. */
  readonly 'trim-all'?: boolean;
  /**
   * The added delay: with reorder (default: 1ms), dns: slow (2s), slow (50ms), slow-start (2s), disk: slow (1s)
   * or slow of http and outside (2s); with stall, the longest (50ms).
   */
  readonly by?: Duration;
  /**
   * With corrupt: number of changed bytes (default: 1); with truncate: of lost bytes (default: 1 to 512, at
   * random).
   */
  readonly bytes?: number;
  /**
   * With kill, freeze or reset: repeat at this interval; with surge or maintain: the mean pause between two
   * operations of a client (default: 10ms).
   */
  readonly every?: Duration;
  /** With surge or maintain: end after so many operations (default: 1000). */
  readonly operations?: number;
  /**
   * With kill, power-loss or kill-engine: when the fault ends, start the containers that it stopped, whatever
   * their restart policy.
   */
  readonly restore?: boolean;
  /**
   * With power-loss: what programs have not synced is lost, data-lost (names and sizes stay), kept, torn, or
   * random for each file (default: the scenario's disk.unsynced).
   */
  readonly unsynced?: 'lost' | 'data-lost' | 'kept' | 'torn' | 'random';
  /**
   * With kill, or with power-loss and container: strike when the container has made so many calls that change
   * or sync a file; for counts from the start of the fault.
   */
  readonly 'after-file-calls'?: number;
  /**
   * Senders, or the affected hosts: host or site names, hosts for all, router or overlay; with isolate or a
   * fault of traffic, also containers or services.
   */
  readonly from?: Names;
  /** Receivers, of the same kind as from. */
  readonly to?: Names;
  /** With a fault of traffic, in place of from and to: two ends, and both directions between them. */
  readonly between?: readonly [Names, Names];
  /** Only traffic on these interfaces of the hosts in from and to, such as eth1. */
  readonly interface?: Names;
  /** Message types, such as store asked or FrameCrossed. */
  readonly kind?: Names;
  /** Data for frames, control for messages between engines and managers. */
  readonly plane?: 'data' | 'control';
  /** Arp, icmp, tcp or udp, also inside tunnels. */
  readonly protocol?: 'arp' | 'icmp' | 'tcp' | 'udp';
  /** Source or destination port: 2377 managers, 7946 gossip, 4789 VXLAN, 6783 Weave, 2379 flannel and Cilium. */
  readonly port?: number | readonly number[];
  /** Source or destination address or subnet, also inside tunnels. */
  readonly address?: Names;
  /** Traffic on these Docker networks, and control messages about them. */
  readonly network?: Names;
  /** A name, id or address in a control message; with dns, the queried name; with outside, the service. */
  readonly about?: string;
  /** Only segments that open a TCP connection. */
  readonly opening?: boolean;
  /** Only frames larger than this many bytes. */
  readonly 'larger-than'?: number;
  /** Only frames smaller than this many bytes. */
  readonly 'smaller-than'?: number;
  /**
   * Apply at the veths of these containers instead of the underlay; with dns, the clients; with cut, slice,
   * join, http, disk or after-file-calls, the affected containers.
   */
  readonly container?: Names;
  /** With container or isolate: in, out or both (the default). */
  readonly direction?: 'in' | 'out' | 'both';
  /** Probability that a matching message is affected. */
  readonly chance?: Share;
  /** Stop after this many affected messages per sender. */
  readonly times?: number;
  /** Duration (default: until the fault is removed). */
  readonly for?: Duration;
  /** Its name; generated by default. */
  readonly id?: string;
  /** It may meet nothing, or nothing that a check judges, and the run still passes. */
  readonly optional?: boolean;
}

/** A percentage, such as `'10%'`. */
export type Share = `${number}%`;

/** One name or several. In a fault, `'hosts'` stands for all hosts. */
export type Names = string | readonly string[];
