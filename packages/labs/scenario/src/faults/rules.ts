// Validates a written fault against a lab, and expands it to the rules that nodes receive.

import { type FaultRule, type InsideMatch, type TrafficMatch, isAboutTraffic } from '@netreel/host';
import { NEVER } from '@netreel/sim';
import { choices } from '@netreel/text';
import { groupOfLeader } from '@netreel/world';
import { ALL, atEnds, expanded, hostsOfSite, kindOfEnd, returnsOf } from './ends.js';
import { FAULT_SELECTORS, type FaultSelector } from './keys.js';
import { EFFECTS, type EffectName, FAULT_TABLE, PARAMETERS, parametersOf } from './kinds.js';
import { leaderError } from './leader.js';
import type { FaultError, FaultKindRow, FaultScope, KnownNodes, PartialRule } from './row.js';
import type { FaultShape } from './shape.js';
import { ALWAYS_PPM } from './traffic.js';
import { recordName } from '../checks/record-name.js';

const kindsIn = (fault: FaultShape): EffectName[] => EFFECTS.filter((kind) => fault[kind] !== undefined);

/** What is wrong with a fault that has the right shape; undefined when all is well. */
export function faultError(fault: FaultShape, known: KnownNodes): FaultError | undefined {
  if (fault.between === undefined) return directedError(fault, known);
  const other = kindsIn(fault).find((kind) => FAULT_TABLE[kind].scope !== 'traffic')
    ?? (['from', 'to', 'container', 'direction'] as const).find((key) => fault[key] !== undefined);
  if (other !== undefined) return { path: [other], problem: `${other} cannot be combined with between` };
  const error = directedError(directed(fault), known);
  const end = ['from', 'to'].indexOf(error?.path[0] as string);
  return error === undefined || end < 0 ? error : { ...error, path: ['between', end, ...error.path.slice(1)] };
}

/** The way there of `between` is read as `from` and `to` are. */
const directed = (fault: FaultShape): FaultShape =>
  (fault.between === undefined ? fault : { ...fault, from: fault.between[0], to: fault.between[1] });

function directedError(fault: FaultShape, known: KnownNodes): FaultError | undefined {
  for (const parameter of Object.keys(PARAMETERS)) {
    if (fault[parameter as keyof FaultShape] === undefined) continue;
    const owners = EFFECTS.filter((kind) => parametersOf(kind).includes(parameter));
    if (owners.every((kind) => fault[kind] === undefined)) {
      return { path: [parameter], problem: `${parameter} belongs to ${owners.join(' or ')}` };
    }
  }
  if (kindsIn(fault).length === 0) {
    return { path: [], problem: `a fault needs a kind; it is one of ${EFFECTS.join(', ')}` };
  }
  if (fault.container !== undefined && fault.to !== undefined) {
    return { path: ['to'], problem: 'to cannot be combined with container; use direction instead' };
  }
  return isolationError(fault) ?? selectorError(fault) ?? parameterError(fault) ?? unknownKind(fault, known)
    ?? leaderError(fault, known) ?? unknownNode(fault, known) ?? containerEndError(fault, known)
    ?? kindError(fault, known) ?? interfaceError(fault, known) ?? switchError(fault, known);
}

function kindError(fault: FaultShape, known: KnownNodes): FaultError | undefined {
  for (const kind of kindsIn(fault)) {
    const row: FaultKindRow = FAULT_TABLE[kind];
    const problem = row.problem?.(valueOf(fault, kind, known), fault, known);
    if (problem !== undefined) return typeof problem === 'string' ? { path: [kind], problem } : problem;
  }
  return undefined;
}

function interfaceError(fault: FaultShape, { underlay }: KnownNodes): FaultError | undefined {
  if (fault.interface === undefined) return undefined;
  const path = ['interface'];
  const isOnUnderlay = kindsIn(fault).some((kind) => ['underlay', 'traffic'].includes(FAULT_TABLE[kind].scope));
  if (!isOnUnderlay || fault.container !== undefined) {
    return { path, problem: 'interface selects traffic between hosts, and has no effect on this fault' };
  }
  const { interfaces = ['eth0'] } = underlay ?? {};
  const unknown = fault.interface.find((name) => !interfaces.includes(name));
  return unknown === undefined ? undefined
    : { path, problem: `no host has the NIC ${JSON.stringify(unknown)}; there are ${choices(interfaces)}` };
}

const UNKNOWN_TO_SWITCHES = ['container', 'interface', 'kind', 'about', 'network', 'plane'] as const;

