// The series of a monitoring system as a history, with one path for each target.

import type { NetworkHistory } from '@netreel/host';
import { writeLength } from '../describe.js';
import { VALUES, type Values } from '../values.js';
import { type Account, EMPTY, type Part, USED, type Verdict, unread } from './account.js';
import {
  type Labels,
  type Metric,
  RANK,
  type Reading,
  counterReadings,
  hasRank,
  isOtherTime,
  readingOf,
  statedReading,
} from './metric-readings.js';
import { type Probe, type ProbedPath, probedPath } from './metric-samples.js';
import { sampledHistory } from './samples.js';

/** These part the series of one probe, and name no target. */
const PART_LABELS = ['phase', 'type', 'le', 'quantile'];
export const TARGET_LABELS = ['target', 'url', 'host', 'instance'];
/** What Prometheus and its client libraries say of themselves. */
const OWN_STATE = /^(?:scrape|go|process|promhttp)_|_build_info$/;
const UNTOLD =
  "neither name nor unit shows a round trip, a loss or a probe's success; "
  + `say which with values, or --values of check: ${VALUES.join(', ')}`;

export interface MetricSource {
  readonly format: string;
  readonly isDated: boolean;
  readonly account: Account;
  /** What the file calls a series. */
  readonly part: Part;
  readonly values: Values | undefined;
  readonly notes?: readonly string[];
  readonly caveats?: readonly string[];
}

interface Target extends Probe {
  readonly labels: Labels;
  readonly isStated: boolean;
}

/** Throws a TableError. */
export function metricsHistory(source: MetricSource, metrics: readonly Metric[]): NetworkHistory {
  const { format, isDated, account, values } = source;
  const isProbe = ({ name }: Metric): boolean => name.startsWith('probe_');
  const probingJobs = new Set(metrics.filter(isProbe).map(({ labels }) => labels['job']));
  const groups = Map.groupBy(metrics, (metric) => JSON.stringify(Object.entries(targetLabelsOf(metric)).sort()));
  const targets = [...groups.values()].flatMap(
    (group) => targetOf(group, source, probingJobs.has(group[0]!.labels['job'])) ?? [],
  );
  if (values !== undefined && metrics.length > 0 && !targets.some(({ isStated }) => isStated))
    throw account.refusal(`values has no effect, as no ${source.part} without a telling name fits ${values}`);
  return account.close(() => {
    if (targets.length === 0) throw account.refusal('the file has no values of a round trip, a loss or a success');
    const ends = endsOf(targets.map(({ labels }) => labels));
    const paths = targets.map((target, place) => ({ ...probedPath(target), ...ends[place]! }));
    const notes = [...notesOn(targets, paths), ...(source.notes ?? [])];
    const caveats = [...caveatsOn(targets, paths), ...(source.caveats ?? [])];
    return sampledHistory({ format, isDated, notes, caveats }, paths);
  });
}

const targetLabelsOf = ({ labels }: Metric): Labels =>
  Object.fromEntries(Object.entries(labels).filter(([name]) => !PART_LABELS.includes(name)));

/** The exporter's prefix. A recording rule has it in the longest part of its name. */
const familyOf = ({ name }: Metric): string =>
  name
    .split(':')
    .reduce((one, other) => (other.length > one.length ? other : one))
    .split('_')[0]!;

/** Chooses among the series with equal labels, and accounts for each. Undefined if none can be used. */
function targetOf(group: readonly Metric[], source: MetricSource, isProbed: boolean): Target | undefined {
  const { account, part, values } = source;
  // Beside the results of probes, `up` is the state of their exporter.
  const states = group.filter(({ name }) => (isProbed && name === 'up') || OWN_STATE.test(name));
  const metrics = group.filter((metric) => metric.values.length > 0 && !states.includes(metric));
  const named = [...metrics.flatMap((metric) => readingOf(metric) ?? []), ...counterReadings(metrics)];
  const isIn = (readings: readonly Reading[], metric: Metric): boolean =>
    readings.some(({ sources }) => sources.includes(metric));
  const certain = named.filter(({ isGuessed }) => !isGuessed);
  // An exporter that gives both figures has further series, such as the status of HTTP.
  const isDetail = (metric: Metric): boolean =>
    metric.name !== ''
    && new Set(certain.filter(({ sources }) => familyOf(sources[0]!) === familyOf(metric)).map(({ kind }) => kind)).size
      === 2;
  const open = metrics.filter((metric) => !isIn(certain, metric) && !isDetail(metric));
  const stated = open.flatMap((metric) => (values && statedReading(metric, values)) ?? []);
  const all = [...stated, ...named.filter(({ sources }) => !isIn(stated, sources[0]!))];
  all.sort((one, other) => one.rank - other.rank);
  const [trips, loss] = ['round trip', 'loss'].map((kind) => all.find((reading) => reading.kind === kind));
  const best = [trips, loss].filter((reading) => reading !== undefined);
  const tied = all.filter((one) => best.some(({ kind, rank }) => kind === one.kind && rank === one.rank));
  const [one, other] = tied.filter((reading) => stated.includes(reading)).map(({ sources }) => sources[0]!.place);
  if (other !== undefined) throw account.refusal(`values fits both ${one} and ${other} of one target; keep one`);
  const verdictOn = (metric: Metric): Verdict => {
    if (metric.problem !== undefined) return unread(metric.problem);
    if (isIn(best, metric)) return USED;
    if (isIn(tied, metric)) return unread(`another ${part} gives the same figure of its target`);
    if (isIn(all, metric) || isDetail(metric) || OWN_STATE.test(metric.name)) return EMPTY;
    if (!metrics.includes(metric)) return best.length > 0 ? EMPTY : unread('its target has no samples');
    if (!isOtherTime(metric)) return unread(metric.unit === 'ns' ? 'its name is not that of a round trip' : UNTOLD);
    const hasOther = metrics.some((each) => !isOtherTime(each) && each.name === metric.name);
    return trips !== undefined || hasOther ? EMPTY : unread('this time is no round trip');
  };
  account.each(part, group, ({ place }) => place, verdictOn);
  if (best.length === 0) return undefined;
  // The ratios of counters end a step before their sources.
  const timesMs = [
    ...best.flatMap(({ sources, timesMs: ms }) => (sources.length > 1 ? [ms[0]!, ms.at(-1)!] : sources[0]!.endsMs)),
    ...states.flatMap(({ endsMs }) => endsMs),
  ];
  return {
    labels: targetLabelsOf(group[0]!),
    trips,
    loss,
    isPacket: group.some(isPacket),
    endsMs: [Math.min(...timesMs), Math.max(...timesMs)],
    isStated: best.some((reading) => stated.includes(reading)),
  };
}

