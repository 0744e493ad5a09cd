// The key `subscriptions` of a workload, and the operations and the plan that follow from it.

import { HABITS, type Habit, choosesPosition } from '@netreel/checkers';
import { FEED_PLACEHOLDERS, type FeedPlan, type OperationPlan, usesPlaceholder } from '@netreel/load';
import { SECOND } from '@netreel/sim';
import { z } from 'zod';
import { partsOf } from './client-url.js';
import { etcdFeedOf } from './etcd-feed.js';
import { type GivenOperation, type WrittenOperation, longForm, shortForm } from './operation-shape.js';
import { patterns, place } from './request-shape.js';
import type { Mistake } from './session-plan.js';
import { duration, flag, names, oneOf, share, text, whole, word } from '../values.js';

const TYPES = ['publish', 'delete', 'trim', 'subscribe'] as const;
const USUAL_HABITS: readonly Habit[] = ['stay', 'resume', 'oldest', 'slow'];
const USUAL = { deletesPpm: 300_000, trimEveryNs: SECOND, size: 256 } as const;
const READERS_MAX = 30;
const SIZE_MAX = 65_536;

/** The placeholders of each operation beside `$target`, `$client` and `$id`. */
const PLACEHOLDERS = {
  publish: ['value', 'key'],
  delete: ['key', 'value'],
  trim: ['position'],
  subscribe: ['after', 'next'],
};

const plain = longForm.pick({
  http: true,
  run: true,
  call: true,
  body: true,
  form: true,
  headers: true,
  before: true,
  ok: true,
  failed: true,
});
const change = plain.extend({ position: place.optional().describe("Where the answer has the event's position") });
const subscribe = plain
  .omit({ ok: true })
  .extend({
    events: place.optional().describe('Where a message has its events (default: it is one event, or a list of them)'),
    position: place.optional().describe('Where an event has its position (default: the id of a server-sent event)'),
    value: place.optional().describe('Where an event has its value (default: all of it)'),
    key: place.optional().describe('Where an event without a value has the key that was deleted'),
    expired: patterns.optional().describe('Answers and messages which say that a trim has passed the reader'),
    oldest: place.optional().describe('Where such a message has the oldest position that is kept'),
    ignore: patterns.optional().describe('Messages that are left out'),
    types: names.optional().describe('The types of server-sent events that have the values, such as message'),
    start: text.optional().describe('$after while no position is known (default: 0)'),
  });

const operation = <Long extends z.ZodType>(long: Long, description: string) =>
  shortForm
    .transform((given) => given as z.output<Long>)
    .or(long)
    .optional()
    .describe(description);

export const habitsShape = z
  .array(oneOf(HABITS))
  .min(1)
  .max(READERS_MAX)
  .or(oneOf(HABITS).transform((one) => [one]));
export const paddingShape = whole(0, SIZE_MAX);
export const trimEveryShape = duration.or(z.enum(['never']).transform(() => 0));

export const subscriptionsShape = z.strictObject({
  'client': word.optional().describe('An etcd://, redis:// or nats:// URL, in place of the operations'),
  'publish': operation(change, 'Appends $value to the feed, under the new key $key'),
  'delete': operation(change, 'Deletes $key, which is an event too'),
  'trim': operation(plain, 'Removes the events before $position, and keeps that one'),
  'subscribe': operation(subscribe, 'Returns or streams the events after $after, that is from $next on'),
  'cursor': oneOf(['reader', 'server', 'none'])
    .optional()
    .describe(
      "Who keeps a reader's position: the reader (default), the server under $client, or none if the feed has no past",
    ),
  'readers': habitsShape
    .optional()
    .describe('How the readers behave (default: all that the cursor allows; ahead only for etcd)'),
  'deletes': share.optional().describe('The share of the changes that are deletes (default: 30%)'),
  'trim-every': trimEveryShape.optional().describe('The mean time between two trims, or never (default: 1s)'),
  'size': paddingShape.optional().describe('With client: the bytes of padding in each event (default: 256)'),
  'opaque': flag.optional().describe('Positions have no order of their own, even if they look like numbers'),
});

type Subscriptions = z.output<typeof subscriptionsShape>;

interface Written {
  readonly name: string;
  readonly to?: readonly string[] | undefined;
  readonly encoding?: string | undefined;
  readonly keys?: unknown;
  readonly login?: unknown;
  readonly subscriptions: Subscriptions;
}

export class FeedReader {
  readonly plan: FeedPlan;
  readonly operations: readonly GivenOperation[];
  readonly isBase64: boolean;
  private readonly given: Subscriptions;
  private readonly mistake: Mistake;
  /** Undefined if the readers keep their own. */
  private readonly cursor: FeedPlan['traits']['cursor'];
  private readonly hasLogin: boolean;

