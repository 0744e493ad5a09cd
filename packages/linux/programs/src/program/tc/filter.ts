// `tc filter add` and `del`: tc-u32(8), tc-fw(8), tc-matchall(8), and tc-flower(8) by addresses and ports.

import { PROTOCOL_NAMES, type TrafficAction, type U32Key } from '@netreel/kernel';
import { ETHERTYPE, ipv6Groups, maskOf, parseIpv4, parseIpv6 } from '@netreel/wire';
import { type Call, REFUSED } from '../iproute2/call.js';
import { readAction, readPolice } from './action.js';
import { type ClassId, type Place, hex, qdiscsOf, readClassId } from './place.js';

/** Where a selector reads: its offset, and its size in bytes. Ports are expected behind a header without options. */
const FIELDS: ReadonlyMap<string, readonly [offset: number, sizeBytes: number]> = new Map([
  ['ip tos', [1, 1]],
  ['ip dsfield', [1, 1]],
  ['ip protocol', [9, 1]],
  ['ip src', [12, 4]],
  ['ip dst', [16, 4]],
  ['ip sport', [20, 2]],
  ['ip dport', [22, 2]],
  ['ip icmp_type', [20, 1]],
  ['ip icmp_code', [21, 1]],
  ['ip6 protocol', [6, 1]],
  ['ip6 src', [8, 16]],
  ['ip6 dst', [24, 16]],
  ['ip6 sport', [40, 2]],
  ['ip6 dport', [42, 2]],
]);

/** The keys of flower, in the order in which tc prints them, as selectors of u32. */
const FLOWER_FIELDS: ReadonlyMap<string, string> = new Map([
  ['ip_proto', 'protocol'],
  ['dst_ip', 'dst'],
  ['src_ip', 'src'],
  ['dst_port', 'dport'],
  ['src_port', 'sport'],
]);

/** `tc filter add`. */
export function addFilter(call: Call, { link, parent, priority, etherType, handle }: Place): number {
  if (link === undefined) return call.fail('RTNETLINK answers: No such device', REFUSED);
  const kind = call.next() ?? '';
  if (kind !== 'u32' && kind !== 'fw' && kind !== 'matchall' && kind !== 'flower') {
    return call.fail(`tc: filter "${kind}" is not simulated; u32, fw, matchall and flower are`);
  }
  const qdisc = parent?.major ?? 0;
  if (parent?.minor && qdiscsOf(call.sys.net, link).some((row) => row.handle === qdisc && row.classes)) {
    return call.fail(`tc: filters of a class are not simulated; use "parent ${hex(qdisc)}:"`);
  }
  const body = readBody(call, kind, etherType);
  if (typeof body === 'string') return call.fail(body);
  const [node = 0, markMask] = kind === 'u32' || handle === '' ? [] : handle.split('/').map(Number);
  const isWord = (number: number): boolean => number >>> 0 === number;
  if (!isWord(node) || !isWord(markMask ?? 0) || (kind === 'fw' && node === 0)) return call.fail('Illegal "handle"');
  const spec = {
    ...body,
    qdisc,
    priority,
    etherType,
    node,
    ...(kind !== 'u32' && ({ classifier: kind } as const)),
    ...(markMask !== undefined && { markMask }),
  };
  return talked(
    call,
    call.change((control) => control.traffic.addFilter(link, spec)),
  );
}

/** What follows the classifier's name. A string is a complaint. */
function readBody(call: Call, kind: string, etherType: number) {
  const keys: U32Key[] = [];
  const actions: TrafficAction[] = [];
  const given = new Map<string, string>();
  let flow: ClassId | undefined;
  for (let word = call.next(); word !== undefined; word = call.next()) {
    if (word === 'flowid' || word === 'classid') {
      flow = readClassId(call.next() ?? '');
      if (flow === undefined) return 'Illegal "classid"';
    } else if (word === 'action' || word === 'police') {
      const action = word === 'police' ? readPolice(call, true) : readAction(call);
      if (typeof action === 'string') return action;
      actions.push(action);
    } else if (kind === 'u32' ? word === 'match' : kind === 'flower' && FLOWER_FIELDS.has(word)) {
      if (kind === 'flower') given.set(word, call.peek() ?? '');
      const matched = kind === 'u32' ? readMatch(call) : flowerKeys(word, call.next() ?? '', etherType, given);
      if (typeof matched === 'string') return matched;
      for (const key of matched) merge(keys, key);
    } else if (word !== 'skip_hw') return `tc: "${word}" of ${kind} is not simulated`;
  }
  if (flow === undefined && actions.length === 0) return 'tc: a filter without "flowid" or an action is not simulated';
  const matches = [...FLOWER_FIELDS.keys()].flatMap((name) => (given.has(name) ? `${name} ${given.get(name)!}` : []));
  return { keys, actions, band: flow?.minor ?? 0, major: flow?.major ?? -1, ...(matches.length > 0 && { matches }) };
}

