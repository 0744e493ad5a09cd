// Finds the flow and the state of the packet that is passing a filter, which it does without a pause.

import { type Frame, PROTOCOL } from '@netreel/wire';
import type { Conntrack, FlowEnd, NewFlow } from './conntrack.js';
import type { Family } from './family.js';
import type { RuleSet } from './rule-set.js';
import type { FlowMatchState, Tuple } from './tables.js';
import { type TupleReader, copyOf, mayBegin, turned } from './tuple.js';

/** The part of a filter that asks connection tracking. */
export abstract class Tracker {
  /** The direction of its flow, if it has one. */
  protected end: FlowEnd | undefined = undefined;
  /** The flow that it would begin. */
  protected fresh: NewFlow | undefined = undefined;
  /** It is an ICMP error about a packet of `end`. */
  protected quoting = false;
  protected state: FlowMatchState = 'INVALID';
  /** It is REJECT's answer to another packet. */
  protected isAnswer = false;
  protected readonly packet: TupleReader;

  constructor(
    protected readonly family: Family,
    readonly flows: Conntrack,
    readonly rules: RuleSet,
  ) {
    this.packet = family.tupleReader();
  }

  /** `isLooped`: it has come in by `lo`. */
  protected look(frame: Frame, isLooped = false): void {
    const { buffer, start, end } = frame;
    const { packet } = this;
    this.fresh = undefined;
    this.quoting = false;
    this.end = undefined;
    this.state = this.isAnswer ? 'RELATED' : 'INVALID';
    if (!packet.read(buffer, start, end)) return this.lookIntoError(frame, isLooped);
    const found = this.find(packet, isLooped);
    this.end = found;
    if (found !== undefined) {
      this.state = found.reply || found.flow!.row.replied ? 'ESTABLISHED' : 'NEW';
    } else if (mayBegin(packet)) {
      const tuple = copyOf(packet);
      this.fresh = this.flows.begin(tuple, turned(tuple), this.family.tcpFlags(frame));
      if (this.fresh !== undefined) this.state = 'NEW';
    }
    if (this.state === 'NEW' && this.rules.hasTyped && this.isOlderThanRules(found?.flow!.row ?? this.fresh!)) {
      this.state = 'ESTABLISHED';
    }
  }

  /** A packet keeps its flow across `lo`, although NAT has changed it on its way out. */
  private find(tuple: Tuple, isLooped: boolean): FlowEnd | undefined {
    const found = this.flows.find(tuple);
    if (found !== undefined || !isLooped) return found;
    const opposite = this.flows.find(turned(tuple));
    // A balancer must not take the packet a second time.
    if (opposite === undefined || opposite.flow!.connection !== undefined) return undefined;
    const { original, reply } = opposite.flow!.row;
    return this.flows.find(opposite.reply ? original : reply);
  }

  /** Linux has tracked such a connection from its start, which is not worth its cost here until a user's rule asks. */
  private isOlderThanRules({ original, state }: Pick<NewFlow, 'original' | 'state'>): boolean {
    return original.protocol === PROTOCOL.tcp && state !== 'SYN_SENT' && !this.flows.isComplete;
  }

  /** An ICMP error belongs to the flow of the packet it quotes, and goes against it (RFC 5508 section 4.2). */
  private lookIntoError(frame: Frame, isLooped: boolean): void {
    if (this.family.isUntracked(frame)) this.state = 'UNTRACKED';
    const quote = this.family.quoteAt(frame);
    if (quote === 0 || !this.packet.read(frame.buffer, quote, frame.end)) return;
    this.end = this.find(turned(this.packet), isLooped);
    if (this.end === undefined) return;
    this.quoting = true;
    this.state = 'RELATED';
  }
}
