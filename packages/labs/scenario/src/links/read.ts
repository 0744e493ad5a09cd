// `underlay.round-trips` and `underlay.links` as the latencies of pairs of hosts, and the links between them.

import { type Trace, migratedTrace, traceOf } from '@netreel/network-history';
import {
  LINK_QUEUE_PACKETS,
  type LinkEnd,
  type LinkQueue,
  type LinkSpec,
  type QueueLength,
  type StepSeries,
  type SwitchesSpec,
  type UnderlaySpec,
  isSwitch,
  namesAt,
} from '@netreel/sim';
import { ETHERNET } from '@netreel/wire';
import { type Path, withoutUndefined } from '../source/checked.js';
import { lookupIn } from '../history/lookup.js';
import { Mistakes } from '../source/mistakes.js';
import type { ScenarioSource } from '../source/position.js';
import type { ScenarioShape } from '../shape.js';
import { endNamed, readUnderlayFile, withinFile } from './lookup.js';
import { repeatedLinkCaveats } from './repeated.js';
import { readRoundTrips } from './round-trips.js';
import { type LinkShape, SWITCHED_DIRECTIONS_MAX, namesOf } from './shape.js';
import { problemAmongSwitches, readSwitches } from './switches.js';
import { TOPOLOGY_PATH, type Topology, expandTopology } from './topology/expand.js';

const PAIRS_MAX = 100_000;
const DIRECTIONS_MAX = 2_000;
const ROUTER: LinkEnd = { name: 'router', hosts: ['router'] };

export type UnderlayLinks = Pick<UnderlaySpec, 'pairs' | 'links' | 'switches' | 'isRouterLinked' | 'caveats'>;

export class LinkReader {
  private readonly pairs: UnderlaySpec['pairs'][number][] = [];
  /** By the names of their ends, with the path of the last entry. */
  private readonly links = new Map<string, { readonly spec: LinkSpec; readonly path: Path }>();

  private readonly traceCaveats = new Set<string>();

  private readonly ends: ReadonlyMap<string, LinkEnd>;
  private readonly switches: SwitchesSpec | undefined;
  private readonly topology: Topology;

  /** `places`: the lab's networks and hosts. */
  constructor(
    private readonly source: ScenarioSource,
    private readonly underlay: ScenarioShape['underlay'],
    places: readonly LinkEnd[],
  ) {
    const ends = new Map(places.map((end) => [end.name, end]));
    // A network may have that name.
    if (!ends.has(ROUTER.name)) ends.set(ROUTER.name, ROUTER);
    this.topology = expandTopology(source, underlay, ends);
    this.switches = readSwitches(source, underlay, places, this.topology);
    for (const name of this.switches?.names ?? []) ends.set(name, { name, hosts: [] });
    this.ends = ends;
  }

  read(): UnderlayLinks {
    this.checkNames();
    const { 'round-trips': matrix, 'links': entries } = this.underlay;
    if (matrix !== undefined) this.addRoundTrips(['underlay', 'round-trips'], matrix);
    for (const entry of this.topology.entries) this.addEntry(TOPOLOGY_PATH, entry);
    for (const [place, entry] of entries.entries()) this.addEntry(['underlay', 'links', place], entry);
    const links = [...this.links.values()].map(({ spec, path }) => {
      const problem = this.problemOf(spec);
      if (problem !== undefined) throw this.source.error(path, problem);
      return this.switches && spec.from && spec.to ? { latencyNs: this.underlay.latency, ...spec } : spec;
    });
    const named = [...this.topology.entries, ...entries].flatMap(namesOf);
    const isRouterLinked = named.some((name) => this.ends.get(name ?? '') === ROUTER);
    const caveats = [
      ...this.topology.caveats,
      ...this.traceCaveats,
      ...repeatedLinkCaveats(this.source, entries, this.switches !== undefined),
    ];
    return {
      pairs: this.pairs,
      // Only a lab with a list of links tells the router's programs from its gateways.
      ...((links.length > 0 || isRouterLinked) && { links }),
      ...(this.switches && { switches: this.switches }),
      ...(isRouterLinked && { isRouterLinked }),
      ...(caveats.length > 0 && { caveats }),
    };
  }