/** A fault that names a switch strikes frames on its links, and so needs a link to strike on. */
function switchError(fault: FaultShape, known: KnownNodes): FaultError | undefined {
  const switches = new Map(Object.entries(known.underlay?.switches ?? {}));
  const groups = fault.partition ?? [];
  const [from, to] = [expanded(fault.from, known), expanded(fault.to, known)];
  const named = [...from, ...to, ...groups.flat()].find((name) => switches.has(name));
  if (named === undefined) return undefined;
  const other = kindsIn(fault).find((kind) => !['underlay', 'traffic'].includes(FAULT_TABLE[kind].scope))
    ?? UNKNOWN_TO_SWITCHES.find((key) => fault[key] !== undefined);
  if (other !== undefined) return { path: [other], problem: `${other} has no effect on the links of ${named}` };
  const isLinked = (name: string, others: readonly string[]): boolean =>
    switches.get(name)?.some((peer) => others.length === 0 || others.includes(peer)) ?? false;
  const sides = groups.length > 0 ? groups.map((group) => expanded(group, known)) : [from, to];
  const strikes = sides.some((side) =>
    side.some((name) => isLinked(name, sides.filter((each) => each !== side).flat())));
  return strikes ? undefined : { path: [groups.length > 0 ? 'partition' : 'to'],
    problem: `no link joins these ends; ${named} is linked to ${choices(switches.get(named)!)}` };
}

const valueOf = (fault: FaultShape, kind: EffectName, known: KnownNodes): unknown =>
  (FAULT_TABLE[kind].names === 'hosts' ? expanded(fault[kind] as string[], known) : fault[kind]);

function selectorError(fault: FaultShape): FaultError | undefined {
  const kinds = kindsIn(fault);
  const lacking = kinds.find((kind) => FAULT_TABLE[kind].needsContainer && fault.container === undefined);
  if (lacking !== undefined) return { path: [lacking], problem: `${lacking} needs container, such as container: web` };
  const idle = (Object.keys(FAULT_SELECTORS) as FaultSelector[]).find((key) => fault[key] !== undefined
    && kinds.every((kind) => FAULT_TABLE[kind].selectors?.includes(key) === false));
  return idle && { path: [idle], problem: `${idle} has no effect on ${kinds.join(' or ')}` };
}

function parameterError(fault: FaultShape): FaultError | undefined {
  const mode = fault.disk ?? fault.outside;
  if (fault.by !== undefined && mode !== undefined && mode !== 'slow' && kindsIn(fault).length === 1) {
    return { path: ['by'], problem: `by has no effect on ${kindsIn(fault)[0]!}: ${mode}` };
  }
  if (fault['after-file-calls'] === undefined) return undefined;
  if (fault.every !== undefined) return { path: ['every'], problem: 'every cannot be combined with after-file-calls' };
  return fault['power-loss'] === undefined || fault.container !== undefined ? undefined
    : { path: ['after-file-calls'], problem: 'with power-loss, container says whose file calls count' };
}

/** With `isolate`, `from` names containers, which no other kind would understand. */
function isolationError(fault: FaultShape): FaultError | undefined {
  if (fault.isolate === undefined) return undefined;
  const other = (['to', 'container'] as const).find((key) => fault[key] !== undefined)
    ?? (fault.from && kindsIn(fault).find((kind) => kind !== 'isolate'));
  return other && { path: [other], problem: other === 'to' || other === 'container'
    ? `${other} cannot be combined with isolate; name the peers in from, and the way in direction`
    : `${other} cannot be combined with isolate and from; write two faults` };
}

function unknownKind({ kind }: FaultShape, { kinds }: KnownNodes): FaultError | undefined {
  const place = kind?.findIndex((each) => !kinds.includes(recordName(each))) ?? -1;
  if (place < 0) return undefined;
  return { path: ['kind', place],
    problem: `no message ${JSON.stringify(kind![place])}; there are ${kinds.join(', ')}` };
}

function unknownNode(fault: FaultShape, known: KnownNodes): FaultError | undefined {
  const { hosts, place: lab } = known;
  const nodes = [...known.nodes, ...Object.keys(known.underlay?.switches ?? {})];
  type Named = [path: readonly PropertyKey[], names: readonly string[] | undefined, known: readonly string[]];
  const isOfTraffic = kindsIn(fault).every((kind) => FAULT_TABLE[kind].scope === 'traffic');
  const ends = [...nodes, ...[...fault.from ?? [], ...fault.to ?? []].filter((name) =>
    isOfTraffic && kindOfEnd(name, known) === 'container')];
  const named: Named[] = [
    ...(fault.partition ?? []).map((group, place): Named => [['partition', place], group, nodes]),
    [['from'], fault.isolate === undefined ? fault.from : [], ends], [['to'], fault.to, ends],
    ...kindsIn(fault).filter((kind) => FAULT_TABLE[kind].names === 'hosts')
      .map((kind): Named => [[kind], fault[kind] as string[], hosts]),
  ];
  for (const [path, names = [], there] of named) {
    const place = names.findIndex((name) => name !== ALL && !there.includes(name) && !hostsOfSite(name, known)?.length
      && groupOfLeader(name) === undefined);
    if (place >= 0 && hostsOfSite(names[place]!, known) !== undefined) {
      return { path: [...path, place],
        problem: `no host has its eth0 in ${names[place]!}; select its traffic by interface or address` };
    }
    if (place >= 0) {
      return { path: [...path, place],
        problem: `no host ${JSON.stringify(names[place])} in ${lab}; there are ${choices(there)}` };
    }
  }
  return undefined;
}

