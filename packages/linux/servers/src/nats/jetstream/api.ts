// JetStream's API, on the subjects below `$JS.API`.

import { momentText } from '../moment.js';
import type { Message } from '../operation.js';
import { covers } from '../subjects.js';
import { unpacked } from '../../redis/bytes.js';
import { consumerConfig, ignoredKeys, streamConfig } from './configs.js';
import type { Consumer } from './consumer.js';
import type { JetStream } from './jetstream.js';
import { type StreamMessage, headersOf } from './message.js';
import type { ApiError, Stream } from './stream.js';

type Answer = Pick<Message, 'payload' | 'headerLength'>;
type Fields = Readonly<Record<string, unknown>>;
interface ApiRequest {
  readonly jetStream: JetStream;
  readonly words: readonly string[];
  readonly given: Fields;
  readonly reply: string;
}

const NO_TIME = '0001-01-01T00:00:00Z';
const NO_STREAM: ApiError = { code: 404, err_code: 10059, description: 'stream not found' };
const NO_CONSUMER: ApiError = { code: 404, err_code: 10014, description: 'consumer not found' };
const NO_MESSAGE: ApiError = { code: 404, err_code: 10037, description: 'no message found' };

class Refused {
  constructor(readonly error: ApiError) {}
}

const streamOf = ({ jetStream, words }: ApiRequest, place = 2): Stream => {
  const stream = jetStream.streams.get(words[place] ?? '');
  if (stream === undefined) throw new Refused(NO_STREAM);
  return stream;
};
const consumerOf = (request: ApiRequest, place = 3): Consumer => {
  const consumer = streamOf(request, place - 1).consumers.get(request.words[place] ?? '');
  if (consumer === undefined) throw new Refused(NO_CONSUMER);
  return consumer;
};

function streamFields(stream: Stream, given: Fields = {}): Fields {
  const ends = [stream.messages.get(stream.firstSequence), stream.messages.get(stream.lastSequence)];
  const filter = given['subjects_filter'];
  const subjects =
    typeof filter !== 'string'
      ? {}
      : {
          subjects: Object.fromEntries(
            [...stream.messages.values()]
              .filter(({ subject }) => covers(filter, subject))
              .map(({ subject }) => [subject, stream.countOf(subject)]),
          ),
        };
  return {
    config: stream.config,
    created: momentText(stream.createdAt),
    state: {
      messages: stream.messages.size,
      bytes: stream.bytes,
      first_seq: stream.firstSequence,
      first_ts: ends[0] === undefined ? NO_TIME : momentText(ends[0].at),
      last_seq: stream.lastSequence,
      last_ts: stream.lastSequence === 0 ? NO_TIME : momentText(stream.lastAt),
      ...(stream.subjectCount === 0 ? {} : { num_subjects: stream.subjectCount }),
      ...subjects,
      consumer_count: stream.consumers.size,
    },
  };
}

function consumerFields(consumer: Consumer): Fields {
  const { stream, config, floor } = consumer;
  const place = (consumerSequence: number, streamSequence: number, at: number): Fields => ({
    consumer_seq: consumerSequence,
    stream_seq: streamSequence,
    ...(at === 0 ? {} : { last_active: momentText(at) }),
  });
  return {
    stream_name: stream.config.name,
    name: config.name,
    created: momentText(consumer.createdAt),
    config,
    delivered: place(consumer.consumerSequence, consumer.streamSequence, consumer.lastDeliveredAt),
    ack_floor: place(floor.consumer, floor.stream, consumer.lastAckedAt),
    num_ack_pending: consumer.given.size,
    num_redelivered: [...consumer.given.values()].filter(({ count }) => count > 1).length,
    num_waiting: consumer.pulls.length,
    num_pending: consumer.pending,
    ...(config.deliver_subject === undefined ? {} : { push_bound: true }),
  };
}

function createStream({ jetStream, words, given }: ApiRequest): Fields {
  const name = words[2] ?? '';
  const isNew = !jetStream.streams.has(name);
  if (words[1] === 'UPDATE' && isNew) throw new Refused(NO_STREAM);
  const unsupported = ['mirror', 'sources', 'republish', 'subject_transform'].find((key) => given[key] !== undefined);
  if (unsupported !== undefined) {
    throw new Refused({
      code: 400,
      err_code: 10052,
      description: `${unsupported}: not part of the simulated nats-server`,
    });
  }
  jetStream.server.port.ignores(ignoredKeys('stream', given));
  const stream = jetStream.add(streamConfig(given, name));
  if (typeof stream === 'string') throw new Refused({ code: 400, err_code: 10065, description: stream });
  return { ...streamFields(stream), ...(words[1] === 'UPDATE' ? {} : { did_create: isNew }) };
}

