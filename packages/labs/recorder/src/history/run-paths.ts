// The delay, loss and rate that the links and faults of a run gave each pair of its hosts.

import {
  ALWAYS_PPM,
  type FaultRule,
  type HistoryPath,
  LinkPaths,
  cutLinks,
  dropsAll,
  isFrom,
  isOnLink,
  isOnPath,
  valueAt,
} from '@netreel/host';
import { TableError } from '@netreel/network-history';
import { type LabSpec, type LinkSpec, MILLISECOND, Underlay, isClusterHost, isMeshLink, isSwitch } from '@netreel/sim';
import { type Stage, linkStage, ruleStage } from './run-stages.js';
import { SeriesBuilder } from './series.js';

export interface RuleSpan {
  readonly rule: FaultRule;
  readonly fromNs: number;
  untilNs: number;
}

export interface RunNetwork {
  readonly spans: readonly RuleSpan[];
  readonly beganNs: number;
  readonly endNs: number;
  readonly tracesBeganNs: number | undefined;
}

/** A time in which the switches keep their paths. */
interface Routing {
  readonly fromNs: number;
  readonly paths: LinkPaths;
}

const HOSTS_MAX = 100;
/** A path that has nothing but a shorter delay is that of any lab. */
const NOTICEABLE_NS = MILLISECOND;
/** That of any lab's NICs. */
const USUAL_BITS_PER_SECOND = 10e9;
/** Stands for no limit, in a path that has one at other times. */
const OPEN_BITS_PER_SECOND = 100e9;
const PATH_EFFECTS = ['loss', 'burst-loss', 'corrupt', 'delay', 'bandwidth', 'replay'];

/** Whether a rule strikes all traffic between hosts alike. */
export const isAboutPaths = ({ effect, traffic, inside, count }: FaultRule): boolean =>
  effect.kind === 'link-down'
    ? effect.link === 'eth0'
    : PATH_EFFECTS.includes(effect.kind) && inside === undefined && count === 0 && Object.keys(traffic).length === 0;

/** Throws a TableError. */
export function runPaths(lab: LabSpec, run: RunNetwork): HistoryPath[] {
  const ends = lab.nodes.flatMap((node, place) => (isClusterHost(node) || node.kind === 'router' ? [place] : []));
  if (ends.length > HOSTS_MAX + 1) throw new TableError(`a run with more than ${HOSTS_MAX} hosts has too many paths`);
  const network = { ...run, spans: run.spans.filter(({ rule }) => isAboutPaths(rule)) };
  const routings = routingsOf(lab, network);
  return ends.flatMap((origin) =>
    ends.flatMap((target) => {
      const series = origin === target ? undefined : seriesOf(lab, network, routings, origin, target);
      return series ? { from: lab.nodes[origin]!.name, to: lab.nodes[target]!.name, ...series } : [];
    }),
  );
}

function routingsOf(lab: LabSpec, { spans, beganNs, endNs }: RunNetwork): Routing[] {
  const { switches, links = [] } = lab.underlay;
  const lagNs = switches?.rerouteAfterNs ?? 0;
  const cuts = switches ? spans.filter(({ rule }) => dropsAll(rule)) : [];
  const changes = cuts.flatMap(({ fromNs, untilNs }) => [fromNs + lagNs, untilNs + lagNs]);
  return ordered([beganNs, ...changes], beganNs, endNs).map((fromNs) => {
    const learnt = cuts.filter((span) => isAt(span, fromNs - lagNs)).map(({ rule }) => rule);
    return { fromNs, paths: new LinkPaths(lab, cutLinks(links, learnt)) };
  });
}

const isAt = ({ fromNs, untilNs }: Omit<RuleSpan, 'rule'>, ns: number): boolean => fromNs <= ns && ns < untilNs;

const ordered = (times: readonly number[], fromNs: number, untilNs: number): number[] =>
  [...new Set(times)].filter((ns) => isAt({ fromNs, untilNs }, ns)).sort((a, b) => a - b);

