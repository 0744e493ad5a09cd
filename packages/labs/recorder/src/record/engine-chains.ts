// A replay's engine has one version and one set of settings. It needs its chains even where the real one had others.

import type { TimedStep } from './changes.js';
import type { Host, Step } from '@netreel/clone';
import type { State } from './stretch.js';

/** As the commands that create them. */
const chainsOf = (host: Host | undefined): string[] =>
  (['iptables', 'ip6tables'] as const).flatMap((tool) =>
    (host?.machine?.firewall[tool] ?? '')
      .split(/^\*/m)
      .flatMap((table) =>
        (table.match(/(?<=^:)DOCKER(?!-INGRESS)[\w-]*/gm) ?? []).map(
          (chain) => `${tool} -t ${/^\w+/.exec(table)![0]} -N ${chain}`,
        ),
      ),
  );

/** They precede the `commands` that leave the state `before`. The recorded tables then replace what they have added. */
export function chainSteps(before: State, last: State, commands: readonly TimedStep[]): Step[] {
  return before.cluster.hosts
    .filter(({ name, machine }) => machine && commands.some(({ step }) => name in step))
    .flatMap((host) => {
      const present = chainsOf(host);
      const needed = chainsOf(last.cluster.hosts.find(({ name }) => name === host.name));
      const lines = needed.filter((line) => !present.includes(line));
      return lines.length === 0 ? [] : { title: "the engine's chains", [host.name]: [...lines, 'true'].join('\n') };
    });
}
