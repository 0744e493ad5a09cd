// What is due, in the one total order of a node: (at, rank, source, sequence). Two entries never compare equal.
// Most stand in a heap; beside it are lanes for what all waits equally short, as every frame in a veth does: such
// entries come in order.

import { assert } from './assert.js';
import { Heap, widened } from './heap.js';
import { Lane } from './lane.js';
import { NEVER, assertTime, type SimTime } from './time.js';

/** What an agenda entry calls when its time has come. One long-lived object per device, socket or service. */
export interface Handler<Argument = unknown> {
  fire(argument: Argument): void;
  /** Belongs to what is around the machine: fires also while the machine stands still, and outlives its power. */
  readonly outside?: boolean;
}

/** Envelopes come before inputs, inputs before a node's own timers, when all are due at one moment. */
export const RANK = { envelope: 0, input: 1, timer: 2 } as const;

/** Names one entry for {@link Agenda.cancel}; worthless after the entry has fired. */
export type Ticket = number;

const SEQUENCE_SPAN = 0x20_0000_0000;
/** The highest node index the order key has room for. */
export const MAX_NODES = 16_384;
const SLOT_SPAN = 0x400_0000;
/** A ticket is a whole number below 2^53. */
const LAST_GENERATION = 0x7ff_ffff;
const LANES = 3;
/** Longer waits are of many lengths, and often called off. */
const LANE_DELAY_MOST_NS = 300_000;
/** The least order key of a timer. */
const FIRST_TIMER = RANK.timer * MAX_NODES * SEQUENCE_SPAN;

export class Agenda {
  private capacity: number;
  private readonly heap = new Heap();
  private readonly lanes: readonly Lane[] = Array.from({ length: LANES }, () => new Lane());
  // Room for as many as there are slots: lists that are pushed to keep room for half as many more.
  private handlers: (Handler<never> | undefined)[];
  private argumentsOf: unknown[];
  /** Of a free slot: the one that was free before it, or -1. */
  private causeNodes: Int32Array;
  private causeSequences: Float64Array;
  private generations: Int32Array;
  private firstFree = -1;
  private slotCount = 0;

  // What the last pop() took out.
  at: SimTime = 0;
  handler: Handler<never> | undefined;
  argument: unknown;
  causeNode = 0;
  causeSequence = 0;
  /** The ticket that it had. */
  ticket: Ticket = 0;

  constructor(capacity = 256) {
    this.capacity = capacity;
    this.handlers = new Array<undefined>(capacity).fill(undefined);
    this.argumentsOf = new Array<unknown>(capacity).fill(undefined);
    this.causeNodes = new Int32Array(capacity);
    this.causeSequences = new Float64Array(capacity);
    this.generations = new Int32Array(capacity);
  }

  /** Entries that are due some time; of the cancelled ones only those in lanes are among them until they surface. */
  get length(): number {
    let { size } = this.heap;
    for (const lane of this.lanes) size += lane.count;
    return size;
  }

  /** Puts an entry in. `source` is a node's index, `sequence` that node's own counter for this rank. */
  push<A>(at: SimTime, rank: number, source: number, sequence: number, handler: Handler<A>, argument: A,
    causeNode: number, causeSequence: number): Ticket {
    assertTime(at);
    let slot = this.firstFree;
    if (slot >= 0) {
      this.firstFree = this.causeNodes[slot]!;
    } else {
      if (this.slotCount === this.capacity) this.grow();
      slot = this.slotCount++;
    }
    this.handlers[slot] = handler as Handler<never>;
    this.argumentsOf[slot] = argument;
    this.causeNodes[slot] = causeNode;
    this.causeSequences[slot] = causeSequence;
    const key = (rank * MAX_NODES + source) * SEQUENCE_SPAN + sequence;
    const delayNs = at - this.at;
    if (delayNs > LANE_DELAY_MOST_NS || !this.laneFor(delayNs).append(at, key, slot)) {
      this.heap.add(at, key, slot);
    }
    return this.generations[slot]! * SLOT_SPAN + slot;
  }

  /** Takes an entry out before it fires. Harmless when it has fired already. */
  cancel(ticket: Ticket): void {
    const slot = ticket % SLOT_SPAN;
    if (this.generations[slot] !== (ticket - slot) / SLOT_SPAN) return;
    if (this.heap.remove(slot)) return this.free(slot);
    // Lanes are short-lived queues: there it stays until its time has come.
    this.handlers[slot] = undefined;
    this.argumentsOf[slot] = undefined;
  }

