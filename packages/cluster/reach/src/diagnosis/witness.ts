// Sets what a copy shows of a connection against what the server itself shows.

import type { FailureKind, KnownConnection, LabSpec, Sign, Trouble } from '@netreel/sim';
import { proxyNetwork } from '../explain/proxy-network.js';
import { rememberedAddress } from '../explain/remembered-address.js';
import type { Scene } from '../explain/scene.js';
import { senderNamed } from '../parties.js';
import type { Followed } from '../trace/follow.js';
import { type Target, formatTarget, readTarget } from '../trace/target.js';
import type { Asked } from '../trace/trace.js';
import { isClone } from '../unseen.js';

/** `unconfirmed`: nothing in the copy blocks it, and it was not seen working. */
export type Verdict = 'working' | 'unconfirmed' | 'doubtful' | 'broken';

export interface Witnessed {
  /** What shows that it works; undefined beside any sign of trouble. */
  readonly success: string | undefined;
  readonly signs: readonly Sign[];
}

type Copied = Asked & Followed;
/** Undefined leaves the decision to the next rule. */
type Change = Partial<Pick<Followed, 'state' | 'cause'>> | undefined;

export const FAILURES: Readonly<Record<FailureKind, string>> = {
  'refused': 'is refused',
  'timed-out': 'gets no answer',
  'no-route': 'finds no route',
  'unknown-name': 'fails at the name',
  'reset': 'is reset',
};

/** Those of one sender's connections that may be the one that the copy has followed. */
export function knownAs(
  own: readonly KnownConnection[],
  target: Target,
  { branches }: Pick<Followed, 'branches'>,
): KnownConnection[] {
  const suffix = target.protocol === 'udp' ? '/udp' : '';
  const names = [formatTarget(target), ...branches.map(({ address }) => address + suffix)];
  return own.filter((each) => {
    const other = readTarget(each.target);
    if (typeof other === 'string') return false;
    return names.includes(formatTarget(other)) || (each.failure === 'unknown-name' && other.host === target.host);
  });
}

/** `known` is all that the server shows of this connection. */
export function withEvidence<Found extends Copied>(
  found: Found,
  known: readonly KnownConnection[],
  scene: Scene,
): Found & Witnessed {
  const signs = [...new Map(known.flatMap((each) => each.signs ?? []).map((sign) => [sign.text, sign])).values()];
  signs.sort((a, b) => Number(!a.isCertain) - Number(!b.isCertain));
  const judged = {
    ...found,
    ...(ofKnownCause(found, known, scene)
      ?? ofSign(found, signs[0])
      ?? ofFailure(found, known)
      ?? ofLife(found, known)),
  };
  const success = judged.state === 'open' ? known.find((each) => each.success)?.success : undefined;
  // Guesses are of no use beside a cause that the copy has found.
  const isExplained = judged.cause !== undefined && judged.cause.id !== 'server-sign';
  return { ...judged, success, signs: isExplained ? signs.map(({ causes: _causes, ...sign }) => sign) : signs };
}

/** A lab is its own truth, so only the clone of a real server needs a success. */
export function verdictOf({ state, success }: Pick<Followed, 'state'> & Partial<Witnessed>, lab: LabSpec): Verdict {
  if (state !== 'open') return state === 'unknown' ? 'doubtful' : 'broken';
  return success !== undefined || !isClone(lab) ? 'working' : 'unconfirmed';
}

export const troubleText = (name: string, { text, error }: Trouble, effect = ''): string =>
  `${name} ${text}${effect}${error ? `; Docker says: ${error}` : ''}`;

/** The copy has the cause, and only the server shows that it matters. */
function ofKnownCause(found: Copied, known: readonly KnownConnection[], scene: Scene): Change {
  const { state, cause, refusal } = found;
  const refused = known.find(({ failure }) => failure === 'refused' || failure === 'no-route');
  if (refusal !== undefined && refused !== undefined) {
    const program = refused.source === 'health-check' ? 'the health check' : 'the program';
    const text = `${refusal.text}, and ${program} tries only that address of ${found.target.host}`;
    return { state: 'closed', cause: { ...refusal, text } };
  }
  const astray = state === 'closed' ? known.find(({ sharedNetwork }) => sharedNetwork) : undefined;
  const unlabelled = astray && proxyNetwork(scene, astray, cause!);
  if (unlabelled !== undefined) return { cause: unlabelled };
  const isObserved = state === 'closed' && known.some(({ source }) => source === 'log' || source === 'kernel');
  const sender = isObserved ? senderNamed(scene.fold, found.from, scene.residents) : undefined;
  const remembered = sender && rememberedAddress(scene, sender, found.target, cause!);
  return remembered && { cause: remembered };
}

function ofSign({ state, cause, narrowing, branches }: Copied, sign: Sign | undefined): Change {
  if (sign === undefined) return undefined;
  if (state === 'closed' || state === 'partial') return {};
  if (sign.kind === 'stall-of-large' && narrowing !== undefined)
    return { state: 'closed', cause: { ...narrowing, text: `${narrowing.text}: ${sign.text}` } };
  const absent = sign.kind === 'unrouted' ? branches[0]?.server : undefined;
  const text = cause === undefined || sign.isCertain ? sign.text : `${sign.text}, and ${cause.text}`;
  const fixes = branches.length > 0 ? (cause?.fixes ?? []) : [];
  const shown = { id: 'server-sign', subject: [sign.text], text, fixes, ...(absent && { absent }) } as const;
  return sign.isCertain
    ? { state: 'closed', cause: shown }
    : { state: 'unknown', cause: { ...shown, isUnknown: true } };
}

function ofFailure({ state, cause }: Copied, known: readonly KnownConnection[]): Change {
  const failure = known.find((each) => each.failure)?.failure;
  if (failure === undefined) return undefined;
  if (state === 'closed' || state === 'partial') return {};
  const rest = cause ? `and ${cause.text}` : 'but the clone finds no obstacle';
  const text = `on the server it ${FAILURES[failure]}, ${rest}`;
  const subject = cause ? cause.subject && [failure, ...cause.subject] : [failure];
  return { state: 'unknown', cause: { id: cause?.id ?? 'unexplained', subject, text, fixes: [], isUnknown: true } };
}

/** A handshake has passed what the copy does not know. That lifts its doubt, and is no success. */
function ofLife({ state, cause }: Copied, known: readonly KnownConnection[]): Change {
  const alive = known.filter(({ isOpen, success }) => isOpen || success);
  if (alive.length === 0 || cause === undefined) return undefined;
  if (state === 'unknown') return { state: 'open', cause: undefined };
  const fact = alive.some(({ source }) => source === 'attempt')
    ? 'yet an attempt on the server got through'
    : 'the server still has an open connection, which may be older';
  return { cause: { ...cause, text: `${cause.text}; ${fact}` } };
}
