// How a search draws one fault. The patterns themselves are in the table of fault kinds, in packages/labs/scenario.

import type { RandomStream } from '@netreel/sim';
import type { Application, ClockBounds, Target, TargetGroup } from './application.js';
import { pick } from './choice.js';
import type { Moment } from './moment.js';
import type { KnownSite, Scope } from './operation.js';
import { weighedByService } from './services.js';
import { type WrittenFault, kindsOf } from './step.js';

/** The random choices that a pattern is made of. Each call draws from the fault's stream. */
export interface FaultChoices {
  readonly stream: RandomStream;
  /** The host that the fault hits. */
  readonly victim: string;
  readonly hosts: readonly string[];
  /** Those that faults may hit. */
  readonly allowedHosts: readonly string[];
  readonly sites: readonly KnownSite[];
  pick<T>(items: readonly T[]): T;
  /** A host other than the victim. */
  peer(): string;
  /** Two groups of all hosts, the victim in the first. */
  sides(): string[][];
  /** Selectors for some kinds of gossip: to the victim, from it, or on one of its paths. */
  gossip(): WrittenFault;
}

/** What a pattern for programs has beside. */
export interface ProgramChoices extends FaultChoices {
  /** The container that the fault hits. */
  readonly target: Target;
  /** The names of the other targets. */
  readonly peers: readonly string[];
  readonly ownHosts: readonly string[];
  readonly clocks: ClockBounds;
  readonly groups: readonly TargetGroup[];
}

/** `usual` stands for the moments that do not concern a disk. */
export type MomentClass = 'usual' | Extract<Moment['kind'], 'file' | 'unsynced'>;

interface PatternTraits {
  /** Its name in `explore.kinds`. */
  readonly name: string;
  /** Effects that depend on the order of messages need more tries. Default: 1. */
  readonly weight?: number;
  /** The moments at which it is aimed, each with its weight among the patterns that suit that moment. */
  readonly aims?: { readonly [moment in MomentClass]?: number };
  /** The fault as it waits for a file call of the target. Those that are aimed at `file` have it. */
  atFileCall?(target: Target): WrittenFault;
  /** Its weight among the faults of a chase. Default: 0. */
  readonly weightInChase?: number;
  /** It reaches every container of its host. */
  readonly isHostWide?: true;
  /** It ends the processes of its target. */
  readonly stopsTarget?: true;
  /** Containers get their grace period to stop at the fault's start or at its end, and may take all of it. */
  readonly graceFrom?: 'start' | 'end';
}

/** One way to draw a fault. */
export interface FaultPattern extends PatternTraits {
  /** With this weight, an application with programs gets it too. */
  readonly weightForPrograms?: number;
  readonly needsTwoHosts?: true;
  /** The least number of hosts that faults may hit. */
  readonly needsVictims?: number;
  readonly needsSite?: 'site' | 'NAT';
  /** The search may time it so that an operation's last command overtakes the gossip about its first. */
  readonly overtakes?: true;
  /** The fault without its duration. */
  draw(choices: FaultChoices): WrittenFault;
}

/** One way to draw a fault for the containers of an application. */
export interface ProgramPattern extends PatternTraits {
  readonly description: string;
  /** Only `explore.kinds` switches it on: a correct program may well give up. */
  readonly isOptional?: true;
  /** Its target is an outside service. */
  readonly hitsOutside?: true;
  /** Its target is one with `routes`. */
  readonly hitsRoute?: true;
  /** What the application must have for it, as words for the user and as a test. */
  readonly needs?: readonly [words: string, has: (application: Application) => boolean];
  drawFor(choices: ProgramChoices): WrittenFault;
}

export type Pattern = FaultPattern | ProgramPattern;

/** Gossip of networks and endpoints: two kinds of broadcasts, and the syncs that repair what they missed. */
const NEWS = [['TableEntriesSent'], ['NetworkAttachmentsSent'],
  ['TableSyncAsked', 'TableSyncAnswered', 'TableSyncReturned', 'StateSyncAsked', 'StateSyncAnswered',
    'StateSyncReturned']] as const;