function createConsumer(request: ApiRequest): Fields {
  const { jetStream, words, given } = request;
  const isDurable = words[1] === 'DURABLE';
  const stream = streamOf(request, isDurable ? 3 : 2);
  const config = (given['config'] ?? {}) as Fields;
  const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
  const drawn = (): string =>
    Array.from({ length: 8 }, () => letters[jetStream.server.port.below(letters.length)]!).join('');
  const name =
    words[isDurable ? 4 : 3] ?? (String(config['name'] ?? '') || String(config['durable_name'] ?? '') || drawn());
  const asked = consumerConfig(config, name);
  const consumer = jetStream.consume(stream, asked);
  const changed = Object.keys(asked).filter((key) => !isSameJson(asked[key], consumer.config[key]));
  jetStream.server.port.ignores([
    ...ignoredKeys('consumer', config),
    ...changed.map((key) => `${key} in the update of a consumer`),
  ]);
  jetStream.later(() => consumer.goOn(jetStream.now));
  return consumerFields(consumer);
}

function isSameJson(one: unknown, other: unknown): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}

function wanted(stream: Stream, { seq, last_by_subj: last, next_by_subj: next }: Fields): StreamMessage | undefined {
  if (typeof last === 'string')
    return [...stream.messages.values()].filter(({ subject }) => covers(last, subject)).at(-1);
  if (typeof next !== 'string') return stream.messages.get(Number(seq));
  return [...stream.messages.values()].find(
    ({ subject, sequence }) => sequence >= Number(seq ?? 0) && covers(next, subject),
  );
}

function getMessage(request: ApiRequest): Fields {
  const message = wanted(streamOf(request, 3), request.given);
  if (message === undefined) throw new Refused(NO_MESSAGE);
  const { subject, sequence, payload, headerLength, at } = message;
  const text = (part: string): string => unpacked(part).toBase64();
  return {
    message: {
      subject,
      seq: sequence,
      ...(headerLength > 0 ? { hdrs: text(payload.slice(0, headerLength)) } : {}),
      ...(payload.length > headerLength ? { data: text(payload.slice(headerLength)) } : {}),
      time: momentText(at),
    },
  };
}

/** Direct get: the message as it was published, with its metadata in headers. */
function direct(request: ApiRequest): Answer {
  const stream = streamOf(request);
  const subject = request.words.slice(3).join('.');
  const message = subject === '' ? wanted(stream, request.given) : stream.lastOf(subject);
  if (message === undefined) {
    const payload = headersOf(' 404 Message Not Found');
    return { payload, headerLength: payload.length };
  }
  const { payload, headerLength } = message;
  const own = headerLength > 0 ? payload.slice('NATS/1.0\r\n'.length, headerLength - 2) : '';
  const head =
    headersOf('', {
      'Nats-Stream': stream.config.name,
      'Nats-Subject': message.subject,
      'Nats-Sequence': message.sequence,
      'Nats-Time-Stamp': momentText(message.at),
    }).slice(0, -2) + own;
  return { payload: `${head}\r\n${payload.slice(headerLength)}`, headerLength: head.length + 2 };
}

function purge(request: ApiRequest): Fields {
  const { given } = request;
  const stream = streamOf(request);
  const [filter, before, keep] = [given['filter'], Number(given['seq'] ?? Infinity), Number(given['keep'] ?? 0)];
  const rows = [...stream.messages.values()].filter(
    ({ subject, sequence }) => sequence < before && (typeof filter !== 'string' || covers(filter, subject)),
  );
  const gone = new Set(rows.slice(0, Math.max(rows.length - keep, 0)));
  return { success: true, purged: stream.removeWhere((message) => gone.has(message)) };
}

const listed = (name: string, rows: readonly unknown[], { given }: ApiRequest): Fields => {
  const offset = Number(given['offset'] ?? 0);
  return { total: rows.length, offset, limit: 256, [name]: rows.slice(offset, offset + 256) };
};

type Act = readonly [type: string, act: (request: ApiRequest) => Fields];