  constructor(written: Written, mistake: Mistake) {
    this.mistake = (path, problem) => mistake(['subscriptions', ...path], problem);
    const { client, size = USUAL.size } = written.subscriptions;
    if (written.keys !== undefined)
      throw mistake(['keys'], 'subscriptions have one feed, and a new key for each value');
    if (client !== undefined && written.encoding !== undefined)
      throw mistake(['encoding'], 'the built-in client knows its encoding');
    const isEtcd = partsOf(client ?? '')?.scheme === 'etcd';
    const given = (this.given = { ...written.subscriptions, ...this.builtIn(written, size) });
    const cursor = (this.cursor = given.cursor === 'reader' ? undefined : given.cursor);
    this.hasLogin = written.login !== undefined;
    this.checkKeys();
    if (cursor !== undefined) this.refusePositions();
    const { events, position, value, key, oldest, types, expired = [], ignore = [], start = '0' } = given.subscribe!;
    const { 'deletes': deletesPpm = USUAL.deletesPpm, 'trim-every': trimEveryNs = USUAL.trimEveryNs } = given;
    const isUsed = { publish: true, subscribe: true, delete: deletesPpm > 0, trim: trimEveryNs > 0 };
    this.operations = TYPES.filter((type) => given[type] !== undefined && isUsed[type]).map((type) => {
      const { value: _value, ...rest } = given[type] as WrittenOperation;
      return { path: ['subscriptions', client === undefined ? type : 'client'], type, given: rest };
    });
    this.isBase64 = isEtcd || written.encoding === 'base64';
    this.plan = {
      traits: {
        isOpaque: given.opaque === true,
        announcesTrims: oldest !== undefined || expired.length > 0,
        ...(cursor && { cursor }),
      },
      readers: given.readers ?? (isEtcd ? HABITS : USUAL_HABITS.filter((habit) => !cursor || !choosesPosition(habit))),
      deletesPpm: given.delete ? deletesPpm : 0,
      trimEveryNs: given.trim ? trimEveryNs : 0,
      start,
      size,
      format: { events, position, value, key, oldest, expired, ignore, types },
    };
  }

  /** Checks the placeholders of one of `operations`, and adds the place of its position. */
  complete(plan: OperationPlan): OperationPlan {
    const type = plan.type as (typeof TYPES)[number];
    const { kind } = plan.transport;
    if (type === 'subscribe' && this.cursor !== undefined) this.checkWithoutPosition(plan);
    else if (kind !== 'function' && kind !== 'protocol') {
      const own = PLACEHOLDERS[type];
      const used = ['key', 'value', ...FEED_PLACEHOLDERS].filter((name) => usesPlaceholder(plan, name));
      const stray = used.find((name) => !own.includes(name));
      if (stray !== undefined) throw this.mistake([type], `${type} has no $${stray}, but $${own.join(' and $')}`);
      // Server-sent events have the position in the header Last-Event-ID.
      if (used.length === 0 && !(type === 'subscribe' && kind === 'http'))
        throw this.mistake([type], `${type} must use $${own[0]!}`);
    }
    const position = type === 'publish' || type === 'delete' ? this.given[type]!.position : undefined;
    return { ...plan, ...(position && { position }) };
  }

  private builtIn({ name, to = [], subscriptions }: Written, size: number): Subscriptions {
    const { client } = subscriptions;
    if (client === undefined) return {};
    const own = TYPES.find((type) => subscriptions[type] !== undefined);
    if (own !== undefined) throw this.mistake([own], `give either client or ${own}`);
    const url = partsOf(client);
    if (url?.scheme === 'etcd') {
      const operations = etcdFeedOf(url, name, to, size);
      if (typeof operations === 'string') throw this.mistake(['client'], operations);
      return subscriptionsShape.parse(operations);
    }
    if (!/^(rediss?|nats|tls)$/.test(url?.scheme ?? ''))
      throw this.mistake(['client'], 'expected a URL of etcd, redis or nats; other servers need publish and subscribe');
    const byClient: WrittenOperation = { client };
    return { publish: { ...byClient, position: { path: ['0'] } }, trim: byClient, subscribe: byClient };
  }

  private checkKeys(): void {
    const { given, mistake } = this;
    if (given.publish === undefined || given.subscribe === undefined)
      throw mistake([], 'subscriptions need a client, such as etcd://$target, or publish and subscribe');
    const { http, position, key, value, types } = given.subscribe;
    if ((given.client ?? http ?? position ?? this.cursor) === undefined)
      throw mistake(
        ['subscribe'],
        'subscribe needs position and value, which say where an event has them, or the key cursor',
      );
    if (types !== undefined && http === undefined)
      throw mistake(['subscribe', 'types'], 'types belongs to server-sent events, and so to http');
    if (given.delete !== undefined && (key === undefined || value === undefined))
      throw mistake(['delete'], 'a deletion is an event with a key and no value, so subscribe needs key and value');
    if (given.deletes && !given.delete) throw mistake(['deletes'], 'deletes needs the operation delete, or etcd');
    if (given['trim-every'] && !given.trim) throw mistake(['trim-every'], 'trim-every needs the operation trim');
    if (given.size !== undefined && given.client === undefined)
      throw mistake(['size'], 'size belongs to client; put padding into publish');
  }

  /** Refuses the keys that need a position. */
  private refusePositions(): void {
    const { given } = this;
    const { position, expired, oldest, start } = given.subscribe!;
    const { client, trim, opaque } = given;
    const keys = {
      client,
      trim,
      opaque,
      expired,
      oldest,
      start,
      position: position ?? given.publish!.position ?? given.delete?.position,
    };
    const stray =
      Object.entries(keys).find(([, value]) => value !== undefined)?.[0] ?? given.readers?.find(choosesPosition);
    if (stray !== undefined)
      throw this.mistake(['cursor'], `${stray} needs cursor: reader, since other readers have no positions`);
  }

  private checkWithoutPosition(plan: OperationPlan): void {
    const { transport } = plan;
    if (transport.kind === 'function') return;
    const refusal = (problem: string) => this.mistake(['subscribe'], `with cursor: ${this.cursor!}, ${problem}`);
    const stray = ['key', 'value', ...FEED_PLACEHOLDERS].find((name) => usesPlaceholder(plan, name));
    if (stray !== undefined) throw refusal(`subscribe has no $${stray}`);
    if (this.cursor === 'server' && !usesPlaceholder(plan, 'client') && !(transport.kind === 'http' && this.hasLogin))
      throw refusal('subscribe must use $client, by which the server knows each reader');
    if (this.cursor === 'none' && transport.kind === 'line' && transport.session.kind !== 'postgres')
      throw refusal('only a postgres:// session can listen; leave out session, and give commands');
  }
}
