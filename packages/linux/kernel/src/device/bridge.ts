// A learning bridge. IEEE 802.1D clauses 7.7 (forwarding), 7.8 (learning), 7.9 (ageing). No spanning tree, as Docker's
// bridges have none. The rows are a table (events); when each was last seen is machine state.

import { type Handler, SECOND, type SimTime, type Ticket } from '@netreel/sim';
import { ETHERNET, ETHERTYPE, type Frame, type Mac, checkIpv4, checkIpv6, read16, read32, read48 } from '@netreel/wire';
import type { Decider } from '../decider.js';
import type { LinkRow, NetnsRow } from '../tables.js';
import { NetDevice } from './device.js';
import { Flood } from './flood.js';
import { Unheard } from './unheard.js';

/** A learned address that has not been seen for so long is forgotten (802.1D table 7-5). */
export const FDB_AGEING_NS = 300 * SECOND;

const RECENT = 256;
/** What a bridge remembers that has not learned any. */
const NOBODY = new Array<ForwardingEntry | undefined>(RECENT).fill(undefined);

/** The live side of a row of the forwarding table. `port` is undefined once the row is gone. */
export interface ForwardingEntry {
  readonly mac: Mac;
  port: NetDevice | undefined;
  seenAt: SimTime;
}

export class BridgeDevice extends NetDevice implements Handler<undefined> {
  /** In the order in which they were enslaved. */
  readonly ports: LinkRow[] = [];
  /** Whether somebody chose the MTU; it follows the ports' otherwise. */
  mtuIsChosen = false;
  /** One entry for each row of `row.fdb`, in the same order. */
  private readonly entries = new Map<Mac, ForwardingEntry>();
  /** Entries asked for lately, by the last byte of their MAC: a map of 48-bit keys costs more than all of `forward`. */
  private recent = NOBODY;
  /** The rule that kept the last frame from crossing, while a tap looks on. */
  private refusal: Decider | undefined = undefined;
  private namespace: NetnsRow | undefined = undefined;
  private ageing: Ticket | undefined = undefined;

  /** `device`: the port's, if it has been needed yet. */
  addPort(port: LinkRow, device: NetDevice | undefined): void {
    this.ports.push(port);
    if (device !== undefined) device.bridge = this;
  }

  removePort(port: LinkRow, device: NetDevice | undefined): void {
    const at = this.ports.indexOf(port);
    if (device !== undefined) this.forget(device);
    if (at >= 0) this.ports.splice(at, 1);
    if (device === undefined) return;
    device.bridge = undefined;
    device.recentSource = undefined;
  }

  /** Drops the rows behind a port that left or lost its carrier; without a port, all rows. */
  forget(port?: NetDevice): void {
    for (const entry of this.entries.values()) {
      if (port === undefined || entry.port === port) this.age(entry);
    }
  }

  /** A frame came in through one of the ports. */
  forward(frame: Frame, ingress: NetDevice): void {
    const { buffer, start } = frame;
    if (!this.row.up) {
      this.dropIn('link-down', frame);
      return;
    }
    if ((buffer[start + ETHERNET.SOURCE]! & 1) === 1) {
      this.dropIn('bad-ethernet', frame);
      return;
    }
    this.learn(read48(buffer, start + ETHERNET.SOURCE), ingress);
    if ((buffer[start]! & 1) === 1) {
      // 802.1D clause 7.12.6: these sixteen addresses never cross a bridge.
      const stays = read32(buffer, start) === 0x0180_c200 && buffer[start + 4] === 0 && buffer[start + 5]! < 16;
      if (stays || !this.mayCross(frame)) this.receive(frame);
      else this.flood(frame, ingress, true);
      return;
    }
    const target = read48(buffer, start);
    if (target === this.row.mac || this.stacked?.wants(frame) === true) {
      this.receive(frame);
      return;
    }
    if (!this.mayCross(frame)) {
      this.dropIn('filtered', frame, this.refusal);
      return;
    }
    const entry = this.entry(target);
    if (entry === undefined) this.flood(frame, ingress, false);
    // Behind the port that it came from: the target has it already.
    else if (entry.port === ingress) this.dropIn('not-for-us', frame);
    else entry.port!.transmit(frame);
  }

  /** The bridge's own stack sends. */
  transmit(frame: Frame): void {
    if (!this.admits(frame)) return;
    this.sent(frame);
    const { buffer, start } = frame;
    const target = read48(buffer, start);
    const entry = (buffer[start]! & 1) === 1 ? undefined : this.entry(target);
    // From a macvlan device on it: who sends by the bridge does not reach the bridge.
    if (target === this.row.mac) this.dropOut('not-for-us', frame);
    else if (entry === undefined) this.flood(frame, undefined, false);
    else entry.port!.transmit(frame);
  }

  /** The bridge's own stack receives. */
  receive(frame: Frame): void {
    if (this.arrive(frame)) this.enter(frame);
  }

  protected override enter(frame: Frame): void {
    if (this.stacked?.take(frame) !== true) this.stack.receive(this, frame);
  }

  override shut(): void {
    this.forget();
  }

