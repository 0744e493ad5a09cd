// Reads a GraphQL API's introspection, and tries its mutations until a query shows their text again.

import type { Outgoing, Visited } from '../../http/lab-client.js';
import { describeAnswer, shows } from '../../http/status.js';
import { wordsOf } from '../../http/values.js';
import type { LabScript } from '../../script/trial-lab.js';
import { NO_WRITE } from './api.js';
import { type Filler, contentFiller } from './field-values.js';
import { HARMFUL, SIDE_WORK } from './frontier.js';
import { enterGraphql, findEndpoint, presentCredentials, takesPassword } from './graphql-entrance.js';
import {
  answerOf,
  argumentsOf,
  expecting,
  idOf,
  lacksRights,
  postOf,
  recordsIn,
  requestOf,
  resultOf,
  typesShownBy,
} from './graphql-request.js';
import { GraphqlSchema, INTROSPECTION, type RootField } from './graphql-schema.js';
import { type ApiObject, objectOf } from './openapi.js';
import { CREATES } from './page.js';
import type { Visit } from './visit.js';

/** An item to which a mutation can refer, and the exchanges that give its id. */
interface Item {
  readonly id: string;
  readonly exchanges: readonly Visited[];
}

const UNDOES = /\b(clear|drop|truncate|erase|wipe|empty|cancel|archive|discard|prune|ban|block|un(?!i)[a-z]+)\b/;
/** A changed setting could lock the visitor out. */
const SETTING = /setting|config|preference/;
const ADDS = /\b(insert|post|send|save)\b/;
const PAGE_SIZE = /^(first|last|limit|take|per_?page|page_?size)$/i;
const ITEMS_WANTED = 100;
const MUTATIONS_MAX = 10;
const QUERIES_MAX = 5;

export function* exploreGraphql(visit: Visit): LabScript<void> {
  const probe = visit.browser.isExhausted ? undefined : yield* findEndpoint(visit);
  if (probe === undefined) return;
  const { url } = probe.request;
  const request = postOf(url, INTROSPECTION);
  let answer = yield* visit.browser.send(request);
  const isLocked = resultOf(answer, '__schema') === undefined && lacksRights(answer);
  if (isLocked && (yield* presentCredentials(visit, request))) answer = yield* visit.browser.send(request);
  const schema = objectOf(answerOf(answer)['data'])['__schema'];
  if (schema) {
    visit.tell(`read the GraphQL schema at ${url.pathname}`);
    yield* new GraphqlExplorer(visit, url, new GraphqlSchema(objectOf(schema))).explore();
  } else if (visit.writes.length === 0) {
    visit.needs.push(`the introspection of GraphQL at ${url.pathname} got ${describeAnswer(answer)}`);
  }
}

class GraphqlExplorer {
  private hasAskedToEnter = false;
  /** By the words of their types. */
  private readonly items = new Map<string, Item | undefined>();

  constructor(
    private readonly visit: Visit,
    private readonly url: URL,
    private readonly schema: GraphqlSchema,
  ) {}

  *explore(): LabScript<void> {
    const { visit } = this;
    yield* this.findRead();
    const earlier = visit.writes.length;
    for (const mutation of this.ranked().slice(0, MUTATIONS_MAX)) {
      if (visit.hasEnough(earlier)) return;
      if (!(yield* this.tryWrite(mutation, false))) yield* this.tryWrite(mutation, true);
    }
  }

  /** A query that anyone may send, by which availability is measured. */
  private *findRead(): LabScript<void> {
    const { visit, schema } = this;
    const reads = schema.queries.filter(
      (each) => each.type !== schema.queryType && this.queryOf(each, {}) !== undefined,
    );
    for (const query of reads
      .sort((a, b) => Number(schema.isLeaf(a)) - Number(schema.isLeaf(b)))
      .slice(0, QUERIES_MAX)) {
      const answer = yield* visit.browser.send(this.queryOf(query, {})!);
      if (resultOf(answer, query.name) !== undefined) return visit.see({ exchange: expecting(answer, query.name) });
    }
  }

  /** Those that take a text and delete nothing. The first create an item, and refer to no other. */
  private ranked(): RootField[] {
    const ranks = this.schema.mutations.flatMap((mutation) => {
      const words = wordsOf(mutation.name);
      if ([HARMFUL, UNDOES, SETTING, NO_WRITE].some((each) => each.test(words)) || takesPassword(this.schema, mutation))
        return [];
      if (!JSON.stringify(this.argumentsWith(mutation, 'TEXT', true)).includes('TEXT')) return [];
      const adds = CREATES.test(words) || ADDS.test(words);
      const takesList = mutation.isList || mutation.args.some(({ isList }) => isList);
      const rank = (adds ? 0 : 8) + (SIDE_WORK.test(words) ? 4 : 0) + (takesList ? 2 : 0);
      return { mutation, rank: rank + this.referencesOf(mutation).length };
    });
    return ranks.sort((a, b) => a.rank - b.rank).map(({ mutation }) => mutation);
  }

  /** The words of the types whose ids a mutation needs, such as `post` for `postId`. */
  private referencesOf(mutation: RootField): string[] {
    const references: string[] = [];
    argumentsOf(this.schema, mutation, ({ type, words, isRequired }) => {
      if (type === 'id' && isRequired) references.push(subjectOf(words));
      return undefined;
    });
    return references.filter(Boolean);
  }

  private argumentsWith(mutation: RootField, text: string, isThorough: boolean): ApiObject {
    const fillContent = contentFiller(text, isThorough);
    const fill: Filler = (field, preset) => {
      if (field.type !== 'id') return fillContent(field, preset);
      // A bare `id` is that of the new item.
      const subject = subjectOf(field.words);
      return field.isRequired ? (subject ? (this.items.get(subject)?.id ?? '1') : text) : undefined;
    };
    return argumentsOf(this.schema, mutation, fill);
  }

