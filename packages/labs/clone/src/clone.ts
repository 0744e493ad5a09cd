// Clones a cluster: reads it, hides its secrets, writes a scenario, runs that and compares the result.

import { type OpenedRun, markAsClone, storedEvidence } from '@netreel/lab';
import { UNSEEN_BY_API } from '@netreel/reach';
import { type Evidence, NEVER, type SimTime } from '@netreel/sim';
import { type Cidr, parseCidr } from '@netreel/wire';
import type { Cluster } from './cluster.js';
import { compareTenants } from './compare-tenants.js';
import { compare } from './compare.js';
import { Directory } from './evidence/directory.js';
import { evidenceOf } from './evidence/evidence.js';
import { readLogs } from './evidence/logs.js';
import { withRealInterfaces } from './host/bridges.js';
import { readHosts, withHosts } from './host/host-reader.js';
import { unseenOfEngines } from './host/other-engines.js';
import { type HostOptions, readsHosts } from './host/sources.js';
import { Adjustments } from './plan/adjustments.js';
import { HostSetup } from './plan/host-setup.js';
import { scenarioText } from './plan/scenario-file.js';
import { Setup } from './plan/setup.js';
import { Anonymizer } from './privacy/anonymize.js';
import { redact } from './privacy/redact.js';
import type { ProbePlan, ProbeRequest } from './probe/probe.js';
import { readBack } from './read-back.js';
import type { EngineApi } from './read/api.js';
import { ClusterReader, readCluster } from './read/cluster-reader.js';
import { type Generated, inventoryOf, totalOf } from './report.js';
import { capturedFlows } from './traffic/captured.js';
import { configuredFlows } from './traffic/configured.js';
import { Workloads } from './traffic/workloads.js';
import { type RunContext, engineOf, enginesOf, tryScenario } from './trial.js';

export interface PlanOptions {
  readonly anonymous?: boolean;
  /** The subnets that the hosts are in. */
  readonly subnet?: readonly string[];
}

export interface CloneOptions extends PlanOptions, HostOptions {
  readonly withLogs?: boolean;
  readonly workloads?: boolean;
  /** `FILE` or `HOST=FILE`. */
  readonly pcap?: readonly string[];
  /** Only `trace` gives it. */
  readonly probing?: ProbeRequest | undefined;
}

export interface Clone extends Generated {
  /** What a real name or address is called in the clone, which differs with `anonymous`. */
  readonly nameOf: (real: string) => string;
  readonly probePlan?: ProbePlan | undefined;
}

/** One for each adjustment that can reveal the next: image, command, health and ports, then differences. */
export const TRIALS_MAX = 4;

export async function cloneCluster(
  context: RunContext,
  engines: readonly EngineApi[],
  options: CloneOptions = {},
): Promise<Clone> {
  const servers = await readServers(engines, options);
  const { read, readMs, aliases } = servers;
  const captured = capturedFlows(read, options.pcap ?? []);
  const flows = options.workloads === false ? [] : [...captured.flows, ...configuredFlows(read)];
  const anonymizer = options.anonymous === true ? new Anonymizer() : undefined;
  const real = anonymizer?.cluster(read) ?? read;
  const workloads = new Workloads(
    real,
    flows.map((flow) => anonymizer?.flow(flow) ?? flow),
  );
  const nameOf = (name: string): string => anonymizer?.party(name) ?? name;
  const { evidence, probePlan } = await gatherEvidence(servers, nameOf, options);
  const subnets = subnetsOf(options, anonymizer);
  const adjustments = new Adjustments([real]);
  for (let number = 1; ; number++) {
    const cluster = adjustments.apply(real);
    const hostSetup = HostSetup.of(cluster, subnets, adjustments.hosts);
    const unseen = [...(hostSetup?.unseen() ?? UNSEEN_BY_API), ...unseenOfEngines(cluster)];
    const { steps } = new Setup(cluster);
    const scenario = scenarioText({
      name: 'clone',
      readMs,
      cluster,
      adjustments,
      subnets,
      hostSetup,
      unseen,
      evidence,
      aliases: aliases.length === 0 ? undefined : Object.fromEntries(aliases.map((names) => names.map(nameOf))),
      steps: [...(hostSetup?.around(steps) ?? steps), ...workloads.steps],
      always: ['unique-addresses', ...(cluster.nodes.length > 1 ? [{ 'tables-agree': { within: '60s' } }] : [])],
    });
    const report = await tryScenario(context, scenario, async ({ run, opened, failures, results, hostsAt }) => {
      const twins = await hostsAt(NEVER);
      const comparison = compare(cluster, await readTwins(cluster, twins.map(engineOf)));
      const tables = hostSetup ? twins.flatMap((twin) => readBack(hostSetup, twin)) : [];
      if (number < TRIALS_MAX && adjustments.learn(comparison.differences)) return undefined;
      // A clone is kept only once every difference that remains is marked in it.
      const unequal = [
        ...tables,
        ...(hostSetup
          ? compareTenants(
              cluster,
              twins.filter(({ tables: { kernel } }) => kernel.netns.size > 0),
            )
          : []),
      ];
      if ([adjustments.hosts.learnFailures(results), adjustments.hosts.learnDifferences(unequal)].includes(true)) {
        return undefined;
      }
      await markAsClone(opened.seeker);
      return {
        run,
        failures,
        ...totalOf([comparison], tables),
        ...inventoryOf(cluster, adjustments),
        unseen,
        gaps: [],
        traffic: [...captured.notes, ...workloads.lines(results)],
      };
    });
    if (report !== undefined) return { scenario, report, nameOf, probePlan };
  }
}

