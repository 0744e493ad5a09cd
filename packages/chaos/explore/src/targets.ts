// Which containers and hosts a search may hit. It spares what judges the run, and what could not come back.

import type { ScenarioSource } from '@netreel/scenario';
import { didYouMean } from '@netreel/text';
import type { Resident } from '@netreel/trials';
import type { CommandStep, Step, TestCommand } from '@netreel/world';

export interface TargetChoice {
  readonly targets: readonly Resident[];
  /** The running containers that are no targets, with the reason of each. */
  readonly spared: ReadonlyMap<Resident, string>;
  /** The containers in which a command of the scenario goes on, which no restart would bring back. */
  readonly occupied: ReadonlySet<Resident>;
  /** The hosts that have one of those, a spared container, or a command that runs in the background. */
  readonly sparedHosts: ReadonlySet<string>;
}

export interface TargetBounds {
  /** The value of `explore.targets`. */
  readonly named: readonly string[] | undefined;
  readonly hosts: readonly string[];
  /** The outside services, which `named` may have too. */
  readonly outside?: readonly string[];
  /** The containers that listen on a port, or have passed a health check. */
  readonly servers: readonly string[];
  /** The workloads whose containers hold their stores. Their clients go on after a crash. */
  readonly embedded?: readonly string[];
}

/** Sorts the containers of a scenario with these steps. A name that fits none is a mistake in `source`. */
export function chooseTargets(
  source: ScenarioSource,
  steps: readonly Step[],
  residents: readonly Resident[],
  { named, hosts, servers, embedded = [], outside = [] }: TargetBounds,
): TargetChoice {
  const running = residents.filter(({ isRunning }) => isRunning);
  named?.forEach((name, place) => {
    if (outside.includes(name) || running.some((each) => isNamed(each, name))) return;
    const names = [...new Set(running.flatMap((each) => each.names.slice(each.names.length > 1 ? 1 : 0))), ...outside];
    throw source.error(
      ['explore', 'targets', place],
      `no container, service or label ${JSON.stringify(name)} runs `
        + `until the faults are over; there are ${names.join(', ') || 'none'}${didYouMean(name, names)}`,
    );
  });
  const commands = steps
    .filter((step) => step.kind === 'command')
    .filter(({ workload }) => workload === undefined || !(workload.commands || embedded.includes(workload.name)));
  const tests = testCommandsOf(steps);
  const reasonOf = (resident: Resident): string | undefined => {
    if (!resident.isRunning) return 'ends by itself';
    if (commands.some((step) => hostsWorkload(resident, step))) return 'runs a workload';
    if (named?.some((name) => isNamed(resident, name)) === false) return 'not in explore.targets';
    if (!hosts.includes(resident.host)) return 'not on explore.hosts';
    if (named !== undefined) return undefined;
    if (resident.isRemovedAtExit) return 'started with --rm';
    return commands.some((step) => addresses(step, 'wait', resident)) ? 'a step waits for its end' : undefined;
  };
  const spared = new Map(
    residents.flatMap((each) => {
      const reason = reasonOf(each);
      return reason === undefined ? [] : [[each, reason] as const];
    }),
  );
  const left = residents.filter((each) => !spared.has(each));
  const occupied = new Set(running.filter((each) => commands.some((step) => runsIn(step, each))));
  // A client of the scenario gets faults only if nothing else can.
  const clients = left.filter(
    (each) => (occupied.has(each) || runsTests(each, tests)) && !servers.includes(each.reference),
  );
  if (named === undefined && clients.length < left.length + outside.length)
    for (const each of clients) spared.set(each, 'a client of the scenario');
  const rest = left.filter((each) => !spared.has(each));
  const read = named !== undefined ? [] : rest.filter((each) => commands.some((step) => addresses(step, 'logs', each)));
  if (read.length < rest.length) for (const each of read) spared.set(each, 'a step reads its log');
  const onHosts = [...commands.filter(lasts), ...tests.filter(({ container }) => container === '')];
  const sparedHosts = new Set([...spared.keys(), ...occupied, ...onHosts].map(({ host }) => host));
  return { targets: rest.filter((each) => !spared.has(each)), spared, occupied, sparedHosts };
}

/** `name` is a container, a service, a task's slot, or a label as `KEY=VALUE`. */
export function isNamed({ names, labels }: Resident, name: string): boolean {
  return names.includes(name) || Object.entries(labels).some(([key, value]) => `${key}=${value}` === name);
}

/** Whether a command goes on beside the later steps. */
const lasts = ({ background, abreast, brief }: CommandStep): boolean => background && !abreast && !brief;

export const hostsWorkload = ({ host, names }: Resident, step: CommandStep): boolean =>
  step.workload !== undefined && host === step.host && names.includes(step.workload.container);

/** All that the workloads with `commands` may run. */
export const testCommandsOf = (steps: readonly Step[]): TestCommand[] =>
  steps.flatMap((step) => {
    const { templates = [], timeline = [] } = (step.kind === 'command' && step.workload?.commands) || {};
    return [...templates.flat(), ...timeline.map(({ command }) => command)];
  });

export const runsTests = (resident: Resident, commands: readonly TestCommand[]): boolean =>
  commands.some(({ host, container }) => host === resident.host && resident.names.includes(container));

/** Whether a command leaves a process in the container. */
function runsIn(step: CommandStep, resident: Resident): boolean {
  return (
    (lasts(step) || /\bexec\s+(?:-\S+\s+)*(?:-[it]*d[it]*|--detach)\s/.test(step.command))
    && addresses(step, 'exec', resident)
  );
}

/** Whether a line has `docker VERB` for the container. Of `exec`, the words behind the container are its command. */
function addresses({ host, command }: CommandStep, verb: 'exec' | 'logs' | 'wait', resident: Resident): boolean {
  const pattern = new RegExp(`\\bdocker\\s+(?:(container|service|compose)\\s+)?${verb}\\s([^|;&)\\n]*)`, 'g');
  return [...command.matchAll(pattern)].some(([, noun = 'container', rest]) => {
    if (noun === 'container' && host !== resident.host) return false;
    const words = rest!
      .replace(VALUED_OPTIONS, ' ')
      .split(/\s+/)
      .filter((word) => /^[^-]/.test(word));
    return (verb === 'exec' ? words.slice(0, 1) : words).some((word) => resident.names.includes(word));
  });
}

/** The options of `docker exec` whose value is the next word. */
const VALUED_OPTIONS = /(?:^|\s)(?:-[euw]|--env|--env-file|--user|--workdir|--index)\s+\S+/g;
