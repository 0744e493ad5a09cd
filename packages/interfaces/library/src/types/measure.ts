// pnpm reference generates this file from the shapes of scenarios.

import type { Duration } from '../duration.js';
import type { Names } from './fault.js';

/** An event at which a measure begins or ends. */
export interface MeasureEvent {
  /** The fault with this id begins. */
  readonly fault?: string;
  /** The fault with this id ends. */
  readonly lifted?: string;
  /** The step with this title or number begins. */
  readonly step?: string | number;
  /** That step ends. */
  readonly ended?: string | number;
  /** This phase begins. */
  readonly phase?: string;
  /** A container logs this text or /regular expression/. */
  readonly log?: string | RegExp;
  /** With log: only these containers or services; a final * stands for any ending. */
  readonly of?: Names;
  /** With log and of: all, a share or a number of them have logged it (default: one). */
  readonly by?: string | number;
  /** This container, or one of this service, starts. */
  readonly started?: string;
  /** It ends. */
  readonly died?: string;
  /** It becomes healthy. */
  readonly healthy?: string;
  /** It becomes unhealthy. */
  readonly unhealthy?: string;
  /** This workload gets an answer to a new request. */
  readonly success?: string;
  /** This workload sends a request that fails. */
  readonly failure?: string;
}

/** One measure: a source, such as `workload` or `link`, and the figure to take. */
export interface MeasureOptions {
  /** Measures the requests of this workload. */
  readonly workload?: string;
  /** With workload: only this operation, such as write. */
  readonly operation?: string;
  /** With workload or calls: the share of requests that are answered within this time. */
  readonly within?: Duration;
  /** Measures the calls between services, such as { from: api, to: pricing }. */
  readonly calls?: {
    /** The host, container or service that calls (default: all). */
    readonly from?: string;
    /** The one that is called (default: all). */
    readonly to?: string;
    /** Only these, such as GET /prices/*, HGET or SELECT * FROM orders*. */
    readonly request?: string;
  };
  /** Reads the output of the steps with this title, saved name or number. */
  readonly step?: string | number;
  /** With step or log: a /regular expression/ whose first group is the number. */
  readonly match?: string | RegExp;
  /** With step or log: the path to the number, such as .end.streams[0].seconds. */
  readonly json?: string;
  /** With step or log: the unit of a number that is printed without one. */
  readonly unit?: string;
  /** Reads the log of this container or service. */
  readonly log?: string;
  /** Measures the traffic from one host or underlay network to another. */
  readonly link?: readonly [string, string];
  /** Measures an interface of a host, container or service, such as host1/eth0. */
  readonly interface?: string;
  /** With interface: out or in (default: out). */
  readonly direction?: 'out' | 'in';
  /** Measures the TCP connections over which this host, container or service sends. */
  readonly tcp?: string;
  /** With tcp: only connections with this port at either end. */
  readonly port?: number;
  /** Computes a figure from these earlier measures and constants: ratio, difference, fairness or a statistic. */
  readonly of?: readonly (string | number)[];
  /**
   * The figure, such as p50 or mean; of workload: rate, sent, attempts, answered, failures, availability,
   * longest-gap; of calls: rate, sent, answered, failures, availability, longest-gap; of network: bytes,
   * packets, rate, drops, queue, mean-queue; of tcp: cwnd, ssthresh, rtt, retransmissions, pacing-rate,
   * delivery-rate.
   */
  readonly take?: string;
  /** Stands for the name on axes, and in headings and legends. */
  readonly label?: string;
  /** Measures with the same title here share a plot. */
  readonly plot?: string;
  /** Only while this phase lasts. */
  readonly during?: string;
  /** Only from this time or event on. */
  readonly from?: Duration | MeasureEvent;
  /** Only before this time or event. Without a source, the measure is the time until then. */
  readonly until?: Duration | MeasureEvent;
  /** Makes a series, with a value for each interval of this length. */
  readonly every?: Duration;
  /** The run fails if a value is lower, or missing. */
  readonly 'at-least'?: string | number;
  /** The run fails if a value is higher, or missing. */
  readonly 'at-most'?: string | number;
}
