// Judges one connection in one state. What the server has recorded comes first, and then what the copy shows.

import type { Explanation, traceStates } from '@netreel/reach';
import { type Cluster, type Host, labelOf } from '../cluster.js';
import { type Party, isActive } from '../evidence/directory.js';
import { outageOf } from '../plan/setup.js';
import { NOT_RECORDED } from '../record/stretch.js';
import { OUTSIDE_NAME, type Watched } from './watched.js';

export type Found = NonNullable<ReturnType<typeof traceStates>[number]>;

export interface Verdict {
  /** `idle`: its sender does not run, or no longer wants it. */
  readonly state: 'open' | 'broken' | 'unknown' | 'idle';
  readonly cause: string;
  /** Stays the same while only details of the cause change. */
  readonly causeId: string;
  /** The recording shows the cause. */
  readonly isRecorded?: boolean;
  /** The recording shows that its server runs and listens. */
  readonly isServed?: boolean;
}

export class Judge {
  private hosts: readonly Host[] = [];
  private parties = new Map<string, Party>();
  /** Where each container is, and where each service last ran. */
  private readonly places = new Map<string, string[]>();
  /** By a connection's key: the doubt that the copy had when it first got through. Only another one is told. */
  private readonly usual = new Map<string, string | undefined>();

  enter({ hosts, containers, services }: Cluster): void {
    this.hosts = hosts;
    this.parties = new Map([...containers, ...services].map((each) => [labelOf(each), each]));
    for (const [label, { host, tasks = [{ host }] }] of this.parties)
      if (tasks.length > 0)
        this.places.set(
          label,
          tasks.map((task) => task.host),
        );
  }

  /** `found` is undefined if the copy lacks the sender, or if the sender no longer wants the connection. */
  verdict(watched: Watched, found: Found | undefined, last: Verdict | undefined): Verdict {
    const server = this.parties.get(watched.server ?? '');
    const away = this.hosts.filter(
      ({ name, contact, blindness }) =>
        (contact === 'lost' || blindness) && this.places.get(watched.server ?? '')?.includes(name),
    );
    // A host shows its processes without its engine, and a manager knows the tasks of a host that does not answer.
    const isKnown = away.every(({ machine, blindness }) => machine && !blindness);
    const fact = isKnown || server?.tasks?.length === 0 ? factOf(watched, server) : undefined;
    // A client that has ended for lack of its server does not end the outage.
    const isWanted = found !== undefined || (last?.state === 'broken' && this.parties.has(watched.from));
    if (fact !== undefined && isWanted) {
      const cause = [fact, ...away.filter(({ isEngineDown }) => isEngineDown).map(absenceOf)].join(', and ');
      return { state: 'broken', cause, causeId: cause, isRecorded: true };
    }
    if (found === undefined) return { state: 'idle', cause: '', causeId: '' };
    const doubt = doubtOf(watched, found);
    const isOpen = doubt !== undefined || found.state === 'open';
    if (isOpen && !this.usual.has(watched.key)) this.usual.set(watched.key, doubt);
    if (isOpen && (doubt ?? this.usual.get(watched.key)) === this.usual.get(watched.key))
      return { state: 'open', cause: '', causeId: '' };
    const cause = this.causeOf(watched, found.cause ?? found.warnings[0]!);
    if (!isOpen && found.state !== 'unknown') return { state: 'broken', cause, causeId: found.cause!.id };
    const isServed = server !== undefined && away.length === 0 && server.listeners?.length !== 0;
    return { state: 'unknown', cause, causeId: '', isServed };
  }

  /** The lab's faults and its own networks only stand for what the recording shows. */
  private causeOf({ stranger, target }: Watched, { id, text, fault }: Explanation): string {
    const absent = this.hosts.find(({ name }) => fault?.split('/')[0] === outageOf(name));
    if (absent !== undefined) return absenceOf(absent);
    if (stranger && id === 'unrouted-network') return `the routes no longer lead to the network of ${target.host}`;
    return target.host === OUTSIDE_NAME ? text.replaceAll(OUTSIDE_NAME, 'an outside name') : text;
  }
}

/** Says what remains unknown of a connection whose packets get there and back. */
function doubtOf({ kind }: Watched, { state, cause, branches, warnings }: Found): string | undefined {
  if (state === 'open') return warnings[0]?.id;
  if (cause!.reached !== undefined) return `${cause!.reached}`;
  const passes = branches.length > 0 && branches.every(({ back, end }) => back.length > 0 && end === undefined);
  // Only a connection that was seen in use shows that such a doubt is harmless.
  return state === 'unknown' && passes && kind === 'seen' ? cause!.text : undefined;
}

function factOf({ needsHealth, takenBy, target }: Watched, server: Party | undefined): string | undefined {
  if (takenBy !== undefined) return `the routing mesh takes port ${target.port} for the service ${takenBy}`;
  if (server === undefined || server.status === 'paused') return undefined;
  const { name, tasks, health } = server;
  if (!isActive(server)) return tasks ? `the service ${name} has no running task` : `${name} is not running`;
  if (!needsHealth || !health || health === 'healthy') return undefined;
  return `${name} is ${health === 'unhealthy' ? health : 'not yet healthy'}, so Traefik does not route to it`;
}

function absenceOf({ name, isEngineDown, blindness, contact, machine }: Host): string {
  if (isEngineDown) return `the engine of ${name} is not running`;
  if (blindness === NOT_RECORDED) return `${name} was down for all or a part of that time`;
  if (contact === 'read' && blindness === undefined) return `the swarm has lost contact with ${name}`;
  return contact === 'lost' && machine?.bootId ? `${name} is down` : `${name} or its engine is down, or cut off`;
}
