// Requests to the Docker API as clients send them, right ones and spoilt ones, for every route there is.

import {
  type ApiRequest,
  type ArchiveEntry,
  bytesOf,
  writeArchive,
} from '../../../packages/docker/docker-api/src/index.js';
import { READERS } from '../../../packages/docker/docker-api/src/read.js';
import { ACTION_ROUTES } from '../../../packages/docker/docker-api/src/routes.js';
import type { Json, RandomStream } from '../../../packages/base/sim/src/index.js';
import { ODD_TEXTS, changed, pick, spoiltText } from './odd-values.js';
import seeds from './request-seeds.json';

export const ROUTES: readonly Pick<ApiRequest, 'method' | 'path'>[] = [
  ...READERS,
  ...ACTION_ROUTES,
  { method: 'GET', path: '/info' },
  { method: 'GET', path: '/system/df' },
];

/** What there is, by its kind, so that most requests are about something. */
const NAMES: Readonly<Record<string, readonly string[]>> = seeds.names;
const QUERY: Readonly<Record<string, readonly string[]>> = seeds.query;
/** By the end of a route's path; of several that fit, the longest counts. */
const BODIES: readonly (readonly [string, readonly Json[]])[] = Object.entries(
  seeds.bodies as Record<string, readonly Json[]>,
).sort(([a], [b]) => b.length - a.length);
const TAKES_ARCHIVE = /^\/(build|images\/load|images\/create|containers\/\{id\}\/archive)$/;

/** The next request: about any route, right in every fourth case. */
export function anyRequest(random: RandomStream): ApiRequest {
  const { method, path } = pick(random, ROUTES);
  const changes = random.chance(1, 4) ? 0 : 1 + random.below(3);
  const content = TAKES_ARCHIVE.test(path) ? archive(random, changes) : undefined;
  const body = content !== undefined ? null : pick(random, BODIES.find(([end]) => path.endsWith(end))?.[1] ?? [null]);
  return {
    method,
    path: pathOf(random, path),
    query: queryOf(random, changes),
    body: modest(changed(random, body, changes)),
    ...(content === undefined ? {} : { content }),
    ...(random.chance(1, 5) ? { version: `1.${24 + random.below(24)}` } : {}),
  };
}

/** A service of 65,536 tasks is carried out, and takes its time. */
function modest(body: Json): Json {
  return JSON.parse(JSON.stringify(body), (key, value: unknown) =>
    /^(Replicas|MaxConcurrent|TotalCompletions)$/.test(key)
    && typeof value === 'number'
    && value > 100
    && value <= 1_000_000
      ? 100
      : value,
  ) as Json;
}

function pathOf(random: RandomStream, path: string): string {
  const kind = path.split('/')[1] ?? '';
  const name = random.chance(1, 6) ? pick(random, ODD_TEXTS) : pick(random, NAMES[kind] ?? ['x']);
  return path.replace(/\{(id|name)\}/, () => name);
}

function queryOf(random: RandomStream, changes: number): Record<string, string> {
  const query: Record<string, string> = {};
  for (let count = random.below(5); count > 0; count--) {
    const name = pick(random, Object.keys(QUERY));
    const value = pick(random, QUERY[name]!);
    query[name] = changes === 0 || random.chance(1, 2) ? value : spoiltText(random, value);
  }
  if (random.chance(1, 3)) query['filters'] = filters(random, changes);
  return query;
}

function filters(random: RandomStream, changes: number): string {
  const all = Object.entries(seeds.filters);
  const some: Json = Object.fromEntries(Array.from({ length: 1 + random.below(3) }, () => pick(random, all)));
  const text = JSON.stringify(changed(random, some, changes));
  return random.chance(1, 10) ? spoiltText(random, text) : text;
}

/** An archive with a Dockerfile, as `docker build` sends it; now and then a damaged one. */
function archive(random: RandomStream, changes: number): string {
  const dockerfile = pick(random, seeds.dockerfiles);
  const packed = writeArchive([
    entry('Dockerfile', changes === 0 ? dockerfile : spoiltText(random, dockerfile)),
    entry('a.txt', 'hi\n'),
    entry('.dockerignore', random.chance(1, 3) ? pick(random, ODD_TEXTS) : '*.md\n'),
  ]).toBase64();
  return changes > 0 && random.chance(1, 8) ? spoiltText(random, packed) : packed;
}

const entry = (name: string, text: string): ArchiveEntry => ({
  name,
  kind: 'file',
  mode: 0o644,
  seconds: 0,
  bytes: bytesOf(text),
  target: '',
});
