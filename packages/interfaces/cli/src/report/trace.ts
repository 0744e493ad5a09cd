// A trace as text: the verdict and its cause, and then one labelled line for each fact.

import type { Trace } from '@netreel/lab';
import { type Branch, type DeadRules, type Hop, type Surprise, type TracedFix, listOf } from '@netreel/reach';
import { MILLISECOND, type Sign, formatTime } from '@netreel/sim';
import { timeOfDay } from './time-of-day.js';

export type Row = readonly [label: string, text: string];

const UNTRIED = 'no, a trial cannot make this change';
const BRANCHES_SHOWN = 4;
const CONNECTIONS_SHOWN = 4;
const SIGNS_SHOWN = 3;

/** With `beganMs`, the real time of the run's start, moments are times of day. */
export function traceText(trace: Trace, beganMs?: number): string {
  const timeOf = (at: number): string =>
    beganMs === undefined ? formatTime(at) : timeOfDay(beganMs + at / MILLISECOND, [beganMs + trace.at / MILLISECOND]);
  const { since, fixes, caveats, path } = trace;
  const shown = [...path]
    .sort((a, b) => Number(a.state === 'open') - Number(b.state === 'open'))
    .slice(0, BRANCHES_SHOWN);
  const command = since?.because ? `, after ${since.because}` : '';
  const rows: Row[] = [
    ...(trace.success === null ? [] : [['proof', trace.success] as const]),
    ...signRows(trace.signs, trace.cause),
    ...signRows(trace.hints, null, 'hint'),
    ...nameRows(trace),
    ...shown.flatMap((branch) => branchRows(branch, path.length > 1)),
    ...(path.length > shown.length
      ? [['more', `${path.length - shown.length} further paths, which --json has`] as const]
      : []),
    ...trace.onward.flatMap(({ from, target, state, verdict, path: branches }): Row[] => [
      ['then', `${from} → ${target}: ${state}${verdict === 'unconfirmed' ? ' in the clone' : ''}`],
      ...branches
        .filter((branch) => branch.state !== 'open')
        .slice(0, 1)
        .flatMap((branch) => branchRows(branch, false)),
    ]),
    ...(since === null ? [] : [['since', `${timeOf(since.at)}: ${since.event}${command}`] as const]),
    ...fixes.flatMap((fix, place) => fixRows(fix.from ?? trace.from, fix, fixes.slice(0, place))),
    ...caveats.map((text): Row => ['note', text]),
  ];
  const warnings = trace.warnings.map(({ text, advice, fix }) =>
    fix ? deadRulesText({ text, fix }) : withRows(`! ${text}`, [['fix', advice]]),
  );
  return withRows(headline(trace), rows) + warnings.join('');
}

/** The sentence of a sign that `cause` has told is not repeated. */
export function signRows(signs: readonly Sign[], cause: Trace['cause'], label = 'sign'): Row[] {
  const rows = signs
    .slice(0, SIGNS_SHOWN)
    .flatMap(({ text, command, causes = [] }): Row[] => [
      ...(cause?.text.includes(text) ? [] : [[label, text] as const]),
      ...(command === undefined ? [] : [['look', `on ${command.host}: ${command.line}`] as const]),
      ...causes.map((each, place): Row => [place === 0 ? 'likely' : 'or', each]),
    ]);
  return [...new Map(rows.map((row) => [row[1], row])).values()];
}

export function withRows(head: string, rows: readonly Row[]): string {
  return [head, ...rows.map(([label, text]) => `  ${label.padEnd(6)} ${text}`), ''].join('\n');
}

/** A list that is cut short must still show the internet. */
function sendersText(names: readonly string[]): string {
  const text = listOf(names);
  return names.includes('outside') && !/\boutside\b/.test(text) ? listOf(['outside', ...names]) : text;
}

function headline({ from, target, protocol, state, verdict, cause, path, onward }: Trace): string {
  const verb = { tcp: 'connect to', udp: 'reach', ping: 'ping' }[protocol];
  const failing = path.filter((branch) => branch.state !== 'open').length;
  const failsOnward = failing < path.length && onward.some((each) => each.state !== 'open' && each.from !== from);
  if (cause !== null && cause.id !== 'proxy-variable' && failsOnward) {
    const reached = `the request of ${from} for ${target} reaches ${onward[0]!.from}`;
    return `${state === 'unknown' ? '?' : '✗'} ${reached}, but ${cause.text}`;
  }
  switch (state) {
    case 'open':
      return verdict === 'working'
        ? `✓ ${from} can ${verb} ${target}`
        : `○ nothing in the clone blocks ${from} → ${target}, and it was not seen working`;
    case 'closed':
      return `✗ ${from} cannot ${verb} ${target}: ${cause!.text}`;
    case 'unknown':
      if (cause!.id === 'server-sign') return `? ${from} → ${target} is in trouble on the server: ${cause!.text}`;
      return `? the lab cannot tell whether ${from} can ${verb} ${target}: ${cause!.text}`;
    case 'partial':
      return (
        `✗ ${from} cannot always ${verb} `
        + `${target}${path.length > 1 ? `, ${failing} of ${path.length} paths fail` : ''}: ${cause!.text}`
      );
  }
}