  private *tryWrite(mutation: RootField, isThorough: boolean): LabScript<boolean> {
    const { visit, schema } = this;
    const references = this.referencesOf(mutation);
    for (const subject of references)
      if (!this.items.get(subject)) this.items.set(subject, yield* this.listed(subject));
    const text = visit.browser.uniqueText();
    const request = requestOf(schema, this.url, mutation, this.argumentsWith(mutation, text, isThorough));
    if (!request.body!.includes(text)) return false;
    const answer = yield* visit.browser.send(request);
    const result = resultOf(answer, mutation.name);
    if (result === undefined) {
      if (yield* this.enter(request, answer)) return yield* this.tryWrite(mutation, isThorough);
      visit.refusedWrite ??= answer;
      return false;
    }
    const hasText = (value: unknown): boolean => typeof value === 'string' && value.includes(text);
    const record = recordsIn(result).find((each) => JSON.stringify(each).includes(text) && idOf(each) !== undefined);
    const own = record ?? recordsIn(result)[0] ?? (typeof result === 'boolean' ? {} : { id: result });
    const found = yield* this.readBack(mutation, own, text);
    // A payload may report an error as data. Without a read-back, only a stored text tells it from a write.
    if (found === undefined && answer.reach.stored.length === 0 && answer.reach.written.length < 2) return false;
    const [shown] =
      recordsIn(result)
        .flatMap((each) => Object.entries(each))
        .find(([, value]) => hasText(value)) ?? [];
    const write = expecting(answer, mutation.name, shown);
    const exchanges = [...new Set(references.flatMap((each) => this.items.get(each)?.exchanges ?? [])), write];
    for (const type of record ? typesShownBy(schema, mutation.type).slice(0, 2) : []) {
      this.items.set(wordsOf(type), { id: String(idOf(record!)), exchanges });
    }
    visit.wrote(exchanges, found?.read, found?.isOwn ?? false);
    return true;
  }

  /** A resolver that misses its user may fail with any message, so the first refusal always leads to a login. */
  private *enter(request: Outgoing, refusal: Visited): LabScript<boolean> {
    const { visit } = this;
    if (this.hasAskedToEnter) return false;
    this.hasAskedToEnter = true;
    if (yield* enterGraphql(visit, this.schema, request)) return true;
    if (!lacksRights(refusal)) return false;
    if (yield* presentCredentials(visit, request)) return true;
    visit.needLogin(`GraphQL at ${this.url.pathname}`, true);
    return false;
  }

  private *listed(subject: string): LabScript<Item | undefined> {
    const shown = ({ type }: RootField): boolean =>
      typesShownBy(this.schema, type).some((each) => wordsOf(each) === subject);
    const query = this.schema.queries.find((each) => shown(each) && this.queryOf(each, {}) !== undefined);
    if (query === undefined) return undefined;
    const answer = yield* this.visit.browser.send(this.queryOf(query, {})!);
    const id = recordsIn(resultOf(answer, query.name)).map(idOf).find(Boolean);
    return id === undefined ? undefined : { id: String(id), exchanges: [expecting(answer, query.name)] };
  }

  /** The queries for the mutation's own types come first, and among them those for the one item. */
  private *readBack(
    mutation: RootField,
    record: ApiObject,
    text: string,
  ): LabScript<{ read: Visited; isOwn: boolean } | undefined> {
    const { schema, visit } = this;
    const types = typesShownBy(schema, mutation.type).filter((each) => schema.typeOf(each).kind === 'OBJECT');
    const stems = wordsOf(mutation.name).split(' ').slice(1);
    const candidates = schema.queries.flatMap((query) => {
      const key = { id: idOf(record) };
      const request = takesPassword(schema, query) ? undefined : this.queryOf(query, query.isList ? {} : key);
      if (request === undefined) return [];
      const isOwn = request.body !== this.queryOf(query, {})?.body;
      const isOfType = typesShownBy(schema, query.type).some((each) => types.includes(each));
      const isNamesake = stems.some((stem) => wordsOf(query.name).includes(stem));
      return { query, request, isOwn, rank: (isOfType ? 0 : 4) + (isNamesake ? 0 : 1) + (isOwn ? 0 : 2) };
    });
    for (const { query, request, isOwn } of candidates.sort((a, b) => a.rank - b.rank).slice(0, QUERIES_MAX)) {
      const read = yield* visit.browser.send(request);
      if (resultOf(read, query.name) !== undefined && shows(read, text))
        return { read: expecting(read, query.name), isOwn };
    }
    return undefined;
  }

  /** Undefined if it needs more than the size of a page and `key`. */
  private queryOf(query: RootField, { id }: { readonly id?: unknown }): Outgoing | undefined {
    const values: Record<string, unknown> = {};
    for (const { name, type, isRequired } of query.args) {
      const member = this.schema.typeOf(type).members.find((each) => each.name === 'id' && this.schema.isLeaf(each));
      const isKey = /^(_?id|uuid)$|[a-z]Id$|_id$/.test(name) && (isRequired || name === 'id');
      if (id !== undefined && isKey) values[name] = type === 'Int' ? Number(id) : id;
      else if (id !== undefined && member !== undefined && isRequired) values[name] = { id };
      else if (isRequired && PAGE_SIZE.test(name)) values[name] = ITEMS_WANTED;
      else if (isRequired) return undefined;
    }
    return requestOf(this.schema, this.url, query, values);
  }
}

const subjectOf = (words: string): string => words.replace(/ ?\bids?$/, '');
