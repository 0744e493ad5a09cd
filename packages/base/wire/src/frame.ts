// Frames live in slots that are used again and again: a new byte array per frame costs more than all else that is
// done to it. In front of the bytes lies headroom, so that a tunnel prepends its headers in place, as Linux does in an
// sk_buff.

/** Where a frame's bytes are. Structurally what a history record stores. */
export interface FrameRange {
  readonly buffer: Uint8Array;
  readonly start: number;
  readonly end: number;
}

/** What a socket has waiting in its own host. */
interface Account {
  readonly queuedBytes: number;
  hasMetQdisc: boolean;
  /** The qdisc fq that its frames have met. */
  pacer: { readonly isPacing: boolean } | undefined;
  /** The frame enters or leaves a queue. */
  charge(frame: Frame, sign: 1 | -1): void;
  /** The frame enters a queue for a known time. */
  chargeFor(frame: Frame, durationNs: number): void;
}

/** Room for the outer headers of a tunnel: Ethernet 14, IPv4 20, UDP 8, VXLAN 8, and some for options. */
export const HEADROOM = 64;

const SMALL_SLOT_BYTES = 2 * 1024;
/** An IPv4 datagram of 65535 bytes, its Ethernet header and headroom. */
const LARGE_SLOT_BYTES = 66 * 1024;
/** Small slots are cut from slabs, because one large array costs hardly more than one small one. */
const SLOTS_PER_SLAB = 64;

/** A frame in a slot: the bytes from `start` to `end` of `buffer`. It belongs to whoever took it, until released. */
export class Frame {
  start = 0;
  end = 0;
  /** Whether it is taken. Kept by the pool. */
  taken = false;
  /**
   * The transport checksum of this datagram was written here, and no byte that it covers has changed since: a test
   * would find nothing. Whoever changes one sets this false. Bytes that came from elsewhere start with false.
   */
  summed = false;
  /** How many TCP segments the frame stands for. With more than one it is a train, see tcp-train.ts. */
  segments = 1;
  /** The payload of each segment of a train; 0 for other frames. */
  segmentBytes = 0;
  /**
   * What the flow cache knows of the headers, between one device and the next. Whoever changes a header there, or
   * receives the frame, sets this undefined.
   */
  flowHint: object | undefined = undefined;
  /** The container that sent it, while a fault isolates containers. Like `skb->mark`, it is not in the bytes. */
  sender = '';
  /** It is ARP or neighbour discovery for which no packet waits, such as a probe. The flag never leaves the host. */
  isNeighbourUpkeep = false;
  /** Set while the lab's router passes it from the node `origin` to another host. */
  transit: { readonly origin: number; readonly hasMetFaults: boolean } | undefined = undefined;
  /** Private to the link of the underlay that holds the frame, like `skb->cb`. */
  linkState: object | undefined = undefined;
  /** That of the socket that sent it, like `skb->sk`. It never leaves the host. */
  account: Account | undefined = undefined;
  /** The datagrams of one send with UDP_SEGMENT share a number above 0. It never leaves the host. */
  batch = 0;
  /** Another segment of the same burst of TCP follows. It never leaves the host. */
  continues = false;
  /** While qdiscs hold a burst as one packet, its first frame has all of them, and the sum of their lengths. */
  packet: { readonly frames: readonly Frame[]; readonly sizeBytes: number } | undefined = undefined;
  /** The firewall's mark, from POSTROUTING to the qdiscs of the same namespace. */
  mark = 0;
  /** Like `skb->priority`, from a rule to the qdiscs: a class, or a place in the priomap. Else the TOS decides. */
  priority: number | undefined = undefined;
  /** The link whose ingress has redirected it to an ifb device; 0 for none. */
  redirectedFrom = 0;
  /** `buffer` again, for access to whole words. */
  readonly view: DataView;

  constructor(readonly buffer: Uint8Array) {
    this.view = new DataView(buffer.buffer, buffer.byteOffset, buffer.length);
  }

  get length(): number {
    return this.end - this.start;
  }

  /** The length of each frame that this one stands for: what an MTU limits. */
  get wireLength(): number {
    return this.end - this.start - (this.segments - 1) * this.segmentBytes;
  }

  /** A view of the bytes; valid until the frame is released. */
  bytes(): Uint8Array {
    return this.buffer.subarray(this.start, this.end);
  }
}

/** The slots of one node. A fresh frame holds whatever its slot held before: writers fill every byte. */
export class FramePool {
  readonly #small: Frame[] = [];
  readonly #large: Frame[] = [];
  #taken = 0;

  /** Frames that are in use. */
  get taken(): number {
    return this.#taken;
  }

  /** Slots that wait for use. */
  get free(): number {
    return this.#small.length + this.#large.length;
  }

  /** A frame of `sizeBytes` with `headroom` bytes free in front of it. */
  take(sizeBytes: number, headroom: number = HEADROOM): Frame {
    const needed = headroom + sizeBytes;
    let frame: Frame;
    if (needed <= SMALL_SLOT_BYTES) {
      if (this.#small.length === 0) this.#addSlab();
      frame = this.#small.pop()!;
    } else {
      if (needed > LARGE_SLOT_BYTES) throw new Error(`no slot holds a frame of ${sizeBytes} bytes`);
      frame = this.#large.pop() ?? new Frame(new Uint8Array(LARGE_SLOT_BYTES));
    }
    frame.start = headroom;
    frame.end = needed;
    frame.taken = true;
    frame.summed = false;
    frame.flowHint = undefined;
    frame.segments = 1;
    frame.segmentBytes = 0;
    frame.sender = '';
    frame.transit = undefined;
    frame.batch = frame.mark = frame.redirectedFrom = 0;
    frame.priority = undefined;
    frame.continues = frame.isNeighbourUpkeep = false;
    this.#taken++;
    return frame;
  }

  /** Gives the slot back. The frame must not be touched any more. */
  release(frame: Frame): void {
    if (!frame.taken) throw new Error('a frame was released twice');
    frame.taken = false;
    frame.account = undefined;
    // Whoever still looks at it sees an empty frame instead of somebody else's bytes.
    frame.start = 0;
    frame.end = 0;
    this.#taken--;
    (frame.buffer.length === SMALL_SLOT_BYTES ? this.#small : this.#large).push(frame);
  }

  /** A second frame with the same bytes, such as a bridge needs when it floods. */
  copy(frame: Frame): Frame {
    const second = this.adopt(frame);
    second.summed = frame.summed;
    second.segments = frame.segments;
    second.segmentBytes = frame.segmentBytes;
    second.sender = frame.sender;
    second.isNeighbourUpkeep = frame.isNeighbourUpkeep;
    second.transit = frame.transit;
    second.batch = frame.batch;
    return second;
  }

  /** A frame with a copy of bytes that came from elsewhere. */
  adopt(range: FrameRange): Frame {
    const frame = this.take(range.end - range.start);
    frame.buffer.set(range.buffer.subarray(range.start, range.end), frame.start);
    return frame;
  }

  #addSlab(): void {
    const slab = new Uint8Array(SLOTS_PER_SLAB * SMALL_SLOT_BYTES);
    for (let slot = SLOTS_PER_SLAB - 1; slot >= 0; slot--) {
      this.#small.push(new Frame(slab.subarray(slot * SMALL_SLOT_BYTES, (slot + 1) * SMALL_SLOT_BYTES)));
    }
  }
}