function flowerKeys(word: string, text: string, etherType: number, given: ReadonlyMap<string, string>) {
  const illegal = `Illegal "${word}"`;
  const layer = etherType === ETHERTYPE.ipv4 ? 'ip' : etherType === ETHERTYPE.ipv6 ? 'ip6' : '';
  const [offset, sizeBytes] = FIELDS.get(`${layer} ${FLOWER_FIELDS.get(word)!}`) ?? [];
  if (offset === undefined || sizeBytes === undefined) return illegal;
  if (word.endsWith('_ip')) return subnetKeys(text, offset, sizeBytes) ?? illegal;
  if (word.endsWith('_port') && !/^(tcp|udp)$/.test(given.get('ip_proto') ?? '')) return illegal;
  const value = word === 'ip_proto' ? (PROTOCOL_NAMES.get(text) ?? NaN) : Number(text);
  return valueKeys(value, (1 << (8 * sizeBytes)) - 1, offset, sizeBytes) ?? illegal;
}

/** `tc filter del`: one filter, those of a priority, or all. */
export function deleteFilters(call: Call, { link, parent, priority, handle }: Place): number {
  if (link === undefined) return call.fail('RTNETLINK answers: No such device', REFUSED);
  const ofU32 = /^[\da-f]+:[\da-f]*:([\da-f]+)$/i.exec(handle)?.[1];
  const node = ofU32 === undefined ? Number(handle.split('/')[0]) : Number.parseInt(ofU32, 16);
  if (!Number.isInteger(node)) return call.fail('Illegal filter ID');
  return talked(
    call,
    call.change((control) => control.traffic.deleteFilters(link, parent?.major ?? 0, priority, node)),
  );
}

function talked(call: Call, status: number): number {
  return status === 0 ? 0 : call.fail('We have an error talking to the kernel', status);
}

/** A string is a complaint. */
function readMatch(call: Call): readonly U32Key[] | string {
  const layer = call.next() ?? '';
  const rawBytes = ['u8', 'u16', '', 'u32'].indexOf(layer) + 1;
  const name = rawBytes > 0 ? layer : `${layer} ${call.next() ?? ''}`;
  const [offset, sizeBytes] = FIELDS.get(name) ?? [0, rawBytes];
  if (sizeBytes === 0 || layer === '') return `tc: "match ${name}" is not simulated`;
  const keys = /src|dst/.test(name)
    ? subnetKeys(call.next() ?? '', offset, sizeBytes)
    : numberKeys(call, offset, sizeBytes);
  return keys ?? 'Illegal "match"';
}

function numberKeys(call: Call, start: number, sizeBytes: number): readonly U32Key[] | undefined {
  const value = Number(call.next());
  const mask = Number(`0x${(call.next() ?? '').replace(/^0x/i, '')}`);
  const offset = call.peek() === 'at' && call.next() === 'at' ? Number(call.next()) : start;
  return valueKeys(value, mask, offset, sizeBytes);
}

function valueKeys(value: number, mask: number, offset: number, sizeBytes: number): readonly U32Key[] | undefined {
  const most = 0xffff_ffff >>> (32 - 8 * sizeBytes);
  const fits = (number: number): boolean => Number.isInteger(number) && number >= 0 && number <= most;
  if (!fits(value) || !fits(mask) || !(offset >= 0) || offset % sizeBytes !== 0) return undefined;
  const shift = 8 * (4 - sizeBytes - (offset % 4));
  return [{ value: ((value & mask) << shift) >>> 0, mask: (mask << shift) >>> 0, offset: offset - (offset % 4) }];
}

function subnetKeys(text: string, offset: number, sizeBytes: number): readonly U32Key[] | undefined {
  const everybody = sizeBytes === 4 ? '0.0.0.0/0' : '::/0';
  const [address = '', bits = String(8 * sizeBytes)] = (text === 'any' || text === 'all' ? everybody : text).split('/');
  const six = sizeBytes === 4 ? undefined : parseIpv6(address);
  const groups = six === undefined ? undefined : ipv6Groups(six);
  const words =
    sizeBytes === 4
      ? [parseIpv4(address)]
      : [0, 2, 4, 6].map((at) => groups && groups[at]! * 0x1_0000 + groups[at + 1]!);
  if (words.includes(undefined) || !/^\d+$/.test(bits) || Number(bits) > 8 * sizeBytes) return undefined;
  return words.slice(0, Math.max(1, Math.ceil(Number(bits) / 32))).map((word, place) => {
    const mask = maskOf(Math.min(32, Number(bits) - 32 * place)) >>> 0;
    return { value: (word! & mask) >>> 0, mask, offset: offset + 4 * place };
  });
}

/** Selectors in different bits of one word make one key. */
function merge(keys: U32Key[], key: U32Key): void {
  const place = keys.findIndex(({ offset, mask }) => offset === key.offset && (mask & key.mask) === 0);
  const { value, mask } = keys[place] ?? key;
  keys[place < 0 ? keys.length : place] = { ...key, value: (value | key.value) >>> 0, mask: (mask | key.mask) >>> 0 };
}