async function readServers(engines: readonly EngineApi[], options: CloneOptions) {
  const reader = await ClusterReader.open(engines);
  const docker = redact(reader.cluster());
  const nowMs = Date.now();
  const shells: HostOptions['shells'] = new Map();
  const facts = readsHosts(options) ? await readHosts(docker, reader.engines, { ...options, shells }) : undefined;
  const read = facts ? withHosts(docker, facts) : docker;
  const directory = new Directory(read, nowMs);
  const logsNow = async () =>
    options.withLogs === true ? readLogs(reader.engines, directory, reader.cluster()) : undefined;
  const aliases = reader.engines.flatMap(({ api, host }) =>
    (api.aliases ?? []).flatMap((name) => (name === host ? [] : [[name, host]])),
  );
  const readMs = Math.min(...reader.engines.map((engine) => engine.readMs));
  return {
    read,
    directory,
    hosts: [...(facts?.values() ?? [])],
    logs: await logsNow(),
    logsNow,
    readMs,
    aliases,
    engines: reader.engines,
    shells,
  };
}

/** The attempts come after the reading, which they would otherwise show up in. */
async function gatherEvidence(
  { directory, hosts, logs, logsNow, engines, shells }: Awaited<ReturnType<typeof readServers>>,
  nameOf: Clone['nameOf'],
  options: CloneOptions,
): Promise<{ evidence: Evidence; probePlan?: ProbePlan }> {
  const sources = { hosts, logs, nameOf, isAnonymous: options.anonymous === true };
  const evidence = evidenceOf(directory, sources);
  if (options.probing === undefined || options.withHost !== true) return { evidence };
  const real = options.anonymous === true ? evidenceOf(directory, { hosts, logs }) : evidence;
  const { probe } = await import('./probe/probe.js');
  const { plan, found } = await probe(
    options.probing,
    { directory, engines, evidence: real, nameOf },
    { ...options, shells },
  );
  // A program that has failed a request has just logged why.
  const hasFailed = found?.probe?.attempts.some(({ status = 0 }) => status >= 400);
  const latest = hasFailed ? evidenceOf(directory, { ...sources, logs: await logsNow() }) : evidence;
  return { evidence: { ...latest, ...found }, probePlan: plan };
}

/** What the server of a clone has said, or else what the lab's own engines say. */
export async function evidenceOfRun(opened: OpenedRun, at: SimTime): Promise<Evidence> {
  const stored = await storedEvidence(opened.seeker);
  if (stored !== undefined) return stored;
  const cluster = redact(await readCluster(await enginesOf(opened, at)));
  return evidenceOf(new Directory(cluster, Date.now()), { isLab: true });
}

/** Reads the simulated hosts whose real twins could be read. */
export async function readTwins(real: Cluster, simulated: readonly EngineApi[]): Promise<Cluster> {
  const isRead = ({ name }: EngineApi): boolean =>
    real.hosts.some((host) => host.name === name && host.contact === 'read');
  return withRealInterfaces(await readCluster(simulated.filter(isRead)), real.hosts);
}

export const subnetsOf = ({ subnet = [] }: PlanOptions, anonymizer: Anonymizer | undefined): readonly Cidr[] =>
  subnet.flatMap((text) => parseCidr(anonymizer?.addresses(text) ?? text) ?? []);