/** Of ICMP, or of DNS. */
const isPacket = ({ name, labels }: Metric): boolean =>
  /icmp/i.test([name, ...Object.values(labels)].join()) || ['rtt', 'request'].includes(labels['phase']!);

type NamedPath = ProbedPath & { readonly to: string };

function notesOn(targets: readonly Target[], paths: readonly NamedPath[]): string[] {
  const readings = targets.flatMap(({ trips, loss }) => [trips ?? [], loss ?? []].flat());
  const used = new Set(readings.map(({ sources }) => sources[0]!.name || 'the values'));
  const stepS = Number((Math.max(...paths.map(({ intervalMs }) => intervalMs)) / 1000).toPrecision(3));
  const jobs = paths.flatMap(({ to }, place) => {
    const { job } = targets[place]!.labels;
    return job !== undefined && /#\d+$/.test(to) ? `${to} has the job ${job}` : [];
  });
  return [
    `Read from ${[...used].join(', ')}.`,
    jobs.length > 0 && `${jobs.slice(0, 9).join(', ')}.`,
    `A sample holds until the next, ${stepS} s later, and shows neither shorter changes nor their direction.`,
    paths.some(({ hasRepeats }) => hasRepeats) && 'Equal round trips show that samples are repeated; each counts once.',
  ].filter((note) => note !== false);
}

function caveatsOn(targets: readonly Target[], paths: readonly NamedPath[]): string[] {
  const timeoutNs = paths.find((path) => path.timeoutNs !== undefined)?.timeoutNs;
  const whole = targets.filter((each) => hasRank(each.trips, RANK.wholeProbe) && !(each.isPacket && each.loss));
  const lacksSuccess = whole.some(({ loss }) => loss === undefined);
  return [
    whole.length > 0
      && `has the durations of whole probes, which may take several round trips${lacksSuccess ? ' or time out' : ''}; `
        + `add ${lacksSuccess ? 'probe_success, and ' : ''}probe_icmp_duration_seconds or probe_http_duration_seconds`,
    timeoutNs !== undefined && `has durations of ${writeLength(timeoutNs)}, which count as probes that timed out`,
    targets.some(({ loss }) => loss?.rank === RANK.unnamed)
      && 'has shares without a name, which count as successes; say what they are with values: success or loss',
    paths.some(({ mayBeOneProbe }) => mayBeOneProbe)
      && "has an outage that may be one lost ping, which a range query repeats; add the probes' durations",
  ].filter((caveat) => caveat !== false);
}

/** The hosts of the target, and of the exporter if there are several. A name that comes again gets a number. */
function endsOf(all: readonly Labels[]): { from: string; to: string }[] {
  const hostOf = (text = ''): string =>
    text
      .replace(/^[a-z][\w+.-]*:\/\/(?:[^/]*@)?([^/?#]*).*$/i, '$1')
      .replace(/^\[(.*)\](?::\d+)?$|^([^:]*):\d+$/, '$1$2');
  const targetKeyOf = (labels: Labels): string =>
    TARGET_LABELS.find((name) => labels[name]) ?? Object.keys(labels)[0] ?? '';
  const sources = all.map((labels) => (targetKeyOf(labels) === 'instance' ? '' : hostOf(labels['instance'])));
  const hasSources = new Set(sources).size > 1;
  const seen = new Map<string, number>();
  return all.map((labels, place) => {
    const [from, to] = [hasSources ? sources[place]! : '', hostOf(labels[targetKeyOf(labels)])];
    const count = (seen.get(`${from} ${to}`) ?? 0) + 1;
    seen.set(`${from} ${to}`, count);
    return { from, to: count === 1 ? to : `${to}#${count}` };
  });
}
