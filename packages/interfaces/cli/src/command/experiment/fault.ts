// netreel fault: faults of the live lab. What a scenario writes as `{ loss: 10%, from: host1 }` is typed as
// `--loss 10% --from host1`.

import { readHistoryFile } from '@netreel/network-history';
import { wallClock } from '@netreel/runtime';
import { RandomStream } from '@netreel/sim';
import type { Command } from 'commander';
import { parse } from 'yaml';
import { z } from 'zod';
import { EXIT, UserError } from '@netreel/errors';
import {
  type FaultError,
  type FaultShape,
  type KnownNodes,
  caveatsOfReplay,
  draw,
  faultError,
  faultShape,
  faultStepOf,
  historyLookup,
  isFlag,
  kindOfEnd,
  knownOf,
  problemsOf,
} from '@netreel/scenario';
import { type FaultRequest, type LabState, hasContainer, inventoryOf, mustFindLab, needsInventory,
  withNames, orderControl, queryControl } from '@netreel/lab';
import type { CommandContext } from '../context.js';

export function addFaultOptions(add: Command): void {
  for (const [key, shape] of Object.entries(faultShape.shape)) {
    // A live lab has no verdict.
    if (key === 'optional') continue;
    // What may be left out has its description on what it is when it is there.
    const inner = shape instanceof z.ZodOptional ? shape.unwrap() as z.ZodType : shape;
    add.option(`--${key}${isFlag(inner) ? '' : ' <value>'}`, shape.description ?? inner.description ?? '');
  }
}

export async function addFault(context: CommandContext, command: Command,
  options: Readonly<Record<string, string | true>>): Promise<void> {
  const state = await mustFindLab(context.paths, context.notice);
  const nodes = liveKnown(state);
  // Which lab is meant is no part of the fault.
  const about = command.options.filter(({ long }) => long !== '--name');
  const written = Object.fromEntries(about.flatMap((option): [string, unknown][] => {
    const value = options[option.attributeName()];
    return value === undefined ? []
      : [[option.long!.slice(2), drawn(option.long!, valueOf(option.long!, value), nodes.hosts)]];
  }));
  const ends = ['from', 'to', 'between'].map((key) => written[key] ?? []).flat(2);
  const hasOtherEnds = 'replay' in written || ends.some((name) => kindOfEnd(String(name), nodes) === undefined);
  const inventory = hasOtherEnds ? await inventoryOf(state) : undefined;
  const others = 'replay' in written ? (await import('@netreel/share')).recordedHistories(context.paths) : undefined;
  const known = { ...nodes, historyOf: historyLookup((file) => readHistoryFile(file, others)),
    mayBeContainer: (name: string) => hasContainer(inventory ?? [], name) };
  const read = readFault(written, known);
  const fault = !needsInventory(read) ? read
    : unflawed(withNames(read, inventory ?? await inventoryOf(state)));
  const name = fault.id ?? await freeName(state, Object.keys(written)[0]!);
  const { rules, forNs } = faultStepOf(fault, name, known);
  const { replay, values } = written;
  if (typeof replay === 'string') caveatsOfReplay(replay, values, known).forEach(context.notice);
  await wishFaults(context, { add: { name, rules, ...(forNs !== undefined && { forNs }) } });
}

/** The first of `delay`, `delay-2` and so on that no active fault has. */
async function freeName({ control }: LabState, wish: string): Promise<string> {
  const { faults = [] } = await queryControl(control, { do: 'status' }) ?? {};
  let name = wish;
  for (let number = 2; faults.some((fault) => fault.name === name); number++) name = `${wish}-${number}`;
  return name;
}

/** A fault as it was typed; a user's mistake names the option. */
export function readFault(written: Readonly<Record<string, unknown>>, known: KnownNodes): FaultShape {
  const read = faultShape.safeParse(written);
  if (!read.success) {
    const [first] = problemsOf(read.error.issues, faultShape, written);
    throw new UserError(EXIT.wrong, `--${String(first!.at[0] ?? 'loss')}: ${first!.problem}`);
  }
  return unflawed(faultError(read.data, known) ?? read.data);
}

function unflawed(found: FaultShape | FaultError): FaultShape {
  if (!('problem' in found)) return found;
  const { path, problem } = found;
  throw new UserError(EXIT.wrong, path.length === 0 ? problem : `--${String(path[0])}: ${problem}`);
}

/** What faults of a live lab may name. */
export function liveKnown({ hosts, nodes, outside = [], underlay }:
Pick<LabState, 'hosts' | 'nodes' | 'outside' | 'underlay'>): KnownNodes {
  return { ...knownOf(Object.keys(hosts)), nodes, outside, underlay, place: 'this lab' };
}

/**
 * As in a scenario. Lists may be written with commas alone, groups with a bar between: `host1 | host2, host3`. Without
 * a bar each host is alone. `--map` also takes `eu=host1,us=host2`.
 */
function valueOf(option: string, text: string | true): unknown {
  if (text === true || option === '--replay') return text;
  if (option === '--map' && text.includes('=')) {
    return Object.fromEntries(text.split(',').map((pair) => pair.trim().split('=')));
  }
  if (['--partition', '--between'].includes(option) && !text.includes('[')) {
    return text.split(text.includes('|') ? '|' : ',').map((group) => group.split(',').map((name) => name.trim()));
  }
  try {
    const value: unknown = parse(text);
    return typeof value === 'string' && value.includes(',') ? value.split(',').map((each) => each.trim()) : value;
  } catch {
    return text;
  }
}

/** `random: 2 of hosts`, as in a scenario; here it is other ones each time, and the answer says which. */
function drawn(option: string, value: unknown, hosts: readonly string[]): unknown {
  if (typeof value !== 'object' || value === null || !('random' in value)) return value;
  const found = draw(value.random, new RandomStream(Date.parse(wallClock.date()), option), hosts);
  if ('problem' in found) throw new UserError(EXIT.wrong, `${option}: ${found.problem}`);
  return found.value;
}

export async function wishFaults(context: CommandContext, faults: FaultRequest): Promise<void> {
  const state = await mustFindLab(context.paths, context.notice);
  const table = await orderControl(state.control, { do: 'fault', faults }).catch((error: unknown) => {
    const isPending = error instanceof UserError && error.exit === EXIT.unreachable;
    throw isPending ? new UserError(error.exit, `${error.message}; the command may still take effect`) : error;
  });
  context.out(`${table}\n`);
}
