// What a row of the table of fault kinds consists of.

import type { FaultEffect, FaultRule, PackedSeries } from '@netreel/host';
import type { Cidr } from '@netreel/wire';
import type { FaultPattern, FaultTraits, KnownSite, ProgramPattern } from '@netreel/schedules';
import type { Group } from '@netreel/world';
import type { z } from 'zod';
import type { HistoryLookup } from '../history/lookup.js';
import type { FaultOptions, FaultParameter, FaultSelector } from './keys.js';

/** What one rule of a kind adds to the selectors of its fault. `id` defaults to the kind's name. */
export type PartialRule = Pick<FaultRule, 'effect'>
  & Partial<Pick<FaultRule, 'id' | 'from' | 'to' | 'chancePpm' | 'count' | 'inside'>>;

/** Where rules apply: between nodes, there or at containers' veths, at veths only, to hosts, or in the embedded DNS. */
export type FaultScope = 'underlay' | 'traffic' | 'veth' | 'host' | 'dns';

/** One way in which `explore` draws a kind. */
export interface PatternRow extends FaultPattern {
  /** Its place among all patterns. The schedules of a seed depend on it, so a new pattern takes the next number. */
  readonly rank: number;
  readonly description: string;
}

/** One way in which `explore` draws a kind for the containers of an application. */
export interface ProgramPatternRow extends ProgramPattern {
  /** As with {@link PatternRow}, and counted apart from those. */
  readonly rank: number;
}

/** What is wrong with a fault, and under which key. */
export interface FaultError {
  readonly path: readonly PropertyKey[];
  readonly problem: string;
}

/** What a written fault may name. */
export interface KnownNodes {
  readonly hosts: readonly string[];
  /** Hosts, and what else sends and receives. */
  readonly nodes: readonly string[];
  /** The names of outside services. */
  readonly outside: readonly string[];
  /** The host of their containers, if there is one. It takes commands, and is not among `hosts`. */
  readonly outsideHost?: string;
  readonly underlay?: KnownUnderlay | undefined;
  /** Of the workloads so far; absent outside a scenario. */
  readonly groups?: readonly Group[];
  /** Whether a name in `from` or `to` may be that of a container or a service. */
  readonly mayBeContainer?: (name: string) => boolean;
  readonly historyOf?: HistoryLookup;
  /** Puts a long series into the lab, and returns its key. Absent for a lab that runs already. */
  readonly storeSeries?: (series: PackedSeries) => string;
  /** Record types that cross between nodes. */
  readonly kinds: readonly string[];
  /** What they are all in, as messages call it: `this scenario`. */
  readonly place: string;
}

/** What faults may name of the underlay. */
export interface KnownUnderlay {
  readonly sites: readonly KnownSite[];
  readonly interfaces: readonly string[];
  /** By switch: the switches and hosts that its links lead to or come from. */
  readonly switches?: Readonly<Record<string, readonly string[]>>;
  /** What no NAT can move to. */
  readonly taken: readonly Cidr[];
}

type Shapes = Readonly<Record<string, z.ZodType>>;
type OptionsWith<Own extends Shapes> = FaultOptions & { readonly [Key in keyof Own]?: z.output<Own[Key]> };

/** One kind. */
export interface FaultKindRow<Value extends z.ZodType = z.ZodType, Own extends Shapes = Shapes> extends FaultTraits {
  readonly scope: FaultScope;
  readonly description: string;
  readonly value: Value;
  /** A valid value, as YAML. */
  readonly example: string;
  /** Those of `FAULT_PARAMETERS` that it takes. */
  readonly parameters?: readonly FaultParameter[];
  /** Further parameters, each with its description. */
  readonly ownParameters?: Own;
  /** The only selectors that it heeds. Others are refused, unless another kind of the fault heeds them. */
  readonly selectors?: readonly FaultSelector[];
  readonly needsContainer?: true;
  /** The value is a list of these. Hosts must exist, and `problem` and `rules` get those of a site one by one. */
  readonly names?: 'hosts' | 'containers';
  readonly drawn?: readonly PatternRow[];
  readonly drawnForPrograms?: readonly ProgramPatternRow[];
  /** Why a value of the right shape does not fit this lab; with its key, if the mistake is under another one. */
  problem?(value: z.output<Value>, options: OptionsWith<Own>, known: KnownNodes): FaultError | string | undefined;
  /** Set for a kind that ends by itself, and then at the latest. */
  lengthNs?(value: z.output<Value>, options: OptionsWith<Own>, known: KnownNodes): number;
  rules(value: z.output<Value>, options: OptionsWith<Own>, known: KnownNodes): PartialRule[];
}

/** Infers the types of a row's value and parameters. */
export const row = <Value extends z.ZodType, Own extends Shapes = Record<never, never>>(
  kind: FaultKindRow<Value, Own>,
): FaultKindRow<Value, Own> => kind;

export const perContainer = (
  kind: string,
  containers: readonly string[],
  effect: (container: string) => FaultEffect,
): PartialRule[] => containers.map((container, index) => ({ id: `${kind}-${index + 1}`, effect: effect(container) }));