  override close(): void {
    super.close();
    if (this.ageing !== undefined) this.core.port.cancel(this.ageing);
    this.ageing = undefined;
  }

  /** Bridged IP is shown to the rules of the bridge's namespace (net.bridge.bridge-nf-call-iptables, -ip6tables). */
  private mayCross(frame: Frame): boolean {
    const type = read16(frame.buffer, frame.start + ETHERNET.TYPE);
    const isIpv4 = type === ETHERTYPE.ipv4;
    const filter = isIpv4 ? this.stack.filter : type === ETHERTYPE.ipv6 ? this.stack.filter6 : undefined;
    if (filter === undefined || !filter.active) return true;
    const { tunables } = this.namespace ??= this.core.tables.netns.get(this.row.netns)!;
    if (tunables[isIpv4 ? 'net.bridge.bridge-nf-call-iptables' : 'net.bridge.bridge-nf-call-ip6tables'] === 0) {
      return true;
    }
    frame.start += ETHERNET.LENGTH;
    const isSound = (isIpv4 ? checkIpv4 : checkIpv6)(frame.buffer, frame.start, frame.end) === undefined;
    const passes = isSound && filter.mayCross(frame, this.row);
    if (!passes) this.refusal = isSound && this.core.tap !== undefined ? filter.whyNotCross() : undefined;
    frame.start -= ETHERNET.LENGTH;
    return passes;
  }

  /** To every other working port and, if `upToo`, to the own stack; each but the last gets a copy. */
  private flood(frame: Frame, ingress: NetDevice | undefined, upToo: boolean): void {
    const { ports, core } = this;
    core.flowCache.abandonTrace();
    const source = ingress?.row;
    const deaf: LinkRow[] | undefined = Unheard.mayBe(frame) ? [] : undefined;
    let last: LinkRow | undefined;
    let flood: Flood | undefined;
    for (let i = 0; i < ports.length; i++) {
      const port = ports[i]!;
      if (port === source || !port.up || !port.carrier) continue;
      if (deaf !== undefined && core.unheard.isDeaf(port, frame)) {
        deaf.push(port);
        continue;
      }
      if (last !== undefined) flood = Flood.transmit(core, core.device(last.index)!, frame, flood);
      last = port;
    }
    const isHeard = deaf !== undefined && deaf.length > 0;
    if (isHeard) core.unheard.say(deaf, frame);
    if (upToo) {
      if (last !== undefined) Flood.transmit(core, core.device(last.index)!, frame, isHeard ? undefined : flood);
      this.receive(frame);
    } else if (last !== undefined) {
      core.device(last.index)!.transmit(frame);
    } else if (isHeard) {
      core.pool.release(frame);
    } else {
      this.dropIn('flood-empty', frame);
    }
  }

  private entry(mac: Mac): ForwardingEntry | undefined {
    const place = mac & (RECENT - 1);
    const recent = this.recent[place];
    if (recent !== undefined && recent.mac === mac && recent.port !== undefined) return recent;
    const entry = this.entries.get(mac);
    if (entry === undefined) return undefined;
    if (this.recent === NOBODY) this.recent = NOBODY.slice();
    return this.recent[place] = entry;
  }

  private learn(source: Mac, ingress: NetDevice): void {
    const now = this.core.port.now();
    const recent = ingress.recentSource;
    if (recent !== undefined && recent.mac === source && recent.port === ingress) {
      recent.seenAt = now;
      this.core.flowCache.trace?.refreshes(recent);
      return;
    }
    // A frame with the bridge's own address as its source comes from a loop or a forger.
    if (source === this.row.mac) return;
    let entry = this.entry(source);
    if (entry === undefined) {
      entry = { mac: source, port: ingress, seenAt: now };
      this.entries.set(source, entry);
      this.core.port.emit({ type: 'FdbLearned', bridge: this.row.index, mac: source, port: ingress.row.index });
      if (this.ageing === undefined) this.ageing = this.core.port.schedule(now + FDB_AGEING_NS, this, undefined);
    } else {
      entry.seenAt = now;
      if (entry.port !== ingress) {
        entry.port = ingress;
        this.core.port.emit({ type: 'FdbMoved', bridge: this.row.index, mac: source, port: ingress.row.index });
      }
    }
    ingress.recentSource = entry;
    this.core.flowCache.trace?.refreshes(entry);
  }

  /** The oldest row may be due. Rows go in the order in which they were learned. */
  fire(): void {
    const now = this.core.port.now();
    this.ageing = undefined;
    let oldest = -1;
    for (const entry of this.entries.values()) {
      if (now - entry.seenAt >= FDB_AGEING_NS) this.age(entry);
      else if (oldest < 0 || entry.seenAt < oldest) oldest = entry.seenAt;
    }
    if (oldest >= 0) this.ageing = this.core.port.schedule(oldest + FDB_AGEING_NS, this, undefined);
  }

  private age(entry: ForwardingEntry): void {
    entry.port = undefined;
    this.entries.delete(entry.mac);
    this.core.port.emit({ type: 'FdbAged', bridge: this.row.index, mac: entry.mac });
  }
}
