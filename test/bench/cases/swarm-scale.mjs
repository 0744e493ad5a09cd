// Services on many hosts: how long their tasks take to come up, what one keeps in memory on all hosts together, and how
// long a minute of the lab's time takes afterwards.

import { totalmem } from 'node:os';
import { inScratchFolder, measureCommand, measureEach, measureScenario, runScenario } from '../lab/command.mjs';
import { SwarmLab } from '../lab/swarm.mjs';
import { measure } from '../measure.mjs';

const MINUTE = 60_000_000_000;
const A_SERVICE = 100;
/** Hosts that the services of one network may use: nobody else learns its tables. */
const HOSTS_A_NETWORK = 10;
/** Virtual time in which all tasks have to run. */
const PATIENCE_SECONDS = 600;

const sizes = {
  deployed: { full: { hosts: 500, networks: 100, tasks: 100_000 }, quick: { hosts: 20, networks: 4, tasks: 800 } },
  redeployed: { full: { hosts: 25, networks: 1, tasks: 10_000 }, quick: { hosts: 5, networks: 1, tasks: 200 } },
  million: { full: { hosts: 10_000, networks: 1000, tasks: 1_000_000 }, quick: { hosts: 20, networks: 2, tasks: 400 } },
};

const COMMAND = 'command';
const SMALL = 'small';

export const variants = [SMALL, COMMAND, ...Object.keys(sizes)];
export const notes = {
  [SMALL]: 'netreel run of 20 hosts, 2 overlays and 1,000 tasks with their first minute, and netreel verify of it',
  deployed: '500 hosts, 100 overlays on 10 hosts each, 1,000 services of 100 tasks; recording off',
  [COMMAND]: 'the same as deployed, by netreel run: from boot until all tasks run, and what a minute more adds',
  redeployed: '25 hosts, one overlay, 100 services of 100 tasks, all replaced at once by `service update --force`; '
    + 'recording off',
  million: '10,000 hosts, 1,000 overlays on 10 hosts each, 10,000 services of 100 tasks, from boot until all run; '
    + 'recording off',
};
export const needs = { limitMs: 3_600_000, heapMb: 19_000 };
const MILLION_NEEDS_BYTES = 20e9;

