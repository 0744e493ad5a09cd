// One node of a process, and what its conductor says to it: one order at a time, each answered as often as it comes.

import { hostname } from 'node:os';
import { type ControlMessage, type EnvelopeBatch, controlCodec } from '@netreel/protocol';
import { envelopeSubject, reportSubject } from '../bus/subjects.js';
import type { NodeWriter } from '../journal/journal.js';
import { ClientSide } from '../live/client-side.js';
import { failPoint } from './fail-points.js';
import type { NodeProcessOptions } from './node-process.js';
import { NodeRunner } from './node-runner.js';
import type { NodeOrder } from './orders.js';
import type { Wait } from './waits.js';

export const waitsMessage = (wait: Wait | undefined): ControlMessage =>
  ({ type: 'Waits', cause: wait?.cause ?? '', reason: wait?.reason ?? '' });

/** NATS carries a mebibyte at most; batches stay well below. */
const MESSAGE_BYTES_MAX = 256 * 1024;

export class Seat {
  runner: NodeRunner;
  hasHeard = false;
  private clients: ClientSide | undefined;
  /** One order at a time: a repeated one waits for the first and gets its answer. */
  private turn: Promise<void> = Promise.resolve();
  /** Number of the last order that was begun. */
  private window = 0;
  private answer: ControlMessage | undefined;

  private constructor(private readonly options: NodeProcessOptions, readonly node: string, private writer: NodeWriter,
    private readonly rest: () => Promise<void>) {
    this.runner = this.newRunner(false);
  }

  /** Takes the node over from whoever lived it before. `rest` is called between two pieces of work. */
  static async take(options: NodeProcessOptions, node: string, rest: () => Promise<void>): Promise<Seat> {
    failPoint();
    const seat = new Seat(options, node, await options.journal.writer(options.run, node), rest);
    failPoint();
    await seat.serveClients();
    return seat;
  }

  hello(): void {
    this.say({ type: 'Hello', machine: hostname() });
  }

  /** `sender` comes from the subject, which the server can vouch for. */
  took(sender: string, bytes: Uint8Array): void {
    const { codec, lab } = this.options;
    const decoded = codec.decodeEnvelopes(bytes);
    if (!decoded.ok) return;
    const { batch } = decoded;
    if (lab.nodes[batch.source]?.name === sender && lab.nodes[batch.target]?.name === this.node) {
      this.runner.channels.take(batch);
    }
  }

  /** Carries an order out and says so. A conductor that was replaced gets the answer to its successor instead. */
  heard(message: NodeOrder): Promise<void> {
    this.hasHeard = true;
    if (message.window > this.runner.newest) this.runner.newest = message.window;
    return this.next(async () => {
      if (message.window < this.window) {
        if (this.answer !== undefined) this.say(this.answer);
        return;
      }
      if (message.window > this.window || this.answer === undefined) this.answer = await this.carryOut(message);
      this.window = message.window;
      if (this.answer === undefined) return;
      // In one tick, so that envelopes and answer leave in one write.
      this.runner.publishStored();
      failPoint();
      this.say(this.answer);
      failPoint();
      await this.rest();
    });
  }

  /** What the journal lost of this node, it gets again. */
  async keepWhole(): Promise<void> {
    if (this.hasHeard) await this.next(() => this.runner.keepWhole());
  }

  /**
   * After a sleep, in which somebody else may have lived on and died: takes the node over once more. Whom that one
   * served is gone.
   */
  awake(): Promise<void> {
    this.hasHeard = false;
    this.runner.mayBeBehind();
    // At once: the event loop must not look at sockets that this process no longer has.
    const closed = this.clients?.close();
    return this.next(async () => {
      this.writer = await this.options.journal.writer(this.options.run, this.node);
      await closed;
      await this.serveClients();
      this.runner.goOn(this.writer, this.clients);
    });
  }

  async close(): Promise<void> {
    await this.clients?.close();
  }

  private next(work: () => Promise<void>): Promise<void> {
    this.turn = this.turn.then(work);
    return this.turn;
  }

  private async serveClients(): Promise<void> {
    const clients = this.options.clientsOf?.(this.node);
    if (clients === undefined) return;
    this.clients = new ClientSide(this.node, clients, this.writer.epoch, (message) => this.say(message));
    await this.clients.open();
    this.runner.goOn(this.writer, this.clients);
  }

  /** To the conductor. */
  private say(message: ControlMessage): void {
    const { bus, run } = this.options;
    bus.publish(reportSubject(run, this.node), controlCodec.encodeRecord(message));
  }

  private async carryOut(message: NodeOrder): Promise<ControlMessage | undefined> {
    if (message.type === 'Grant') {
      const answer = await this.runner.grant(message);
      const { progress } = this.options;
      if (progress !== undefined && answer?.type === 'Done') {
        progress.grants++;
        progress.windows += answer.windows;
        progress.until = answer.until;
      }
      return answer;
    }
    if (message.anew) {
      const { newest } = this.runner;
      this.runner = this.newRunner(true);
      this.runner.newest = newest;
    }
    return this.runner.locate(message.window, message.expected, message.until);
  }

  private newRunner(anew: boolean): NodeRunner {
    const { run, lab, factory, codec, journal } = this.options;
    const runner = new NodeRunner({ run, lab, node: this.node, factory, codec, journal, anew, rest: this.rest,
      publish: (batch) => publishBatch(this.options, batch),
      waits: (wait) => {
        this.options.waits?.set(`node ${this.node}`, wait);
        this.say(waitsMessage(wait));
      } }, this.writer);
    if (this.clients !== undefined) runner.goOn(this.writer, this.clients);
    return runner;
  }
}

function publishBatch(options: NodeProcessOptions, batch: EnvelopeBatch): void {
  const { run, lab, bus, codec } = options;
  const target = lab.nodes[batch.target]!.name;
  const source = lab.nodes[batch.source]!.name;
  for (const { kind, part } of byKind(batch)) {
    for (const bytes of codec.encodeEnvelopeParts(part, MESSAGE_BYTES_MAX)) bus.publish(
      envelopeSubject(run, target, source, kind), bytes);
  }
}

/** Runs of one kind of message travel on that kind's subject; their places in the channel stay what they were. */
function byKind(batch: EnvelopeBatch): { readonly kind: string; readonly part: EnvelopeBatch }[] {
  const parts: { kind: string; part: EnvelopeBatch }[] = [];
  let from = 0;
  while (from < batch.envelopes.length) {
    const kind = batch.envelopes[from]!.body.type;
    let to = from + 1;
    while (to < batch.envelopes.length && batch.envelopes[to]!.body.type === kind) to++;
    parts.push({ kind, part: { ...batch, before: batch.before + from, envelopes: batch.envelopes.slice(from, to) } });
    from = to;
  }
  return parts;
}
