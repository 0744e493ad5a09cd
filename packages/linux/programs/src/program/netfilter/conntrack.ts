// conntrack of conntrack-tools 1.4.7: lists, counts and deletes a namespace's tracked flows.

import { type FlowRow, PROTOCOL_NAMES, type Tuple } from '@netreel/kernel';
import { type Sys, flowLine } from '@netreel/process';
import { type Address, parseAddress } from '@netreel/wire';
import { type ParsedOptions, parseOptions } from '../../usage.js';

const NAME = 'conntrack v1.4.7 (conntrack-tools)';
/** Options that have no letter get a digit here. */
const LONG: Readonly<Record<string, string>> = {
  'dump': 'L',
  'delete': 'D',
  'flush': 'F',
  'count': 'C',
  'stats': 'S',
  'version': 'V',
  'src': 's',
  'orig-src': 's',
  'dst': 'd',
  'orig-dst': 'd',
  'reply-src': 'r',
  'reply-dst': 'q',
  'proto': 'p',
  'protonum': 'p',
  'family': 'f',
  'output': 'o',
  'src-nat': 'n',
  'dst-nat': 'g',
  'any-nat': 'j',
  'sport': '1',
  'orig-port-src': '1',
  'dport': '2',
  'orig-port-dst': '2',
  'reply-port-src': '3',
  'reply-port-dst': '4',
  'state': '5',
};
/** By option: the direction and the field that it selects by. */
const FIELDS: Readonly<Record<string, readonly ['original' | 'reply', keyof Tuple]>> = {
  s: ['original', 'source'],
  d: ['original', 'target'],
  r: ['reply', 'source'],
  q: ['reply', 'target'],
  p: ['original', 'protocol'],
  1: ['original', 'sourcePort'],
  2: ['original', 'targetPort'],
  3: ['reply', 'sourcePort'],
  4: ['reply', 'targetPort'],
};

type Selector = (row: FlowRow) => boolean;

export function conntrack(sys: Sys, argv: readonly string[]): number {
  const say = (text: string, exitCode: number): number => {
    sys.stderr(`${NAME}: ${text}\n`);
    if (exitCode === 2) sys.stderr("Try `conntrack -h' or 'conntrack --help' for more information.\n");
    return exitCode;
  };
  const options = parseOptions(argv, 'LDFCSVngj', 'sdrqpfo12345', true, LONG);
  const verbs = typeof options === 'string' ? [] : [...'LDFCSV'].filter((letter) => options.flags.has(letter));
  if (
    typeof options === 'string'
    || verbs.length !== 1
    || options.rest.some((word) => word !== 'conntrack')
    || (options.values.get('o') ?? 'extended') !== 'extended'
  ) {
    return say(`"${argv.slice(1).join(' ')}" is not simulated; -L, -D, -F, -C and -S are`, 2);
  }
  const [verb] = verbs;
  const selects = selectorOf(options);
  if (typeof selects === 'string') return say(selects, 2);
  const { net } = sys;
  if (verb !== 'V' && net.filter === undefined) {
    return say('Operation failed: sorry, you must be root or get CAP_NET_ADMIN capability to do this', 1);
  }
  if (verb === 'S') {
    const { dropped = 0, earlyDropped = 0 } = net.gauges.flows() ?? {};
    sys.stdout(
      `cpu=0   \tfound=0 invalid=0 insert=0 insert_failed=0 drop=${dropped} early_drop=${earlyDropped} error=0 `
        + 'search_restart=0 \n',
    );
    return 0;
  }
  const rows = [...(net.filter?.()?.flows.values() ?? [])].filter(selects);
  if (verb === 'V' || verb === 'C') {
    sys.stdout(`${verb === 'V' ? NAME : rows.length}\n`);
    return 0;
  }
  if (verb !== 'F') for (const row of rows) sys.stdout(`${flowLine(net, row, options.values.has('o'))} use=1\n`);
  if (verb === 'L') return say(`${rows.length} flow entries have been shown.`, 0);
  net.control?.typed.deleteFlows(net.netns, selects);
  return verb === 'F'
    ? say('connection tracking table has been emptied.', 0)
    : say(`${rows.length} flow entries have been deleted.`, rows.length === 0 ? 1 : 0);
}

/** A string is a complaint. */
function selectorOf({ values, flags }: ParsedOptions): Selector | string {
  const tests: Selector[] = [];
  for (const [option, text] of values) {
    const [direction, field] = FIELDS[option] ?? [];
    if (direction === undefined || field === undefined) continue;
    const isPort = field.endsWith('Port');
    const number = /^\d{1,5}$/.test(text) ? Number(text) : undefined;
    const value: Address | undefined = isPort
      ? number
      : option === 'p'
        ? (PROTOCOL_NAMES.get(text.toLowerCase()) ?? number)
        : parseAddress(text);
    if (isPort && !values.has('p')) {
      return `unknown option \`--${Object.keys(LONG).find((name) => LONG[name] === option)!}'`;
    }
    if (value === undefined) {
      return option === 'p'
        ? `\`${text}' unsupported protocol`
        : `Invalid ${isPort ? 'port' : 'IP address'} \`${text}'`;
    }
    tests.push((row) => row[direction][field] === value);
  }
  const [family, state] = [values.get('f'), values.get('5')];
  if (family !== undefined && !/^ipv[46]$/.test(family)) return `\`${family}' unsupported protocol`;
  const isSnat: Selector = ({ original, reply }) => original.source !== reply.target;
  const isDnat: Selector = ({ original, reply }) => original.target !== reply.source;
  return (row) =>
    tests.every((test) => test(row))
    && (state ?? row.state) === row.state
    && (family === undefined || (family === 'ipv4') === (typeof row.original.source === 'number'))
    && (!flags.has('n') || isSnat(row))
    && (!flags.has('g') || isDnat(row))
    && (!flags.has('j') || isSnat(row) || isDnat(row));
}