  /** The lane of entries that wait so long; another one that is empty takes over, or the last refuses. */
  private laneFor(delayNs: number): Lane {
    const { lanes } = this;
    let free = lanes[LANES - 1]!;
    for (let i = 0; i < LANES; i++) {
      const lane = lanes[i]!;
      if (lane.delayNs === delayNs) return lane;
      if (lane.count === 0) free = lane;
    }
    if (free.count === 0) free.delayNs = delayNs;
    return free;
  }

  /** The lane whose first entry is due before all others; undefined when that is the heap's. */
  private firstLane(): Lane | undefined {
    const { lanes, heap } = this;
    let first: Lane | undefined;
    let at = heap.size > 0 ? heap.at[0]! : Infinity;
    let key = heap.size > 0 ? heap.key[0]! : Infinity;
    for (let i = 0; i < LANES; i++) {
      const lane = lanes[i]!;
      if (lane.count === 0) continue;
      const laneAt = lane.at[lane.head]!;
      if (laneAt > at) continue;
      const laneKey = lane.key[lane.head]!;
      if (laneAt === at && laneKey >= key) {
        if (laneKey === key) assert(false, `two agenda entries with one order key at ${at}`);
        continue;
      }
      first = lane;
      at = laneAt;
      key = laneKey;
    }
    return first;
  }

  /** Takes all timers out but those of what is around the machine. */
  forgetTimers(): void {
    const { heap } = this;
    for (let place = 0; place < heap.size; place++) {
      if (heap.key[place]! < FIRST_TIMER) continue;
      const slot = heap.slot[place]!;
      if (this.handlers[slot]?.outside === true) continue;
      this.handlers[slot] = undefined;
      this.argumentsOf[slot] = undefined;
    }
    for (const lane of this.lanes) lane.each((key, slot) => {
      if (key < FIRST_TIMER || this.handlers[slot]?.outside === true) return;
      this.handlers[slot] = undefined;
      this.argumentsOf[slot] = undefined;
    });
  }

  /** When the next live entry is due; {@link NEVER} when there is none. */
  nextAt(): SimTime {
    const { heap } = this;
    for (;;) {
      const lane = this.firstLane();
      if (lane === undefined && heap.size === 0) return NEVER;
      const slot = lane === undefined ? heap.slot[0]! : lane.slot[lane.head]!;
      if (this.handlers[slot] !== undefined) return lane === undefined ? heap.at[0]! : lane.at[lane.head]!;
      this.remove(lane, slot);
    }
  }

  /** Takes the next live entry out and leaves it in the public fields; false when there is none before `end`. */
  pop(end: SimTime): boolean {
    const { heap } = this;
    for (;;) {
      const lane = this.firstLane();
      if (lane === undefined && heap.size === 0) return false;
      const at = lane === undefined ? heap.at[0]! : lane.at[lane.head]!;
      const slot = lane === undefined ? heap.slot[0]! : lane.slot[lane.head]!;
      const handler = this.handlers[slot];
      if (handler !== undefined && at >= end) return false;
      this.argument = this.argumentsOf[slot];
      this.causeNode = this.causeNodes[slot]!;
      this.causeSequence = this.causeSequences[slot]!;
      this.ticket = this.generations[slot]! * SLOT_SPAN + slot;
      this.remove(lane, slot);
      if (handler === undefined) continue;
      this.at = at;
      this.handler = handler;
      return true;
    }
  }

  /** Takes away the first entry of a lane, or of the heap. */
  private remove(lane: Lane | undefined, slot: number): void {
    if (lane === undefined) this.heap.drop();
    else lane.drop();
    this.free(slot);
  }

  /** The slot is for the next entry. */
  private free(slot: number): void {
    this.handlers[slot] = undefined;
    this.argumentsOf[slot] = undefined;
    this.generations[slot] = (this.generations[slot]! + 1) & LAST_GENERATION;
    this.causeNodes[slot] = this.firstFree;
    this.firstFree = slot;
  }

  private grow(): void {
    const capacity = this.capacity * 2;
    assert(capacity < SLOT_SPAN, `more than ${SLOT_SPAN} agenda entries`);
    this.capacity = capacity;
    this.handlers = lengthened(this.handlers, capacity);
    this.argumentsOf = lengthened(this.argumentsOf, capacity);
    this.causeNodes = widened(this.causeNodes, new Int32Array(capacity));
    this.causeSequences = widened(this.causeSequences, new Float64Array(capacity));
    this.generations = widened(this.generations, new Int32Array(capacity));
  }
}

function lengthened<T>(list: readonly T[], length: number): (T | undefined)[] {
  const next = new Array<T | undefined>(length).fill(undefined);
  for (let place = 0; place < list.length; place++) next[place] = list[place];
  return next;
}
