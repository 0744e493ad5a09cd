// What the kernel knows of the outgoing TCP connections of each container's namespace.

import { isIPv4 } from 'node:net';
import { formatAddress, parseAddress } from '@netreel/wire';
import { procAddress } from './read-sockets.js';
import { type Transfer, readTransfers } from './read-transfers.js';
import type { HostState } from './state.js';

export interface Peer {
  readonly host: string;
  readonly port: number;
}

export interface DatedPeer extends Peer {
  /** Of the newest such connection; undefined where the host's state does not show it. */
  readonly ageMs?: number | undefined;
}

/** Flows of the last two minutes from one address to one port. */
export interface Flows extends Peer {
  readonly from: string;
  /** `lost`: the SYN got no answer. `done`: it was closed in good order. */
  readonly kind: 'lost' | 'done' | 'open';
  /** How long ago each had its last packet, rounded up. */
  readonly ageSeconds: readonly number[];
}

export interface Traffic {
  /** `ActiveOpens` and `AttemptFails` since the namespace was made. */
  attempts: number;
  failures: number;
  /** Established, or closed in good order within the last minute. */
  readonly answered: (DatedPeer & { readonly isOpen: boolean })[];
  /** A SYN has got no answer for a second, within the last two minutes. Only a flow has `from`. */
  readonly unanswered: (DatedPeer & { readonly from?: string })[];
  /** For a recorder: who has called which port. If a server closes first, only its side remembers that. */
  callers?: Peer[];
  /** For a recorder, where the namespace tracks connections. */
  flows?: Flows[];
  /** Neighbours that did not answer ARP. */
  readonly absent: string[];
  /** Clients whose handshake was answered, and has not been completed, within the last minute. */
  halfOpen?: string[];
  /** Of incoming connections too. */
  transfers?: Transfer[];
}

const [ESTABLISHED, SYN_SENT] = ['01', '02'];
const TIME_WAIT_MS = 60_000;
const UNANSWERED_FLOW_MS = 120_000;
const FIRST_RESEND_MS = 1_000;

/** By the id of a namespace. */
export function readTraffic(state: HostState): Map<string, Traffic> {
  const all = new Map<string, Traffic>();
  for (const line of state.lines('traffic') ?? []) {
    const [id = '', kind, first = '', second = '', third = '', ...rest] = line.split(' ');
    if (!all.has(id)) all.set(id, { attempts: 0, failures: 0, answered: [], unanswered: [], absent: [] });
    const traffic = all.get(id)!;
    if (kind === 'counters') [traffic.attempts, traffic.failures] = [Number(first) || 0, Number(second) || 0];
    else if (kind === 'absent') traffic.absent.push(first);
    else if (kind === 'half-open') (traffic.halfOpen ??= []).push(first.slice('src='.length));
    else if (kind === 'ages') {
      const [port = 0, ...ageSeconds] = rest.map(Number);
      const isSound = isIPv4(second) && isIPv4(third) && [port, ...ageSeconds].every((each) => each >= 0);
      if (isSound)
        (traffic.flows ??= []).push({ kind: first as Flows['kind'], from: second, host: third, port, ageSeconds });
    } else if (kind === 'flow') {
      const [from, host] = [first, second].map((field) => parseAddress(field.slice('src='.length)));
      const port = Number(/^dport=(\d{1,5})$/.exec(third)?.[1]);
      const ageMs = ageOf(UNANSWERED_FLOW_MS, Number(rest[0]) * 1000);
      if (from && host && port)
        traffic.unanswered.push({ from: formatAddress(from), host: formatAddress(host), port, ageMs });
    } else if (kind === 'socket' || kind === 'caller') {
      const [, digits, port = ''] = /^((?:[\dA-F]{8}){1,4}):([\dA-F]{4})$/.exec(second) ?? [];
      const host = digits && procAddress(digits);
      if (!host) continue;
      const peer = { host, port: parseInt(port, 16) };
      if (kind === 'caller') (traffic.callers ??= []).push(peer);
      else if (first === SYN_SENT) traffic.unanswered.push({ ...peer, ageMs: FIRST_RESEND_MS });
      else if (first === ESTABLISHED) traffic.answered.push({ ...peer, isOpen: true });
      else traffic.answered.push({ ...peer, isOpen: false, ageMs: ageOf(TIME_WAIT_MS, timerMs(third)) });
    }
  }
  for (const [id, traffic] of all) traffic.transfers = readTransfers(state.within(id).lines('transfers'));
  return all;
}

const ageOf = (lifeMs: number, leftMs: number): number | undefined => (leftMs <= lifeMs ? lifeMs - leftMs : undefined);

/** /proc/net/tcp has a timer as `KIND:TICKS`, in hexadecimal hundredths of a second. */
const timerMs = (field: string): number => parseInt(field.split(':')[1] ?? '', 16) * 10;