const ACTS: Readonly<Record<string, Act>> = {
  'INFO': [
    'account_info',
    ({ jetStream: { streams, counts } }) => {
      const bytes = (storage: string): number =>
        [...streams.values()]
          .filter(({ config }) => config.storage === storage)
          .reduce((sum, stream) => sum + stream.bytes, 0);
      return {
        memory: bytes('memory'),
        storage: bytes('file'),
        streams: streams.size,
        consumers: [...streams.values()].reduce((sum, { consumers }) => sum + consumers.size, 0),
        limits: {
          max_memory: -1,
          max_storage: -1,
          max_streams: -1,
          max_consumers: -1,
          max_ack_pending: -1,
          memory_max_stream_bytes: -1,
          storage_max_stream_bytes: -1,
          max_bytes_required: false,
        },
        api: counts,
      };
    },
  ],
  'STREAM.CREATE': ['stream_create', createStream],
  'STREAM.UPDATE': ['stream_update', createStream],
  'STREAM.INFO': [
    'stream_info',
    (request) => ({ total: 0, offset: 0, limit: 0, ...streamFields(streamOf(request), request.given) }),
  ],
  'STREAM.DELETE': [
    'stream_delete',
    (request) => {
      request.jetStream.remove(streamOf(request));
      return { success: true };
    },
  ],
  'STREAM.PURGE': ['stream_purge', purge],
  'STREAM.NAMES': [
    'stream_names',
    (request) =>
      listed(
        'streams',
        [...request.jetStream.streams.values()]
          .filter((stream) =>
            stream.config.subjects.some(
              (subject) =>
                covers(String(request.given['subject'] ?? '>'), subject)
                || covers(subject, String(request.given['subject'] ?? '>')),
            ),
          )
          .map(({ config }) => config.name),
        request,
      ),
  ],
  'STREAM.LIST': [
    'stream_list',
    (request) =>
      listed(
        'streams',
        [...request.jetStream.streams.values()].map((stream) => streamFields(stream)),
        request,
      ),
  ],
  'STREAM.MSG.GET': ['stream_msg_get', getMessage],
  'STREAM.MSG.DELETE': [
    'stream_msg_delete',
    (request) => {
      if (!streamOf(request, 3).remove(Number(request.given['seq']))) throw new Refused(NO_MESSAGE);
      return { success: true };
    },
  ],
  'CONSUMER.CREATE': ['consumer_create', createConsumer],
  'CONSUMER.DURABLE.CREATE': ['consumer_create', createConsumer],
  'CONSUMER.INFO': ['consumer_info', (request) => consumerFields(consumerOf(request))],
  'CONSUMER.DELETE': [
    'consumer_delete',
    (request) => {
      const consumer = consumerOf(request);
      return { success: consumer.stream.consumers.delete(consumer.config.name) };
    },
  ],
  'CONSUMER.NAMES': [
    'consumer_names',
    (request) => listed('consumers', [...streamOf(request).consumers.keys()], request),
  ],
  'CONSUMER.LIST': [
    'consumer_list',
    (request) => listed('consumers', [...streamOf(request).consumers.values()].map(consumerFields), request),
  ],
};

/** The answer to an API request; undefined if messages are the answer. */
export function answerTo(jetStream: JetStream, message: Message): Answer | undefined {
  const words = message.subject.split('.').slice(2);
  const text = message.payload.slice(message.headerLength);
  let given: Fields;
  try {
    given = /^\s*\{/.test(text) ? (JSON.parse(text) as Fields) : {};
  } catch {
    return plain({ error: { code: 400, err_code: 10025, description: 'invalid JSON' } });
  }
  const request = { jetStream, words, given, reply: message.reply };
  if (words[0] === 'CONSUMER' && words[1] === 'MSG' && words[2] === 'NEXT') {
    const asked = Object.keys(given).length > 0 ? given : { batch: Number(text) || 1, no_wait: text.trim() === '' };
    jetStream.streams
      .get(words[3] ?? '')
      ?.consumers.get(words[4] ?? '')
      ?.pull(message.reply, asked, jetStream.now);
    return undefined;
  }
  const name = [3, 2, 1]
    .map((length) => words.slice(0, length).join('.'))
    .find((each) => each === 'DIRECT.GET' || Object.hasOwn(ACTS, each));
  if (name === undefined) return undefined;
  if (name === 'DIRECT.GET') return jetStream.streams.has(words[2] ?? '') ? direct(request) : undefined;
  const [type, act] = ACTS[name]!;
  const head = { type: `io.nats.jetstream.api.v1.${type}_response` };
  // The subject's tokens are shifted for operations that have more of them than `KIND.ACT.NAME`.
  try {
    return plain({ ...head, ...act(request) });
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    jetStream.counts.errors++;
    return plain({ ...head, error: error.error });
  }
}

function plain(fields: Fields): Answer {
  return { payload: JSON.stringify(fields), headerLength: 0 };
}
