// Tells a start that mends an outage from one that only leads to the next crash. That takes a look ahead.

import { type Party, STABLE_MS } from '@netreel/clone';
import type { State } from '../record/stretch.js';

const lifeOf = ({ id, startedMs }: Party): string => `${id} ${startedMs}`;

export class CrashLoops {
  /** The runs of containers, and the tasks, that ended by themselves soon after their start. */
  private readonly brief = new Set<string>();

  constructor(states: readonly State[]) {
    const [latest, firstSeenMs] = [new Map<string, Party>(), new Map<string, number>()];
    for (const [place, { atMs, cluster }] of states.entries()) {
      for (const now of cluster.containers) {
        const old = latest.get(now.id) ?? now;
        latest.set(now.id, now);
        const ended = now.status === 'restarting' ? [now] : [];
        for (const each of now.restarts > old.restarts! ? [old, ...ended] : ended)
          if (now.finishedMs - each.startedMs! < STABLE_MS) this.brief.add(lifeOf(each));
      }
      for (const { tasks, endedTasks } of cluster.services) {
        for (const { id } of tasks) if (!firstSeenMs.has(id)) firstSeenMs.set(id, place === 0 ? 0 : atMs);
        for (const id of endedTasks) if (atMs - (firstSeenMs.get(id) ?? 0) < STABLE_MS) this.brief.add(id);
      }
    }
  }

  has(party: Party): boolean {
    const { tasks } = party;
    return tasks ? tasks.length > 0 && tasks.every(({ id }) => this.brief.has(id)) : this.brief.has(lifeOf(party));
  }
}
