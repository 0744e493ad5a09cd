// Turns the answer of `trace` into a verdict, with what only a recording knows: what was before, and what came next.

import { type Directory, type Host, type Party, isActive, labelOf, outageOf } from '@netreel/clone';
import { type Explanation, listOf, servesName, troubleText } from '@netreel/reach';
import type { Evidence } from '@netreel/sim';
import { NOT_RECORDED } from '../record/stretch.js';
import { type Found, serversWords } from './ask.js';
import type { CrashLoops } from './crash-loops.js';
import { OUTSIDE_NAME, type Watched } from './watched.js';

export interface Verdict {
  /** `idle`: its sender does not run, or no longer wants it. */
  readonly state: 'open' | 'broken' | 'unknown' | 'idle';
  readonly cause: string;
  /** The recording shows the cause. */
  readonly isRecorded?: boolean | undefined;
  /** The cause lies between the two ends, and not in the server. */
  readonly isOnPath?: boolean | undefined;
  /** The connection works in the lab, as when the cause lies in a proxy's routes. */
  readonly isUnsimulated?: boolean;
  /** The recording shows that its server runs and listens. */
  readonly isServed?: boolean;
}

export class Judge {
  private parties = new Map<string, Party>();
  /** Where each container is, and where each service last ran. */
  private readonly places = new Map<string, string[]>();
  /** By a connection's key: the doubt that the copy had when it first got through. Only another one is told. */
  private readonly usual = new Map<string, string | undefined>();

  /** By a connection's key: the first sites that labels routed over it. */
  private readonly sites = new Map<string, readonly string[]>();
  private directory!: Directory;
  private evidence!: Evidence;

  constructor(private readonly loops: CrashLoops) {}

  enter(directory: Directory, evidence: Evidence): void {
    [this.directory, this.evidence] = [directory, evidence];
    this.parties = new Map(directory.parties.map((each) => [labelOf(each), each]));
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
    const away = this.directory.cluster.hosts.filter(
      ({ name, contact, blindness }) =>
        (contact === 'lost' || blindness) && this.places.get(watched.server ?? '')?.includes(name),
    );
    // A host shows its processes without its engine, and a manager knows the tasks of a host that does not answer.
    const isKnown = away.every(({ machine, blindness }) => machine && !blindness);
    const fact = isKnown || server?.tasks?.length === 0 ? this.factOf(watched, server) : undefined;
    // A client that has ended for lack of its server does not end the outage.
    const isWanted = found !== undefined || (last?.state === 'broken' && this.parties.has(watched.from));
    if (fact !== undefined && isWanted) {
      const cause = [fact, ...away.filter(({ isEngineDown }) => isEngineDown).map(absenceOf)].join(', and ');
      return { state: 'broken', cause, isRecorded: true, isUnsimulated: found?.state === 'open' };
    }
    const client = this.parties.get(watched.from);
    const isLooping = client && this.loops.has(client) && (found?.state ?? 'unknown') === 'unknown';
    if (isLooping && last?.state === 'broken' && !last.isRecorded) return last;
    if (found === undefined || isLooping) return { state: 'idle', cause: '' };
    const unrouted = this.lostRoute(watched);
    if (unrouted !== undefined) return unrouted;
    const doubt = doubtOf(watched, found);
    const isOpen = doubt !== undefined || found.state === 'open';
    if (isOpen && !this.usual.has(watched.key)) this.usual.set(watched.key, doubt);
    if (isOpen && (doubt ?? this.usual.get(watched.key)) === this.usual.get(watched.key))
      return { state: 'open', cause: '' };
    const explanation = found.cause ?? found.warnings[0]!;
    const cause = this.causeOf(watched, explanation);
    if (!isOpen && found.state !== 'unknown') return { state: 'broken', cause, isOnPath: !liesInServer(explanation) };
    const isServed = server !== undefined && away.length === 0 && server.listeners?.length !== 0;
    return { state: 'unknown', cause, isServed, isRecorded: found.cause === undefined };
  }

  private factOf({ from, sites, takenBy, target }: Watched, server: Party | undefined): string | undefined {
    if (takenBy !== undefined) return `the routing mesh takes port ${target.port} for the service ${takenBy}`;
    if (server === undefined || server.status === 'paused') return undefined;
    const { name, tasks, health } = server;
    if (tasks)
      return isActive(server) && !this.loops.has(server) ? undefined : `the service ${name} has no running task`;
    if (this.loops.has(server)) return `${name} keeps restarting`;
    if (!isActive(server)) {
      const crash = this.evidence.troubles.find((each) => each.name === labelOf(server) && each.kind === 'crashed');
      return `${name} is not running${crash ? `: ${troubleText('it', crash)}` : ''}`;
    }
    const proxy = sites && health === 'starting' ? this.parties.get(from) : undefined;
    const isWaiting = proxy && this.directory.declared(proxy).proxy?.kind === 'traefik';
    return isWaiting ? `${name} is not yet healthy, so Traefik does not route to it` : undefined;
  }

  /** A site that no label names any more may have been given up, or have moved to a file. */
  private lostRoute({ key, from, sites, server = '' }: Watched): Verdict | undefined {
    if (sites && !this.sites.has(key)) this.sites.set(key, sites);
    const { connections, hints = [] } = this.evidence;
    const lost = this.sites.get(key)?.filter((site) => !connections.some((each) => servesName(each, site))) ?? [];
    if (lost.length === 0 || !this.parties.has(server)) return undefined;
    const hint = hints.find((each) => each.from === from && lost.some((site) => servesName(each, site)));
    const cause = `the route for ${listOf(lost)} is gone: ${hint?.text ?? 'no label asks for it any more'}`;
    return { state: hint ? 'broken' : 'unknown', cause, isRecorded: true, isUnsimulated: true, isServed: !hint };
  }

  /** The lab's faults and its own networks only stand for what the recording shows. */
  private causeOf({ target }: Watched, cause: Explanation): string {
    const absent = this.directory.cluster.hosts.find(({ name }) => cause.fault?.split('/')[0] === outageOf(name));
    if (absent !== undefined) return absenceOf(absent);
    const text = serversWords(cause);
    return target.host === OUTSIDE_NAME ? text.replaceAll(OUTSIDE_NAME, 'an outside name') : text;
  }
}

const liesInServer = ({ id, absent }: Explanation): boolean =>
  absent !== undefined || id === 'no-listener' || id === 'no-task' || id === 'stopping-task';

/** Says what remains unknown of a connection whose packets get there and back. */
function doubtOf({ kind }: Watched, { state, cause, branches, warnings }: Found): string | undefined {
  if (state === 'open') return warnings[0]?.id;
  if (cause!.reached !== undefined) return `${cause!.reached}`;
  const passes = branches.length > 0 && branches.every(({ back, end }) => back.length > 0 && end === undefined);
  // Only a connection that was seen in use shows that such a doubt is harmless.
  return state === 'unknown' && passes && kind === 'seen' ? cause!.text : undefined;
}

function absenceOf({ name, isEngineDown, blindness, contact, machine }: Host): string {
  if (isEngineDown) return `the engine of ${name} is not running`;
  if (blindness === NOT_RECORDED) return `${name} was down for all or a part of that time`;
  if (contact === 'read' && blindness === undefined) return `the swarm has lost contact with ${name}`;
  return contact === 'lost' && machine?.bootId ? `${name} is down` : `${name} or its engine is down, or cut off`;
}