/** Containers in `from` and `to` put a fault at their veths. */
function containerEndError(fault: FaultShape, known: KnownNodes): FaultError | undefined {
  const ends = fault.isolate === undefined ? [...fault.from ?? [], ...fault.to ?? []] : [];
  const container = ends.find((name) => kindOfEnd(name, known) === 'container');
  if (container === undefined) return undefined;
  const node = ends.find((name) => kindOfEnd(name, known) === 'node');
  if (node !== undefined) {
    return { path: ['to'], problem: `${fault.between ? 'the ends' : 'from and to'} are both hosts or both containers, `
      + `unlike ${node} and ${container}` };
  }
  const key = (['container', 'direction', 'interface'] as const).find((each) => fault[each] !== undefined);
  return key && { path: [key], problem: `${key} cannot be combined with containers in from or to` };
}

/** How long a fault without flaw lasts; undefined until it is lifted. */
export function lengthOf(fault: FaultShape, known: KnownNodes): number | undefined {
  const lengths = kindsIn(fault).flatMap((kind) =>
    (FAULT_TABLE[kind] as FaultKindRow).lengthNs?.(fault[kind], fault, known) ?? []).concat(fault.for ?? []);
  return lengths.length === 0 ? undefined : Math.min(...lengths);
}

/** The rules of a fault without flaw; their ids are `name`, or begin with it. */
export function rulesOf(written: FaultShape, name: string, known: KnownNodes): FaultRule[] {
  const fault = directed(written);
  const returns = fault.between ? returnsOf({ from: fault.from!, to: fault.to! }, known) : [];
  const inScope = (scope: FaultScope, traffic: TrafficMatch): FaultRule[] => kindsIn(fault).flatMap((kind) => {
    const row: FaultKindRow = FAULT_TABLE[kind];
    if (row.scope !== scope) return [];
    // A rule with ends of its own, as that of a replay, has its way back already.
    const bothWays = (rule: PartialRule): PartialRule[] => (rule.from ? [rule]
      : [rule, ...returns.map((ends, turn) => ({ ...rule, ...ends, id: `${rule.id ?? kind}-back${turn || ''}` }))]);
    const rules = row.rules(valueOf(fault, kind, known), fault, known).flatMap(bothWays);
    return rules.map((rule) => ({ id: `${name}/${rule.id ?? kind}`,
      from: expanded(rule.from ?? fault.from, known), to: expanded(rule.to ?? fault.to, known), traffic,
      chancePpm: rule.chancePpm ?? fault.chance ?? ALWAYS_PPM, count: rule.count ?? fault.times ?? 0, until: NEVER,
      effect: rule.effect, ...(rule.inside === undefined ? {} : { inside: rule.inside }) }));
  });
  const traffic = trafficOf(fault);
  // A replay has rules for hosts and containers too.
  const ofTraffic = inScope('traffic', traffic);
  const onMachines = ofTraffic.filter((rule) => !isAboutTraffic(rule))
    .map((rule) => ({ ...rule, traffic: {}, chancePpm: ALWAYS_PPM, count: 0 }));
  const onTraffic = ofTraffic.filter(isAboutTraffic).flatMap((rule) => atEnds(rule, known));
  const atVeths = fault.container?.flatMap((container, index) => onTraffic.map((rule) =>
    ({ ...rule, id: index === 0 ? rule.id : `${rule.id}-${index + 1}`, inside: insideOf(fault, container) })));
  const rules = [...inScope('underlay', traffic), ...(atVeths ?? onTraffic), ...inScope('veth', traffic),
    ...onMachines, ...inScope('host', {}), ...inScope('dns', {})];
  return rules.length === 1 ? [{ ...rules[0]!, id: name }] : rules;
}

function trafficOf(fault: FaultShape): TrafficMatch {
  const { plane, protocol, port, address, network, about, opening } = fault;
  const least = fault['larger-than'];
  const most = fault['smaller-than'];
  return {
    ...(fault.kind === undefined ? {} : { kinds: fault.kind.map(recordName) }),
    ...(plane === undefined ? {} : { plane }), ...(protocol === undefined ? {} : { protocol }),
    ...(port === undefined ? {} : { ports: port }), ...(address === undefined ? {} : { subnets: address }),
    ...(network === undefined ? {} : { networks: network }), ...(about === undefined ? {} : { about }),
    ...(fault.interface === undefined ? {} : { interfaces: fault.interface }),
    ...(opening === undefined ? {} : { opening }),
    ...(least === undefined ? {} : { bytesLeast: least + 1 }), ...(most === undefined ? {} : { bytesMost: most - 1 }),
  };
}

function insideOf(fault: FaultShape, container: string): InsideMatch {
  return { container, network: fault.network?.[0] ?? '', direction: fault.direction ?? 'both' };
}