function nameRows({ target, protocol, resolvedBy, path }: Trace): Row[] {
  if (resolvedBy === null) return [];
  const withoutPort = (text: string): string =>
    protocol === 'ping' ? text : text.replace(/^\[?(.*?)\]?:\d+(\/udp)?$/, '$1');
  const addresses = path.map(
    ({ address, network }) => `${withoutPort(address)}${network === undefined ? '' : ` on ${network}`}`,
  );
  return [['name', `${withoutPort(target)} is ${listOf(addresses)}, by ${resolvedBy}`]];
}

function branchRows(
  { address, server, state, there, back, end, clientAddress, mtu }: Branch,
  isOneOfSeveral: boolean,
): Row[] {
  const ending = (isReply: boolean): string[] => (end?.isReply === isReply ? [`${endingOf(end)} ${end.place}`] : []);
  const way = (hops: readonly Hop[], isReply: boolean): string =>
    [hopsText(hops, !isReply), ...ending(isReply)].filter(Boolean).join(': ');
  const isMirrored = end === undefined && hopsText([...back].reverse(), false) === hopsText(there, false);
  const facts = [
    ...(clientAddress === undefined ? [] : [`${server!} sees the client as ${clientAddress}`]),
    ...(mtu === undefined ? [] : [`the path's MTU is ${mtu}`]),
  ];
  return [
    ...(isOneOfSeveral
      ? [['path', `${address}${server === undefined ? '' : ` to ${server}`}: ${state}`] as const]
      : []),
    ['there', way(there, false)],
    ...(back.length === 0 && end?.isReply !== true
      ? []
      : [['back', isMirrored ? 'the same path' : way(back, true)] as const]),
    ...(facts.length === 0 ? [] : [['seen', facts.join(', and ')] as const]),
  ];
}

const endingOf = ({ reason, isLargeOnly }: NonNullable<Branch['end']>): string =>
  isLargeOnly ? 'large packets end at' : reason === 'port-unreachable' ? 'refused by' : 'ends at';

/** `showsNat`: a hop says where NAT, a balancer or a proxy has given the packet another target. */
function hopsText(hops: readonly Hop[], showsNat: boolean): string {
  return hops
    .map(({ place, target }, index) =>
      showsNat && index > 0 && target !== hops[index - 1]!.target ? `${place} (now to ${target})` : place,
    )
    .filter((text, index) => text !== hops[index + 1]?.place)
    .join(' → ');
}

export function fixRows(from: string, fix: TracedFix, earlier: readonly TracedFix[]): Row[] {
  const { tried, after } = fix;
  const isAlternative = earlier.some((each) => each.after === after) && earlier.at(-1)!.after >= after;
  const rows: Row[] = [
    ...wordRows(isAlternative ? 'or' : 'fix', fix),
    ['tried', tried === null ? UNTRIED : trialText(from, tried)],
  ];
  if (tried?.recreated === undefined) return rows;
  const { containers, obstacle } = tried.recreated;
  const when = `with other addresses for ${listOf(containers)}, as after a recreation or a reboot`;
  return [...rows, ['', obstacle === null ? `It holds ${when}` : `It fails ${when}: ${obstacle.text}`]];
}

export function wordRows(label: string, { text, command, compose, keep }: Omit<TracedFix, 'tried' | 'after'>): Row[] {
  const yaml =
    compose === undefined ? [] : ['in Compose, merge in:', ...compose.split('\n').map((line) => `  ${line}`)];
  return [
    [label, text],
    ...(command === undefined ? [] : [['', `on ${command.host}: ${command.line}`] as const]),
    ...yaml.map((line): Row => ['', line]),
    ...(keep === undefined ? [] : [['keep', keep] as const]),
  ];
}

export const deadRulesText = ({ text, fix }: Pick<DeadRules, 'text' | 'fix'>): string =>
  withRows(`! ${text}`, fix.tried === null ? wordRows('advice', fix) : fixRows('', fix, []));

export function surpriseText({ text, fix }: Surprise): string {
  const open = fix.tried?.stillOpen.map(({ from, address }) => `${from} at ${address}`);
  const trial =
    open === undefined
      ? UNTRIED
      : open.length === 0
        ? 'the port is then closed to outside and neighbour'
        : `the port is still not closed to ${listOf(open)}`;
  return withRows(`! ${text}`, [...wordRows('fix', fix), ['tried', trial]]);
}

function trialText(from: string, { state, next, opens, closes }: NonNullable<TracedFix['tried']>): string {
  if (next !== null)
    return `${state === 'unknown' ? 'then the lab cannot tell' : 'a further obstacle lies behind it'}: ${next.text}`;
  if (opens === null || closes === null)
    return `${from} then gets through; the lab is too large to survey what else changes`;
  const changes = Object.entries({ opens, closes })
    .filter(([, connections]) => connections.length > 0)
    .map(([verb, connections]) => {
      const ports = [...new Set(connections.map(({ to, port }) => `${to} ${port}`))];
      const texts = ports.map(
        (label) =>
          `${label} for `
          + `${sendersText(connections.filter(({ to, port }) => `${to} ${port}` === label).map((each) => each.from))}`,
      );
      const more = texts.length > CONNECTIONS_SHOWN ? `; and ${texts.length - CONNECTIONS_SHOWN} more ports` : '';
      return `It ${state === 'closed' ? '' : 'also '}${verb} ${texts.slice(0, CONNECTIONS_SHOWN).join('; ')}${more}`;
    });
  if (state === 'closed') return changes.join('. ') || 'No listening port opens or closes';
  return [
    `${from} then gets through`,
    ...(changes.length === 0 ? ['No other listening port opens or closes'] : changes),
  ].join('. ');
}