function heapBytes() {
  // Array buffers of what was collected are freed by the next collection.
  globalThis.gc();
  globalThis.gc();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/** Networks and their services; pools of hosts are told apart by a label. */
function servicesOf(lab, { hosts, networks, tasks }) {
  const pools = networks === 1 ? 1 : Math.floor(hosts / HOSTS_A_NETWORK);
  const nodes = [...lab.store.nodes.values()].filter(({ spec }) => spec.Role === 'worker');
  lab.all(nodes.map(({ id, index, spec, version }) => [0, 'POST', `/nodes/${id}/update`,
    { Role: spec.Role, Availability: spec.Availability, Labels: { pool: String(index % pools) } },
    { version: String(version) }]));
  const specs = [];
  for (let network = 0; network < networks; network++) {
    const id = lab.createNetwork(`net${network}`, networks < 255 ? `10.${network + 1}.0.0/16`
      : `10.${1 + (network >> 4)}.${(network & 15) << 4}.0/20`);
    for (let service = 0; service < tasks / networks / A_SERVICE; service++) {
      specs.push(SwarmLab.service(`web${network}-${service}`, id, A_SERVICE,
        { constraints: [`node.labels.pool==${network % pools}`] }));
    }
  }
  return specs;
}

/** Lives until as many tasks run as there should be, none of them of an older version. */
function untilAllRun(lab, tasks) {
  const isCurrent = ({ status, service, specVersion, desired }) => status.state === 'running' && desired === 'running'
    && specVersion === lab.store.services.get(service).specVersion;
  const running = () => {
    let count = 0;
    for (const task of lab.store.tasks.values()) if (isCurrent(task)) count++;
    return count;
  };
  if (!lab.waitFor(() => running() === tasks, PATIENCE_SECONDS)) throw new Error(`${running()} of ${tasks} tasks run`);
}

/** Of all that hosts should know of tasks on their networks, how many percent they have not heard yet. */
function unheardPercent(lab) {
  const live = lab.hosts.map(({ tables: { gossip } }) => new Map([...gossip.networks].map(([network, { entries }]) =>
    [network, [...entries.endpoint_table.values()].filter(({ value }) => value !== null)])));
  const there = new Map();
  live.forEach((networks, host) => {
    for (const [network, entries] of networks) {
      there.set(network, (there.get(network) ?? 0) + entries.filter(({ node }) => node === host).length);
    }
  });
  let wanted = 0;
  let known = 0;
  for (const networks of live) {
    for (const [network, entries] of networks) {
      if (entries.length === 0) continue;
      wanted += there.get(network);
      known += entries.length;
    }
  }
  return Math.max(0, (wanted - known) / wanted * 100);
}

/** What the next minute of the lab's time takes, and what is unheard at its end. */
function minuteOf(lab) {
  return { ...measure(() => lab.wait(MINUTE)), unheard: unheardPercent(lab) };
}

function deploy(lab, specs, tasks) {
  lab.all(specs.map((spec) => [0, 'POST', '/services/create', spec]));
  untilAllRun(lab, tasks);
}

/** From boot until all tasks run. The gossip after that grows with the square of the hosts and is left out. */
export function started(size) {
  const { result: lab, cpuUs, wallUs } = measure(() => {
    const made = new SwarmLab(size.hosts);
    deploy(made, servicesOf(made, size), size.tasks);
    return made;
  });
  return { cpuSeconds: cpuUs / 1e6, wallSeconds: wallUs / 1e6, heapMb: heapBytes() / 1e6,
    peakResidentMb: process.resourceUsage().maxRSS / 1000, virtualSeconds: lab.now / 1e9 };
}

/** From boot until all tasks run, and `minutes` more. */
function scenarioOf({ hosts, networks, tasks }, minutes) {
  const pools = hosts / HOSTS_A_NETWORK;
  const lines = Array.from({ length: hosts }, (_, index) =>
    `docker node update --label-add pool=${index % pools} host${index + 1}`);
  for (let network = 0; network < networks; network++) {
    lines.push(`docker network create -d overlay --attachable --subnet 10.${network + 1}.0.0/16 net${network}`);
    for (let service = 0; service < tasks / networks / A_SERVICE; service++) {
      lines.push(`docker service create -d --name web${network}-${service} --network net${network} `
        + `--replicas ${A_SERVICE} --constraint node.labels.pool==${network % pools} busybox sleep 1d`);
    }
  }
  const allRun = { host1: `docker service ls | grep -c ' ${A_SERVICE}/${A_SERVICE} '`,
    expect: { stdout: String(tasks / A_SERVICE) }, within: `${PATIENCE_SECONDS}s` };
  const steps = [...lines.map((host1) => ({ host1 })), allRun, { wait: `${minutes}m` }];
  return { hosts, 'think-time': '1ms', steps };
}

async function runAndVerify(folder, tasks) {
  const { cpuS, wallS, peakMb } = await runScenario(folder, scenarioOf({ hosts: 20, networks: 2, tasks }, 1));
  const verify = await measureCommand(folder, ['verify', 'last']);
  return { cpuS, wallS, peakMb, verifyCpuS: verify.cpuS, verifyWallS: verify.wallS, verifyPeakMb: verify.peakMb };
}

async function byCommand(size) {
  const { cpuS, whole } = await measureEach(0, 1, (minutes) => measureScenario(scenarioOf(size, minutes)));
  return { cpuSecondsStart: whole.cpuS - cpuS, cpuSecondsFirstMinute: cpuS, peakMb: whole.peakMb };
}

export function run(variant, { quick }) {
  if (variant === SMALL) return inScratchFolder((folder) => runAndVerify(folder, quick ? 200 : 1_000));
  const size = sizes[variant === COMMAND ? 'deployed' : variant][quick ? 'quick' : 'full'];
  if (variant === COMMAND) return byCommand(size);
  if (variant === 'million') {
    return quick || totalmem() >= MILLION_NEEDS_BYTES ? started(size) : { skipped: 'needs 20 GB of memory' };
  }
  const { tasks } = size;
  const lab = new SwarmLab(size.hosts);
  const specs = servicesOf(lab, size);
  const before = heapBytes();
  const deployed = measure(() => deploy(lab, specs, tasks));
  const figures = (taken, first, second) => ({ tasksPerCpuSecond: tasks / taken.cpuUs * 1e6,
    cpuSecondsFirstMinute: first.cpuUs / 1e6, wallSecondsFirstMinute: first.wallUs / 1e6,
    cpuSecondsNextMinute: second.cpuUs / 1e6, wallSecondsNextMinute: second.wallUs / 1e6,
    unheardPercentAfterMinute: first.unheard, unheardPercentAfterTwo: second.unheard,
    heapBytesPerTask: (heapBytes() - before) / tasks });
  const first = minuteOf(lab);
  const second = minuteOf(lab);
  if (variant === 'deployed') return figures(deployed, first, second);
  const replaced = measure(() => {
    const services = [...lab.store.services.values()];
    lab.all(services.map(({ id, version, spec }) => [0, 'POST', `/services/${id}/update`,
      { ...spec, TaskTemplate: { ...spec.TaskTemplate, ForceUpdate: 1 }, UpdateConfig: { Parallelism: 0 } },
      { version: String(version) }]));
    untilAllRun(lab, tasks);
  });
  return figures(replaced, minuteOf(lab), minuteOf(lab));
}
