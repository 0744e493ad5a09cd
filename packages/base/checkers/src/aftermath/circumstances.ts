// What happened in a lab beside one workload. A scenario and a test of the library both describe it in these terms.

import type { Span } from '../evidence.js';
import type { ClientHistory } from '../history.js';

export interface Circumstances {
  readonly source: DataSource;
  readonly faults: readonly Span[];
  readonly commands: readonly TypedCommand[];
  /** When containers ended that their restart policies started again. */
  readonly crashes: readonly number[];
  readonly otherWorkloads: readonly { readonly history: ClientHistory; readonly source: DataSource }[];
}

/** Where a workload finds its data. */
export interface DataSource {
  /** Equal for workloads that send the same reads from the same place. Absent for the functions of a test. */
  readonly identity?: string;
  /** The word by which its operations name their key, table or path. It may hold `$key`. */
  readonly name?: string;
  /** How long a replica may lag. */
  readonly recoverNs: number;
}

export interface TypedCommand extends Span {
  readonly line: string;
  /** Such as `step 6`. */
  readonly label: string;
  /** It stands under `meanwhile`, where a search puts its faults. */
  readonly isInjected?: boolean;
}

const DOCKER_OBJECT = String.raw`(?:[ -]compose\b[^;&|]*?| container| network| service| stack| node| swarm)?`;
const DOCKER_VERB = 'kill|stop|start|restart|pause|unpause|rm|down|up|deploy|connect|disconnect|update|scale|leave';
const HOST_TOOL = 'kill|pkill|killall|reboot|systemctl|ip6?tables|nft|tc|ip (?:link|route)';
const DISTURBANCE = new RegExp(String.raw`\bdocker${DOCKER_OBJECT} (?:${DOCKER_VERB})\b|\b(?:${HOST_TOOL})\b`);
const VOLUME_REMOVAL = /\bdocker(?: volume (?:rm|remove|prune)|[ -]compose\b[^;&|]* down\b[^;&|]* (?:-v|--volumes))\b/;

/** Whether a command stops or starts programs, or changes the network, as a fault does. */
export const disturbs = (line: string): boolean => DISTURBANCE.test(line);

export const removesVolume = (line: string): boolean => VOLUME_REMOVAL.test(line);

export const meet = (one: Span, other: Span): boolean => one.from <= other.until && one.until >= other.from;

/** The names and keywords of a command or an operation, with their placeholders. */
export const wordsOf = (text: string): string[] => text.replace(/\$\{(\w+)\}/g, '$$$1').match(/[\w$:]+/g) ?? [];