function seriesOf(lab: LabSpec, run: RunNetwork, routings: readonly Routing[], origin: number, target: number) {
  const [delays, losses, rates] = [new SeriesBuilder(), new SeriesBuilder(), new SeriesBuilder()];
  for (const [place, { fromNs, paths }] of routings.entries()) {
    const untilNs = routings[place + 1]?.fromNs ?? run.endNs;
    const stages = stagesOf(lab, run, paths, origin, target);
    const changes = stages.flatMap((stage) =>
      changesOf(stage, Math.max(fromNs, stage.fromNs), Math.min(untilNs, stage.untilNs)),
    );
    for (const ns of ordered([fromNs, ...changes], fromNs, untilNs)) {
      let [delayNs, kept, rate] = [0, 1, OPEN_BITS_PER_SECOND];
      for (const stage of stages.filter((each) => isAt(each, ns))) {
        const playedNs = ns - stage.fromNs;
        delayNs += Math.max(0, valueAt(stage.delayNs, playedNs) - (stage.replacedNs ?? 0));
        kept *= 1 - valueAt(stage.lossPpm, playedNs) / ALWAYS_PPM;
        if (stage.bitsPerSecond !== undefined) rate = Math.min(rate, valueAt(stage.bitsPerSecond, playedNs));
      }
      delays.add(ns - run.beganNs, delayNs);
      losses.add(ns - run.beganNs, ALWAYS_PPM * (1 - kept));
      rates.add(ns - run.beganNs, rate);
    }
  }
  const lengthNs = run.endNs - run.beganNs;
  const [delayNs, lossPpm] = [delays.until(lengthNs)!, losses.until(lengthNs, 0)];
  const bitsPerSecond = rates.until(lengthNs, OPEN_BITS_PER_SECOND);
  if (!lossPpm && !bitsPerSecond && delayNs.values.every((ns) => ns < NOTICEABLE_NS)) return undefined;
  return { isRoundTrip: false, delayNs, ...(lossPpm && { lossPpm }), ...(bitsPerSecond && { bitsPerSecond }) };
}

function stagesOf(lab: LabSpec, run: RunNetwork, paths: LinkPaths, origin: number, target: number): Stage[] {
  const [from, to] = [lab.nodes[origin]!, lab.nodes[target]!];
  const isLinked = lab.underlay.isRouterLinked ?? (isClusterHost(from) && isClusterHost(to));
  const links = isLinked ? paths.between(origin, target) : [];
  const latencyNs = Underlay.of(lab).delayNs(origin, target);
  const isOn = (rule: FaultRule, link: LinkSpec): boolean =>
    isMeshLink(link)
    && isOnLink(
      rule,
      link,
      isSwitch(link.from) ? link.from.name : from.name,
      isSwitch(link.to) ? link.to.name : to.name,
    );
  const ofRules = run.spans.flatMap((span) => {
    const { rule } = span;
    if (rule.effect.kind === 'link-down')
      return isFrom(rule, from.name) || isFrom(rule, to.name) ? [ruleStage(lab, span, 0)] : [];
    return [
      ...(isOnPath(rule, from.name, to.name) ? [ruleStage(lab, span, latencyNs)] : []),
      ...links.filter((link) => isOn(rule, link)).map(() => ruleStage(lab, span, 0)),
    ];
  });
  const routedNs = links.reduce((sum, link) => sum + (link.latencyNs ?? 0), 0);
  const { bitsPerSecond } = lab.underlay;
  const own = {
    fromNs: 0,
    untilNs: Infinity,
    delayNs: routedNs || latencyNs,
    ...(bitsPerSecond > 0 && bitsPerSecond < USUAL_BITS_PER_SECOND && { bitsPerSecond }),
  };
  return [own, ...links.map((link) => linkStage(link, run.tracesBeganNs)), ...ofRules];
}

/** The series of a stage repeat. */
function changesOf(stage: Stage, fromNs: number, untilNs: number): number[] {
  const changes = [stage.fromNs, stage.untilNs];
  for (const series of [stage.delayNs, stage.lossPpm, stage.bitsPerSecond]) {
    if (typeof series !== 'object') continue;
    const { timesNs, periodNs } = series;
    for (let at = fromNs - ((fromNs - stage.fromNs) % periodNs); at < untilNs; at += periodNs)
      for (const ns of timesNs) changes.push(at + ns);
  }
  return changes;
}