  private checkNames(): void {
    const mistakes = new Mistakes();
    for (const [place, entry] of this.underlay.links.entries()) {
      for (const [end, name] of namesOf(entry).entries()) {
        const path = ['underlay', 'links', place, ...(entry.between ? ['between', end] : [end === 0 ? 'from' : 'to'])];
        if (name !== undefined) mistakes.attempt(() => endNamed(this.source, path, this.ends, name));
      }
    }
    mistakes.raise();
  }

  private addRoundTrips(path: Path, file: string): void {
    const ends = new Map([...this.ends].filter(([, end]) => end !== ROUTER));
    const delays = readUnderlayFile(this.source, path, file, (text) => readRoundTrips(text, [...ends.keys()]));
    for (const { from, to, latencyNs } of delays) this.addPairs(path, ends.get(from)!, ends.get(to)!, latencyNs, true);
    // A misspelt region would otherwise be next door to all others.
    const linked = this.underlay.links.flatMap((link) => ((link.latency ?? link.trace) ? namesOf(link) : []));
    const placed = new Set(
      [...delays.map(({ from }) => from), ...linked].flatMap((name) => ends.get(name ?? '')?.hosts ?? []),
    );
    const absent = [...ends.values()].find(({ hosts }) => hosts.length > 0 && !hosts.some((host) => placed.has(host)));
    if (absent === undefined) return;
    throw this.source.error(path, `${file} has no round trips of ${absent.name}; add them, or a link with its latency`);
  }

  private addEntry(path: Path, entry: LinkShape): void {
    const isBare = Object.keys(entry).every((key) => ['between', 'from', 'to'].includes(key));
    if (isBare && this.switches === undefined) {
      throw this.source.error(path, 'a link needs latency, bandwidth, loss, jitter or trace');
    }
    const [from, to] = namesOf(entry).map((name) => (name === undefined ? undefined : this.ends.get(name)!));
    const { latency, bandwidth, queue, loss, jitter } = { ...entry, ...this.traceOf(path, entry) };
    let delayNs: number | StepSeries | undefined = latency;
    let latencyNs: number | undefined;
    if (from && to && delayNs !== undefined) {
      const [fixedNs, varying] = this.splitDelay(delayNs);
      if (this.switches) latencyNs = fixedNs;
      else this.addPairs(path, from, to, fixedNs, entry.between === undefined);
      delayNs = varying;
    }
    const values = withoutUndefined({
      bitsPerSecond: bandwidth,
      queue,
      ecnThreshold: entry['ecn-threshold'],
      policer: entry.police && { bitsPerSecond: entry.police.rate, burstBytes: entry.police.burst },
      latencyNs,
      delayNs,
      lossPpm: loss,
      jitterNs: jitter,
      isTraceOptional: entry.optional,
    });
    this.addLink(path, withoutUndefined({ from, to }), values, latency !== undefined);
    if (entry.between) this.addLink(path, { from: to!, to: from! }, values, latency !== undefined);
  }

  private traceOf(path: Path, entry: LinkShape): Trace {
    if (entry.trace === undefined) return {};
    const { caveats, trace } = withinFile(this.source, [...path, 'trace'], entry.trace, () => {
      const history = lookupIn(this.source, migratedTrace)(entry.trace!, entry.values);
      return { caveats: history.caveats, trace: traceOf(history) };
    });
    for (const caveat of caveats) this.traceCaveats.add(`${entry.trace} ${caveat}`);
    const twice = (Object.keys(trace) as (keyof typeof trace)[]).find((key) => entry[key] !== undefined);
    if (twice !== undefined)
      throw this.source.error([...path, twice], `${entry.trace} gives the ${twice} too; keep one`);
    return trace;
  }

