// Finds when all, a share or a number of some containers have done something.

import type { ContainerSpec } from '@netreel/engine';
import { serviceNamesOf } from '@netreel/host';
import { NEVER, type SimTime } from '@netreel/sim';
import type { Marker } from '@netreel/world';
import type { HistoryTap } from './history-tap.js';
import type { Span, Timed } from './meter.js';

type Quorum = NonNullable<Extract<Marker, { kind: 'log' }>['by']>;

const NAMES_MAX = 5;

/** A member is a name on a host, or a slot of a swarm's service. So a container and its replacement count once. */
export class Members {
  /** By a container's id. */
  private readonly containers = new Map<string, { member: string; lives: { from: SimTime; until: SimTime }[] }>();
  private readonly isWanted: (id: string) => boolean;

  constructor(
    tap: HistoryTap,
    names: readonly string[],
    private readonly quorum: Quorum,
  ) {
    this.isWanted = tap.containerNamed(...names);
    tap.on('ContainerCreated', ({ body: { id, name, spec } }, node) => {
      const { labels = {} } = spec as Partial<ContainerSpec>;
      const slot = 'com.docker.swarm.task.name' in labels ? serviceNamesOf(labels).at(-1) : undefined;
      this.containers.set(id, { member: slot ?? `${tap.lab.nodes[node]!.name}/${name}`, lives: [] });
    });
    tap.on('ContainerStarted', ({ body, at }) => this.containers.get(body.id)?.lives.push({ from: at, until: NEVER }));
    tap.on('ContainerDied', ({ body, at }) => {
      const life = this.containers.get(body.id)?.lives.at(-1);
      if (life !== undefined) life.until = at;
    });
  }

  /** The event that completes the quorum, or why there is none. `events` lie in `span`, in order of time. */
  completion(events: readonly (Timed & { readonly container?: string })[], span: Span): Timed | string {
    const firsts = new Map<string, Timed>();
    for (const event of events) {
      const { member } = this.containers.get(event.container!)!;
      if (!firsts.has(member)) firsts.set(member, event);
    }
    const silent = this.runningIn(span).filter((member) => !firsts.has(member));
    const total = firsts.size + silent.length;
    const needed = 'count' in this.quorum ? this.quorum.count : Math.ceil((total * this.quorum.sharePpm) / 1_000_000);
    const names = silent.slice(0, NAMES_MAX).join(', ') + (silent.length > NAMES_MAX ? ' and others' : '');
    return (
      [...firsts.values()][needed - 1]
      ?? `${firsts.size} of ${total} containers logged it, and ${needed || 1} must${names && `; ${names} did not`}`
    );
  }

  private runningIn(span: Span): string[] {
    const running = [...this.containers].filter(
      ([id, { lives }]) =>
        this.isWanted(id) && lives.some(({ from, until }) => from <= span.until && until > span.from),
    );
    return [...new Set(running.map(([, { member }]) => member))].sort();
  }
}