/** The message types of some kinds of gossip, never none. */
export function newsKinds(stream: RandomStream): string[] {
  const wanted = 1 + stream.below((1 << NEWS.length) - 1);
  return NEWS.filter((_, place) => (wanted & (1 << place)) !== 0).flat();
}

export const mayHit = (pattern: Pattern, { mustRun, routes }: Target): boolean =>
  !(pattern.stopsTarget && mustRun) && (routes !== undefined || !('hitsRoute' in pattern));

/** The patterns that are possible in a lab of so many hosts, with this application. */
export function kindsFor(kinds: readonly Pattern[], hostCount: number, application?: Application): readonly Pattern[] {
  return kinds.filter((kind) => {
    if ('hitsOutside' in kind) return (application?.outside?.length ?? 0) > 0;
    if ('drawFor' in kind) {
      return application?.targets.some((each) => mayHit(kind, each)) === true && (kind.needs?.[1](application) ?? true);
    }
    if (kind.isHostWide && application?.ownHosts.length === 0) return false;
    return hostCount > 1 || kind.needsTwoHosts !== true;
  });
}

/** The hosts and containers that one plan keeps to. */
export interface Victims {
  readonly victims: readonly string[];
  readonly targets?: readonly Target[];
}

/** Draws a fault without its duration. In an application's lab, what the fault stops is started again at its end. */
export function drawFault(pattern: Pattern, stream: RandomStream, scope: Scope, { victims, targets = [] }: Victims):
WrittenFault {
  const { application } = scope;
  if (application === undefined) return (pattern as FaultPattern).draw(choicesOf(stream, scope, victims));
  const { ownHosts, clocks, groups = [] } = application;
  if ('draw' in pattern) {
    const own = victims.filter((host) => ownHosts.includes(host));
    const hosts = !pattern.isHostWide ? victims : own.length > 0 ? own : ownHosts;
    return undoing(pattern.draw(choicesOf(stream, scope, hosts)), scope);
  }
  const { outside = [] } = application;
  const possible = pattern.hitsOutside === true ? outside : application.targets.filter((each) => mayHit(pattern, each));
  const fitting = targets.filter((each) => possible.includes(each));
  const target = pick(stream, weighedByService(fitting.length > 0 ? fitting : possible));
  const peers = [...new Set(application.targets.map(({ name }) => name))].filter((name) => name !== target.name);
  const hosts = ownHosts.includes(target.host) || ownHosts.length === 0 ? [target.host] : ownHosts;
  const choices = { ...choicesOf(stream, scope, hosts), target, peers, ownHosts, clocks, groups };
  return undoing(pattern.drawFor(choices), scope);
}

/** The fault as it hits an application: it starts what it has stopped, and a power loss takes unsynced data. */
export function undoing(fault: WrittenFault, { application, faultKinds }: Scope): WrittenFault {
  const parameters = kindsOf(fault, faultKinds).flatMap((kind) => kind.parameters ?? []);
  return { ...fault, ...(parameters.includes('unsynced') && application!.hasPrograms && { unsynced: 'random' }),
    ...(parameters.includes('restore') && { restore: true }) };
}

function choicesOf(stream: RandomStream, scope: Scope, victims: readonly string[]): FaultChoices {
  const { cluster: { hosts }, hosts: allowed, sites = [] } = scope;
  const victim = pick(stream, victims);
  const peers = hosts.filter((host) => host !== victim);
  return {
    stream,
    victim,
    hosts,
    allowedHosts: allowed,
    sites,
    pick: (items) => pick(stream, items),
    peer: () => pick(stream, peers),
    sides() {
      const shuffled = stream.shuffled(peers);
      const allies = shuffled.slice(0, stream.below(Math.max(shuffled.length, 1)));
      const side = hosts.filter((host) => host === victim || (allies.includes(host) && allowed.includes(host)));
      return [side, hosts.filter((host) => !side.includes(host))];
    },
    gossip() {
      const paths: readonly WrittenFault[] = [{ to: [victim] }, { from: [victim] }, { from: [victim] },
        { from: [victim], to: [pick(stream, peers)] }];
      return { kind: newsKinds(stream), ...pick(stream, paths) };
    },
  };
}