  /** The least delay of a trace is the latency of its pairs, and the link adds the rest. */
  private splitDelay(delay: number | StepSeries): [fixedNs: number, varying?: StepSeries] {
    if (typeof delay === 'number') return [delay];
    const leastNs = delay.values.reduce((least, ns) => Math.min(least, ns)) || this.underlay.latency;
    return [leastNs, { ...delay, values: delay.values.map((ns) => ns - leastNs) }];
  }

  private addPairs(path: Path, from: LinkEnd, to: LinkEnd, latencyNs: number, isOneWay: boolean): void {
    if (this.pairs.length + from.hosts.length * to.hosts.length > PAIRS_MAX) {
      throw this.source.error(path, `links cover more than ${PAIRS_MAX} pairs of hosts`);
    }
    for (const a of from.hosts) {
      for (const b of to.hosts) this.pairs.push({ between: [a, b], latencyNs, ...(isOneWay && { isOneWay }) });
    }
  }

  /** An entry changes the values that it names of an earlier one with the same ends. */
  private addLink(path: Path, ends: Pick<LinkSpec, 'from' | 'to'>, values: LinkSpec, replacesDelay: boolean): void {
    const key = JSON.stringify([ends.from?.name, ends.to?.name]);
    if (!this.switches && !this.links.has(key) && Object.keys(values).length === 0) return;
    const earlier = { ...this.links.get(key)?.spec };
    if (replacesDelay) delete earlier.delayNs;
    this.links.set(key, { spec: { ...ends, ...earlier, ...values }, path });
    const accessDirections = 2 * (this.ends.size - (this.switches?.names.length ?? 0));
    if (this.links.size <= (this.switches ? SWITCHED_DIRECTIONS_MAX + accessDirections : DIRECTIONS_MAX)) return;
    throw this.source.error(
      path,
      this.switches
        ? `a lab with switches has at most ${SWITCHED_DIRECTIONS_MAX / 2} links, and one more for each host`
        : `at most ${DIRECTIONS_MAX} directions of links may have more than a latency`,
    );
  }

  private problemOf(link: LinkSpec): string | undefined {
    const { from, to, queue, ecnThreshold, bitsPerSecond } = link;
    const empty = [from, to].find((end) => end?.hosts.length === 0 && !this.switches?.names.includes(end.name));
    if (empty !== undefined) return `this link would carry nothing, as no host has its eth0 in ${empty.name}`;
    if (from && to && new Set([from, to].flatMap(namesAt)).size === 1)
      return `both ends of this link are the same ${isSwitch(from) ? 'switch' : 'host'}`;
    const misfit = this.switches && problemAmongSwitches(link);
    if (misfit !== undefined) return misfit;
    if (queue && bitsPerSecond === undefined) return 'a queue needs a bandwidth, or a trace with a rate';
    if (ecnThreshold && bitsPerSecond === undefined) return 'ecn-threshold needs a bandwidth, or a trace with a rate';
    const frameBytes = this.underlay.mtu + ETHERNET.LENGTH;
    if (link.policer && link.policer.burstBytes < frameBytes) return `a burst must hold a frame of ${frameBytes}B`;
    if (ecnThreshold && !isReachable(ecnThreshold, queue, frameBytes))
      return 'the queue is full before it passes ecn-threshold';
    return queue?.kind === 'bfifo' && queue.limit < frameBytes
      ? `a queue must hold a frame of ${frameBytes}B`
      : undefined;
  }
}

/** Whether a queue of full frames can hold more than `threshold`. */
function isReachable(threshold: QueueLength, queue: LinkQueue | undefined, frameBytes: number): boolean {
  const bytesOf = ({ kind, limit }: QueueLength): number => (kind === 'pfifo' ? limit * frameBytes : limit);
  if (queue?.kind === 'fq_codel') return true;
  return bytesOf(threshold) < (queue && 'limit' in queue ? bytesOf(queue) : LINK_QUEUE_PACKETS * frameBytes);
}
