// The words of a tc command that say where its qdisc or filter stands.

import { INGRESS, type QdiscRow } from '@netreel/kernel';
import type { LinkRow, NetView } from '@netreel/process';
import { ETHERTYPE } from '@netreel/wire';
import { type Call, WRONG_CALL } from '../iproute2/call.js';

/** `1:3`; both are 0 for `root`. */
export interface ClassId {
  readonly major: number;
  readonly minor: number;
}

/** What a command has named. */
export interface Place {
  link: LinkRow | undefined;
  parent: ClassId | undefined;
  classId: ClassId | undefined;
  /** As typed, since qdiscs and filters write theirs differently; empty if absent. */
  handle: string;
  /** Of a filter; 0 if absent. */
  priority: number;
  etherType: number;
}

/** What `protocol` may name. */
export const ETHER_TYPES: ReadonlyMap<string, number> = new Map([
  ['all', 0],
  ['ip', ETHERTYPE.ipv4],
  ['ipv6', ETHERTYPE.ipv6],
  ['arp', ETHERTYPE.arp],
]);

/** Reads up to the kind of qdisc or filter; a number is the exit status of a wrong word. */
export function readPlace(call: Call): Place | number {
  const place: Place = {
    link: undefined,
    parent: undefined,
    classId: undefined,
    handle: '',
    priority: 0,
    etherType: 0,
  };
  while (/^(dev|root|ingress|parent|classid|handle|prio|pref|priority|preference|protocol)$/.test(call.peek() ?? '')) {
    // `prio` is also a kind of qdisc.
    if (call.peek() === 'prio' && !/^\d+$/.test(call.peek(1) ?? '')) break;
    const word = call.next()!;
    if (word === 'ingress') {
      place.parent = { major: INGRESS.parent, minor: INGRESS.band };
      continue;
    }
    const text = word === 'root' ? word : call.next();
    if (text === undefined) return call.fail('Command line is not complete. Try option "help"', WRONG_CALL);
    const wrong = (why: string): number => call.fail(`Error: argument "${text}" is wrong: ${why}`, WRONG_CALL);
    if (word === 'dev') {
      place.link = call.linkNamed(text);
      if (place.link === undefined) return call.noDevice(text);
    } else if (word === 'root' || word === 'parent') {
      place.parent = readClassId(text);
      if (place.parent === undefined) return wrong('invalid parent ID');
    } else if (word === 'classid') {
      place.classId = readClassId(text);
      if (place.classId === undefined) return wrong('invalid class ID');
    } else if (word === 'handle') {
      place.handle = text;
    } else if (word === 'protocol') {
      if (!ETHER_TYPES.has(text)) return wrong('invalid protocol');
      place.etherType = ETHER_TYPES.get(text)!;
    } else {
      place.priority = Number(text);
      if (!/^\d+$/.test(text) || place.priority > 0xffff) return wrong('invalid priority value');
    }
  }
  return place;
}

/** `root`, `1:` or `1:3`, in hexadecimal. */
export function readClassId(text: string): ClassId | undefined {
  const [whole, major, minor] = /^([\da-f]{0,4}):([\da-f]{0,4})$/i.exec(text === 'root' ? ':' : text) ?? [];
  return whole === undefined
    ? undefined
    : { major: Number.parseInt(`0${major!}`, 16), minor: Number.parseInt(`0${minor!}`, 16) };
}

/** Each stands behind its parent. */
export function qdiscsOf(net: NetView, link: LinkRow): readonly QdiscRow[] {
  return net.namespace().qdiscs.filter((row) => row.link === link.index);
}

/** tc prints all handles so. */
export const hex = (number: number): string => number.toString(16);
