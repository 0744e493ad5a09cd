// Saves streams with file storage across restarts, and the positions of their durable consumers.

import type { JetStream } from './jetstream.js';
import type { StreamMessage } from './message.js';
import type { ConsumerConfig } from './consumer.js';
import type { StreamConfig } from './stream.js';

interface StoredConsumer {
  readonly config: ConsumerConfig;
  readonly next: number;
  readonly delivered: readonly [consumer: number, stream: number];
  readonly floor: { readonly consumer: number; readonly stream: number };
  /** The sequences that were delivered and not acknowledged. */
  readonly open: readonly number[];
}

interface StoredStream {
  readonly config: StreamConfig;
  readonly lastSequence: number;
  readonly messages: readonly StreamMessage[];
  readonly consumers: readonly StoredConsumer[];
}

export function storedStreams({ streams }: JetStream): string {
  return JSON.stringify([...streams.values()].filter(({ config }) => config.storage === 'file')
    .map((stream): StoredStream => ({
    config: stream.config, lastSequence: stream.lastSequence, messages: [...stream.messages.values()],
    consumers: [...stream.consumers.values()].filter(({ config }) => config.durable_name !== undefined)
      .map((consumer) => ({
      config: consumer.config, next: consumer.next, delivered: [consumer.consumerSequence, consumer.streamSequence],
      floor: consumer.floor, open: [...consumer.given.keys()] })) })));
}

export function restoreStreams(jetStream: JetStream, text: string): void {
  for (const { config, lastSequence, messages, consumers } of JSON.parse(text) as readonly StoredStream[]) {
    const stream = jetStream.add(config);
    if (typeof stream === 'string') continue;
    for (const message of messages) stream.put(message);
    stream.lastSequence = lastSequence;
    for (const stored of consumers) {
      const consumer = jetStream.consume(stream, stored.config);
      consumer.resume(stored.next, stored.delivered, stored.open);
      Object.assign(consumer.floor, stored.floor);
    }
  }
}
