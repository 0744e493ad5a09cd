// Rules in DOCKER-USER that no packet meets, now or after a reboot, and the ports that they would close.

import { HOST_NETNS } from '@netreel/host';
import { type ChainRow, type IpVersion, tableKey } from '@netreel/kernel';
import type { SimTime } from '@netreel/sim';
import { type ShellLine, joinShell, sh } from '@netreel/text';
import type { LabFold } from '@netreel/views';
import { familyOf, hasUfw, hostFilter, usesNftables } from './explain/backend.js';
import type { Fix } from './explain/cause.js';
import { KEEP_RULE, commandFix } from './explain/fixes.js';
import { Scene, listOf } from './explain/scene.js';
import { dropFix } from './fix/closing.js';
import { OWN_TABLE, keepOwnTable, nftOwnLine } from './fix/nft-lines.js';
import { nftRulesOf } from './fix/nft-translation.js';
import type { Connection, TraceCause, TracedFix } from './fix/trials.js';
import { type ReachCell, type ReachMatrix, type ReachState, portLabel, reachChanges } from './matrix.js';
import { surveyCopy } from './survey.js';
import { RestoredLab } from './trace/restored-lab.js';

export interface DeadRules extends TraceCause {
  readonly host: string;
  /** What is open without the rules, and closed with them. */
  readonly open: readonly Connection[];
  readonly fix: TracedFix;
}

interface UserChain {
  readonly node: number;
  readonly version: IpVersion;
  readonly chain: ChainRow;
  /** The former backend's jump is still there. */
  readonly isCalled: boolean;
}

const CHAIN = 'DOCKER-USER';
const MIGRATED = 'migrated';
const STRANGERS = ['outside', 'neighbour'];
/** In a larger lab only strangers send. */
const SENDERS_MAX = 60;

/** `tables` gives copies of those that `scene` shows. Only a host with such rules costs any probes. */
export function deadRulesIn(scene: Scene, tables: () => LabFold, at: SimTime, hosts?: readonly string[]): DeadRules[] {
  return scene.fold
    .hosts()
    .filter(({ name }) => hosts?.includes(name) ?? true)
    .flatMap(({ node }) => ([4, 6] as const).flatMap((version) => userChainOf(scene, node, version) ?? []))
    .flatMap((found) => examine(found, scene, tables, at) ?? []);
}

function userChainOf(scene: Scene, node: number, version: IpVersion): UserChain | undefined {
  const chains = hostFilter(scene, node)?.tables.get(tableKey(version, 'filter'));
  const chain = chains?.get(CHAIN);
  if (chain === undefined || chain.rules.every(({ jump }) => jump === 'RETURN')) return undefined;
  const callers = [...chains!.values()].filter(({ rules }) => rules.some(({ jump }) => jump === CHAIN));
  if (callers.length === 0) return { node, version, chain, isCalled: false };
  const isLeftOver = usesNftables(scene, node) && callers.every(({ name }) => name === 'FORWARD');
  return isLeftOver ? { node, version, chain, isCalled: true } : undefined;
}

