// Finds a site's OpenAPI document, and tries its reads and writes.

import { headerOf } from '@netreel/scenario';
import { parseJson } from '@netreel/text';
import { textOf } from '../../http/exchange.js';
import type { Outgoing, Visited } from '../../http/lab-client.js';
import { isDenied, isSuccess, statusOf } from '../../http/status.js';
import { wordsOf } from '../../http/values.js';
import type { LabScript } from '../../script/trial-lab.js';
import { apiUrl, enterApi } from './api-entrance.js';
import { ApiRequest, segmentOf } from './api-request.js';
import { contentFiller } from './field-values.js';
import { FILE_FORMATS, fileFiller } from './file-values.js';
import { findFile } from './find-file.js';
import { findText } from './find-text.js';
import { HARMFUL, SIDE_WORK } from './frontier.js';
import { ApiDocument, type ApiOperation, objectOf, parseApiDocument } from './openapi.js';
import { pageOf } from './page.js';
import { exampleOf } from './schema-values.js';
import { Visit } from './visit.js';

/** Where frameworks serve the document, or a page that names it. */
const USUAL_DOCUMENTS = [
  ...['', 'api/', 'api/v1/', 'api/v2/', 'v1/'].flatMap((root) => [`${root}openapi.json`, `${root}swagger.json`]),
  'openapi.yaml',
  'docs/openapi.json',
  'v3/api-docs',
  'v2/api-docs',
  'swagger/v1/swagger.json',
  'swagger/doc.json',
  'api/schema/',
  'api-json',
  'q/openapi',
  'documentation/json',
  'api-docs',
  'api/docs',
  'docs',
  'api',
];
const USUAL_PREFIXES = ['', '/api', '/api/v1', '/v1'];
const GUESSES_MAX = 31;
const READS_MAX = 6;
const WRITES_MAX = 16;
const UPLOADS_MAX = 2;
/** A POST with such a word changes nothing, or only a session. */
export const NO_WRITE = /\b(log ?in|sign ?(in|up)|auth|password|search|query|validate|verify|preview|render|test)\b/;
const PARAMETER = /\{([^}]+)\}/;
/** The ends of paths below a list, such as `{id}` and `{id}/content`. */
const ITEM = /^\{([^}]+)\}(\/?)$/;
const ITEM_OR_PART = /^\{([^}]+)\}([^{]*)$/;

interface ApiWrite {
  readonly path: string;
  readonly text: string;
  /** The write itself is the last. */
  readonly exchanges: readonly Visited[];
  readonly readBack: Visited | undefined;
  readonly isOwnPage: boolean;
  readonly download?: Visited;
}

export function* findDocument(visit: Visit): LabScript<ApiDocument | undefined> {
  const asked = new Set<string>();
  const usual = ['', ...USUAL_DOCUMENTS].map((path) => visit.urlOf(path).href);
  while (asked.size < GUESSES_MAX && !visit.browser.isExhausted) {
    const href = [...visit.documentUrls, ...usual].find((each) => !asked.has(each));
    if (href === undefined) break;
    asked.add(href);
    const answer = (yield* visit.browser.follow({ url: new URL(href) })).at(-1)!;
    if (!isSuccess(answer)) continue;
    const document = /"(openapi|swagger)"\s*:|^(openapi|swagger):/m.test(textOf(answer))
      ? parseApiDocument(textOf(answer))
      : '';
    if (typeof document !== 'string') {
      visit.tell(`read the API's description at ${answer.request.url.pathname}`);
      return document;
    }
    visit.noteDocuments(answer);
  }
  return undefined;
}

export class ApiExplorer {
  private hasAskedToEnter = false;
  /** By path: the answers to reads of lists, and the writes that added to them. */
  private readonly lists = new Map<string, Visited>();
  private readonly creations = new Map<string, readonly Visited[]>();

  constructor(
    private readonly visit: Visit,
    private document: ApiDocument,
  ) {}

  *explore(): LabScript<void> {
    const { visit } = this;
    [visit.apiPrefix, this.document] = yield* this.findServer();
    const operations = ranked(this.document);
    const reads = operations.filter(({ method, path }) => method === 'GET' && !PARAMETER.test(path));
    for (const operation of reads.slice(0, READS_MAX)) {
      visit.see({
        exchange: yield* this.send(
          new ApiRequest(this.document, contentFiller('a')).for(operation, apiUrl(visit, operation.path)),
        ),
      });
    }
    const earlier = visit.writes.length;
    const writes = operations.filter(({ method, path }) => method !== 'GET' && !NO_WRITE.test(wordsOf(path)));
    let uploads = 0;
    // An upload is worth a try even after enough other writes.
    for (const [index, operation] of writes.entries()) {
      const isUpload = this.takesFiles(operation) && uploads++ < UPLOADS_MAX && !visit.browser.isExhausted;
      if (!isUpload && (index >= WRITES_MAX || visit.hasEnough(earlier))) continue;
      if (!(yield* this.tryFormats(operation, false))) yield* this.tryFormats(operation, true);
    }
  }

  /** A guard may refuse unknown paths too, so the server that answers a read is better than one that refuses it. */
  private *findServer(): LabScript<[prefix: string, document: ApiDocument]> {
    const { visit, document } = this;
    const { servers } = document;
    const groups = [...USUAL_PREFIXES.map((prefix) => [prefix, servers] as const), ['', [document.at('')]] as const];
    for (const [prefix, group] of groups) {
      let refusing: ApiDocument | undefined;
      for (const server of group) {
        for (const path of probesOf(server)) {
          const answer = yield* visit.browser.send({ url: apiUrl(visit, path, prefix) });
          // The server of a single-page application answers unknown paths with its page.
          if (statusOf(answer) === 404 || (isSuccess(answer) && answer.response.mediaType.includes('html'))) continue;
          if (isSuccess(answer)) return [prefix, server];
          refusing ??= server;
          break;
        }
      }
      if (refusing !== undefined) return [prefix, refusing];
    }
    return ['', document];
  }

  private *send(request: Outgoing): LabScript<Visited> {
    const { visit } = this;
    const answer = yield* visit.browser.send(request);
    if (!isDenied(answer) || this.hasAskedToEnter) return answer;
    this.hasAskedToEnter = true;
    // An account may log in, and still lack the right to this one request.
    return (yield* enterApi(visit, this.document, answer)) && request.method === 'GET'
      ? yield* visit.browser.send(request)
      : answer;
  }

  private takesFiles({ body }: ApiOperation): boolean {
    return new ApiRequest(this.document, contentFiller('')).fileFieldsOf(body).size > 0;
  }

  /** The request goes without files if the server takes none. */
  private *tryFormats(operation: ApiOperation, usesExamples: boolean): LabScript<boolean> {
    const upload = this.takesFiles(operation) ? yield* this.bestUpload(operation, usesExamples) : undefined;
    const write = upload ?? (yield* this.tryWrite(operation, usesExamples));
    if (write === undefined) return false;
    this.creations.set(withoutSlash(write.path), write.exchanges);
    this.visit.wrote(write.exchanges, write.readBack, write.isOwnPage);
    if (upload !== undefined) this.visit.tellUpload(upload.exchanges.at(-1)!, upload.download);
    return true;
  }

  /** The first upload whose bytes come back, or else whose text does. A server may save an item without its file. */
  private *bestUpload(operation: ApiOperation, usesExamples: boolean): LabScript<ApiWrite | undefined> {
    const { browser } = this.visit;
    const writes: ApiWrite[] = [];
    for (const format of FILE_FORMATS) {
      const write = yield* this.tryWrite(operation, usesExamples, format);
      if (write === undefined) continue;
      const upload = write.exchanges.at(-1)!;
      const download = yield* findFile(browser, {
        upload,
        text: write.text,
        page: write.readBack ?? upload,
        earlier: writes.flatMap(({ readBack }) => readBack ?? []),
        guesses: [
          ...pageOf(browser, upload).links,
          ...this.ownPagesOf(operation, upload, ITEM_OR_PART),
          upload.request.url,
        ],
      });
      if (download !== undefined) return { ...write, download };
      writes.push(write);
    }
    return writes.find(({ readBack }) => readBack) ?? writes[0];
  }

  private *tryWrite(operation: ApiOperation, usesExamples: boolean, format?: number): LabScript<ApiWrite | undefined> {
    const { visit } = this;
    const requestWith = (text: string, path = operation.path): Outgoing =>
      new ApiRequest(
        this.document,
        contentFiller(text, usesExamples && !operation.body?.schema['required']),
        usesExamples,
        format === undefined ? undefined : fileFiller(text, format),
      ).for(operation, apiUrl(visit, path));
    const text = visit.browser.fittingText(requestWith);
    const place = yield* this.placeOf(operation, text);
    if (place === undefined) return undefined;
    const request = requestWith(text, place.path);
    const answer = yield* this.send(request);
    if (!isSuccess(answer)) {
      visit.refusedWrite ??= answer;
      return undefined;
    }
    const list = apiUrl(visit, place.path);
    const hasText = `${request.url.href} ${request.body}`.includes(text);
    const pages = [...this.ownPagesOf(operation, answer), list].map((url) => ({
      url,
      headers: { accept: 'application/json' },
    }));
    const readBack = hasText ? yield* findText(visit.browser, text, pages) : undefined;
    const { reached, written, stored } = answer.reach;
    const hasEffect =
      statusOf(answer) !== 200 || written.length > 1 || stored.length > 0 || (!hasText && reached.length > 1);
    if (readBack === undefined && !hasEffect) return undefined;
    // A worker completes what was only accepted, some time after the answer.
    const isOwnPage =
      statusOf(answer) !== 202 && (readBack?.request.url.href !== list.href || list.href.includes(text));
    return { path: place.path, text, exchanges: [...place.before, answer], readBack, isOwnPage };
  }

  /**
   * Fills the path's parameters from the lists above them. `before`: the exchanges that gave the
   * values.
   */
  private *placeOf(
    { path: written, method, parameters }: ApiOperation,
    text: string,
  ): LabScript<{ path: string; before: Visited[] } | undefined> {
    const before = new Set<Visited>();
    let path = written;
    for (let found = PARAMETER.exec(path); found !== null; found = PARAMETER.exec(path)) {
      const [whole, name] = found as string[] as [string, string];
      const list = withoutSlash(path.slice(0, found.index));
      const isNew = method === 'PUT' && path.endsWith(whole);
      const sources = isNew ? [] : (this.creations.get(list) ?? [yield* this.read(list)]);
      const listed =
        sources.length > 0 && isSuccess(sources.at(-1)!) ? idIn(parseJson(textOf(sources.at(-1)!)), name) : undefined;
      const parameter = parameters.find((each) => each.name === name && each.place === 'path');
      const value = isNew ? text : (listed ?? exampleOf(parameter?.schema ?? {}));
      if (value === undefined) return undefined;
      // A name such as `default` is the same in every lab.
      if (listed !== undefined && /\d/.test(listed)) for (const each of sources) before.add(each);
      path = path.replace(whole, segmentOf(name, value, parameter?.encoding));
    }
    return { path, before: [...before] };
  }

  private *read(path: string): LabScript<Visited> {
    if (!this.lists.has(path))
      this.lists.set(path, (yield* this.visit.browser.follow({ url: apiUrl(this.visit, path) })).at(-1)!);
    return this.lists.get(path)!;
  }

  private ownPagesOf({ path }: ApiOperation, answer: Visited, pattern = ITEM): URL[] {
    const { url } = answer.request;
    const head = `${withoutSlash(path)}/`;
    const items = this.document.operations
      .filter((each) => each.method === 'GET' && each.path.startsWith(head))
      .flatMap((each) => {
        const [, name, end] = pattern.exec(each.path.slice(head.length)) ?? [];
        const id = name && idIn(parseJson(textOf(answer)), name);
        return id ? `${withoutSlash(url.pathname)}/${encodeURIComponent(id)}${end}` : [];
      });
    return [...items, headerOf(answer.response, 'location') ?? []]
      .flat()
      .flatMap((each) => this.visit.browser.resolve(each, url) ?? []);
  }
}

/** An API has the most operations for what it is about. */
function ranked({ operations }: ApiDocument): ApiOperation[] {
  const useful = operations.filter(({ path }) => !HARMFUL.test(wordsOf(path)));
  const below = new Map<string, number>();
  for (const { path } of useful) {
    for (const { index } of path.matchAll(/\/\{/g))
      below.set(path.slice(0, index), (below.get(path.slice(0, index)) ?? 0) + 1);
  }
  const rankOf = ({ path, method }: ApiOperation): number =>
    path.split('{').length
    + (SIDE_WORK.test(wordsOf(path)) ? 4 : 0)
    + (method === 'PUT' ? 1 : 0)
    - Math.log2(1 + (below.get(withoutSlash(path)) ?? 0));
  return useful.sort((a, b) => rankOf(a) - rankOf(b));
}

/** The paths by which a server is tried. A path that only takes writes may still answer 405. */
const probesOf = (document: ApiDocument): string[] =>
  ranked(document)
    .filter(({ path }) => path !== '/' && !PARAMETER.test(path))
    .sort((a, b) => Number(b.method === 'GET') - Number(a.method === 'GET'))
    .map(({ path }) => path)
    .filter((path, index, all) => all.indexOf(path) === index)
    .slice(0, 2);

const withoutSlash = (path: string): string => path.replace(/\/$/, '');

/** The value for a path's parameter in a record, or in the first record of a list. */
function idIn(json: unknown, parameter: string, depth = 0): string | undefined {
  const record = objectOf(json);
  const own = [parameter, wordsOf(parameter).split(' ').at(-1)!, 'id', 'uuid', '_id', 'slug', 'key', 'name']
    .map((key) => record[key])
    .find((each) => typeof each === 'string' || typeof each === 'number');
  if (own !== undefined || depth > 2) return own?.toString();
  return Object.values(record)
    .slice(0, 10)
    .map((each) => idIn(each, parameter, depth + 1))
    .find((each) => each !== undefined);
}
