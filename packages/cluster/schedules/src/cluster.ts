// The search's model of what exists, read from command lines: those of the scenario, then those that it draws.

import { dockerWords } from '@netreel/host';
import type { CommandStep, WrittenStep } from './step.js';

/** A container or a service. */
export interface Subject {
  readonly host: string;
  readonly name: string;
  /** The command that creates it; empty if it came from elsewhere, such as a compose file. */
  readonly line: string;
  readonly networks: readonly string[];
  /** Of a container: the options of `docker network connect` that it has on its first network, each with a space. */
  readonly joinOptions?: string;
  /** Of a service, as the scenario has set it up. A global one has no replicas. */
  readonly replicas?: number;
  readonly endpointMode?: string;
}

export interface Network {
  readonly host: string;
  readonly name: string;
  readonly driver: string;
}

export interface Cluster {
  readonly hosts: readonly string[];
  readonly containers: readonly Subject[];
  readonly services: readonly Subject[];
  readonly networks: readonly Network[];
}

/** What exists after a scenario's own steps. */
export function clusterOf(hosts: readonly string[], steps: readonly WrittenStep[]): Cluster {
  const commands = steps.flatMap((step) => commandOf(step, hosts) ?? []);
  return clusterAfter({ hosts, containers: [], services: [], networks: [] }, commands);
}

type Command = Pick<CommandStep, 'host' | 'line'>;

/** Undefined if the step is no command. */
export function commandOf(step: WrittenStep, hosts: readonly string[]): Command | undefined {
  const host = hosts.find((each) => typeof step[each] === 'string');
  return host === undefined ? undefined : { host, line: step[host] as string };
}

/** What exists after these commands, if all of them succeed. */
export const clusterAfter = (cluster: Cluster, commands: readonly Command[]): Cluster =>
  commands.reduce((before, { host, line }) => afterCommand(before, host, line), cluster);

/** The command with another `--name`. */
export const renamed = (line: string, name: string): string => line.replace(/(--name[ =])\S+/, `$1${name}`);

const CHANGES = /^docker (?:container )?(run|create|rm|rename|service create|service rm|network create)\s/;

function afterCommand(cluster: Cluster, host: string, line: string): Cluster {
  const verb = CHANGES.exec(line)?.[1];
  const words = verb === undefined ? undefined : dockerWords(line)?.map(({ text }) => text);
  if (words === undefined) return cluster;
  const { containers, services, networks } = cluster;
  const last = words.at(-1)!;
  const isOther =
    (name: string) =>
    (each: Subject | Network): boolean =>
      each.host !== host || each.name !== name;
  switch (verb) {
    case 'rm':
      return { ...cluster, containers: containers.filter((each) => each.host !== host || !words.includes(each.name)) };
    case 'service rm':
      return { ...cluster, services: services.filter(({ name }) => !words.includes(name)) };
    case 'rename':
      return {
        ...cluster,
        containers: containers.map((each) =>
          isOther(words.at(-2)!)(each) ? each : { ...each, name: last, line: renamed(each.line, last) },
        ),
      };
    case 'network create': {
      const [driver = 'bridge'] = valuesOf(words, '-d', '--driver');
      return { ...cluster, networks: [...networks.filter(isOther(last)), { host, name: last, driver }] };
    }
    default: {
      const [name] = valuesOf(words, '--name');
      if (name === undefined) return cluster;
      const subject = { host, name, line, networks: valuesOf(words, '--network', '--net') };
      return verb === 'service create'
        ? { ...cluster, services: [...services.filter((each) => each.name !== name), subject] }
        : { ...cluster, containers: [...containers.filter(isOther(name)), subject] };
    }
  }
}

/** `--name web` and `--name=web`. */
function valuesOf(words: readonly string[], ...flags: readonly string[]): string[] {
  return flags.flatMap((flag) =>
    words.flatMap((word, place) =>
      word === flag
        ? words.slice(place + 1, place + 2)
        : word.startsWith(`${flag}=`)
          ? [word.slice(flag.length + 1)]
          : [],
    ),
  );
}
