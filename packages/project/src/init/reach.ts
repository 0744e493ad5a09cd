// Which services a project's requests reach, by the TCP traffic between services while a request is under way.

import { type Flow, FlowTally } from '@netreel/drill';
import { type RunObserver, watchPackets } from '@netreel/lab';
import type { ProjectSummary } from '@netreel/scenario';
import { MICROSECOND, MILLISECOND } from '@netreel/sim';
import { liveLab } from '@netreel/views';
import type { Load } from './probes.js';

/** Flows keep one moment in this time, and a queue's consumer acts just after the answer. */
const MARGIN_NS = 100 * MILLISECOND;

/** Requests of a trial, and the services to which they were sent. */
export interface Sent {
  readonly services: readonly string[];
  readonly load: Load | undefined;
}

export class FlowWatch {
  private tally: FlowTally | undefined;

  readonly began: NonNullable<RunObserver['began']> = (maker, world) => {
    const tally = this.tally = new FlowTally(() => liveLab(world.lab, maker.nodes));
    watchPackets(maker, world, {
      frame(node, direction, { name, netns }, frame, { at }) {
        if (name !== 'lo' && netns !== 'host') tally.see(node, netns, direction === 'out', frame, at);
      },
      lost: () => undefined,
      faulted: () => undefined,
    }, 0);
  };

  flows(): readonly Flow[] {
    return this.tally?.all() ?? [];
  }
}

/** A link counts in both directions, as a queue's consumer is its client. */
export function reachedServices(project: ProjectSummary, flows: readonly Flow[], sent: readonly Sent[]): Set<string> {
  const ownName = (name: string): string =>
    project.services.find((each) => name === `${project.name}_${each.name}`)?.name ?? name;
  const sharing = project.services.flatMap(({ name, settings: { network_mode: mode = '' } }) =>
    (mode.startsWith('service:') ? [[name, mode.slice('service:'.length)]] : []));
  return new Set(sent.flatMap(({ services, load }) => {
    const active = flows.filter((flow) => flow.server !== '' && load !== undefined && isActive(flow, load));
    const links = [...sharing, ...active.map(({ client, server }) => [client, server].map(ownName))];
    const reached = new Set(services);
    for (const service of reached) {
      for (const other of links.filter((link) => link.includes(service)).flat()) reached.add(other);
    }
    return [...reached];
  }));
}

function isActive({ exchanges }: Flow, { beganAt, intervalNs, requests }: Load): boolean {
  return requests.some((latencyUs, place) => {
    const dueAt = beganAt + place * intervalNs;
    const endedAt = dueAt + Math.max(latencyUs, 0) * MICROSECOND;
    return exchanges.some((at) => at > dueAt - MARGIN_NS && at < endedAt + MARGIN_NS);
  });
}