function examine(found: UserChain, scene: Scene, tables: () => LabFold, at: SimTime): DeadRules | undefined {
  const { node, version, isCalled } = found;
  const host = scene.nodeName(node);
  const tool = version === 4 ? 'iptables' : 'ip6tables';
  const jump = sh`${tool} -I FORWARD -j ${CHAIN}`;
  // A reboot also ends the policy that the former backend has set.
  const reboot = [sh`${tool} -D FORWARD -j ${CHAIN}`, !hasUfw(scene, node) && sh`${tool} -P FORWARD ACCEPT`];
  const survey = (line?: ShellLine): ReachMatrix | undefined => {
    const lab = RestoredLab.of(tables(), at);
    if (isCalled) lab.type(node, joinShell('; ', reboot));
    if (line !== undefined && lab.type(node, line) !== 0) return undefined;
    const to = scene.containers.filter(({ netns }) => netns !== HOST_NETNS).map(({ name }) => name);
    return { at, ...surveyCopy(lab, { to, from: scene.residents.length > SENDERS_MAX ? STRANGERS : undefined }) };
  };
  const without = scene.kernel(node)!.netns.size > 0 ? survey() : undefined;
  const called = without && survey(jump);
  if (without === undefined || called === undefined) return undefined;
  const cells = closedIn(without, called);
  const ownTable = hostFilter(scene, node)!.nftables?.get(`${familyOf(version)} ${OWN_TABLE}`);
  if (cells.length === 0 && ownTable?.[version].bases.some(({ chain }) => chain.nft?.chain === MIGRATED))
    return undefined;
  const { change: _change, ...words } = usesNftables(scene, node)
    ? migration(found, scene, cells)
    : commandFix(scene, node, 'call the chain again', jump, KEEP_RULE);
  const mended = words.command && survey(words.command.line);
  const tried = mended && {
    state: 'closed' as const,
    next: null,
    opens: closedIn(mended, without).map(connectionOf),
    closes: closedIn(without, mended).map(connectionOf),
  };
  return {
    id: 'docker-user-unused',
    text: [sentenceOf(found, scene), ...consequencesOf(cells, closedIn(without, called, 'unknown'), isCalled)].join(
      '. ',
    ),
    host,
    open: cells.map(connectionOf),
    fix: { ...words, tried: tried ?? null, after: 0 },
  };
}

/** The cells that are open in the first survey, and have that state in the second. Machines come first. */
const closedIn = (first: ReachMatrix, second: ReachMatrix, state: ReachState = 'closed'): ReachCell[] =>
  reachChanges(second, first)
    .filter(({ before, after }) => before === state && after === 'open')
    .map(({ cell }) => cell)
    .reverse();

const connectionOf = (cell: ReachCell): Connection => ({ from: cell.from, to: cell.to, port: portLabel(cell) });

function sentenceOf({ node, version, isCalled }: UserChain, scene: Scene): string {
  const rules = `the rules in ${version === 6 ? "ip6tables' " : ''}${CHAIN} of ${scene.nodeName(node)}`;
  if (isCalled)
    return `${rules} work only by a jump that Docker's nftables backend does not write again after a reboot`;
  const reason = usesNftables(scene, node) ? "Docker's nftables backend does not use" : 'no rule jumps to';
  return `${rules} have no effect, as ${reason} that chain`;
}

function consequencesOf(closed: readonly ReachCell[], unknown: readonly ReachCell[], isCalled: boolean): string[] {
  if (closed.length + unknown.length === 0) return ['No probe shows a port that they close'];
  const sentence = (start: string, cells: readonly ReachCell[]): string[] => {
    const ports = cells.map((cell) => `${cell.to} ${portLabel(cell)}`);
    return cells.length === 0 ? [] : [`${start} ${listOf(ports, 8)} to ${listOf(cells.map(({ from }) => from))}`];
  };
  return [
    ...sentence(isCalled ? 'Only they close' : 'They would close', closed),
    ...sentence('One that is not simulated may close', unknown),
  ];
}

/** Answers pass first: a rule that drops all from a link would now cut off the containers' own connections. */
function migration({ node, version, chain }: UserChain, scene: Scene, cells: readonly ReachCell[]): Fix {
  const rules = nftRulesOf(chain.rules, version);
  const keep = keepOwnTable(version);
  if (rules !== undefined) {
    const line = nftOwnLine(version, 'forward', ['ct state established,related accept', ...rules], MIGRATED);
    const remark = chain.rules.some(({ jump }) => jump === 'ACCEPT')
      ? "; an accept there opens nothing that Docker's table drops, which takes a mark and bridge-accept-fwmark"
      : '';
    return commandFix(scene, node, `give the rules a table of nftables, in which answers pass${remark}`, line, keep);
  }
  const advice = 'rewrite the rules in a forward chain of your own table of nftables';
  const drops = cells
    .filter(({ from }) => from === 'outside')
    .flatMap((cell) => dropFix(scene, cell).command?.line ?? []);
  if (drops.length === 0) return { text: advice };
  const purpose = `${advice}; until then, close these ports to all other machines, also to those that the rules admit`;
  return commandFix(scene, node, purpose, joinShell(' && ', [...new Set(drops)]), keep);
}
