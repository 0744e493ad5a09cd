// Merges a later compose file over an earlier one, or a service over the one that it extends. Both are in long form.

import type { Json } from '@netreel/sim';
import { dig, jsonRecord, type JsonRecord } from './json.js';
import type { KeyPath } from './documents.js';
import { isMapping } from './forms.js';

const REPLACED = /^services\/[^/]+\/(?:command|entrypoint|healthcheck\/test|ulimits\/[^/]+)$/;
const SETS = new RegExp('^services/[^/]+/(?:cap_add|cap_drop|dns|dns_opt|dns_search|expose|extra_hosts|links|profiles|'
  + 'tmpfs|build/tags|networks/[^/]+/(?:aliases|link_local_ips))$');

/** The keys that identify an item of a service's list. A later item replaces an earlier one with the same values. */
const IDENTITIES: ReadonlyMap<string, (item: Json) => string> = new Map([
  ['ports', (item) => ['host_ip', 'published', 'target', 'protocol'].map((key) => dig(item, key)).join(' ')],
  ['volumes', (item) => String(dig(item, 'target'))],
  ['devices', (item) => String(dig(item, 'target'))],
  ['env_file', (item) => String(dig(item, 'path'))],
  ['secrets', (item) => String(dig(item, 'target') ?? `/run/secrets/${String(dig(item, 'source'))}`)],
  ['configs', (item) => String(dig(item, 'target') ?? `/${String(dig(item, 'source'))}`)],
]);

/** `after` over `before`, which stand at `path`. Lists are joined, without repeats. */
export function merged(before: Json | undefined, after: Json | undefined, path: KeyPath = []): Json {
  const value = after ?? before ?? null;
  const where = path.join('/');
  if (REPLACED.test(where)) return value;
  if (Array.isArray(value)) return distinct([before, after].flatMap((each) => (Array.isArray(each) ? each : [])), path);
  if (!isMapping(value)) return after === null && isVariable(path) ? null : value;
  const [earlier, later] = [before, after].map((each) => (isMapping(each) ? each : {})) as [JsonRecord, JsonRecord];
  const drivers = [earlier['driver'], later['driver']];
  if (path[2] === 'logging' && path.length === 3 && !drivers.includes(undefined) && drivers[0] !== drivers[1]) {
    return value;
  }
  return jsonRecord(Object.keys({ ...earlier, ...later })
    .map((key) => [key, merged(own(earlier, key), own(later, key), [...path, key])])) as Json;
}

const own = (record: JsonRecord, key: string): Json | undefined =>
  (Object.hasOwn(record, key) ? record[key] : undefined);

/** A variable without a value takes the environment's, whatever an earlier file said. */
const isVariable = (path: KeyPath): boolean => path[2] === 'environment' || path[3] === 'args';

function distinct(items: readonly Json[], path: KeyPath): Json {
  const where = path.join('/');
  if (/^networks\/[^/]+\/ipam\/config$/.test(where)) {
    const subnets = new Map<unknown, Json>();
    for (const item of items) subnets.set(dig(item, 'subnet'), merged(subnets.get(dig(item, 'subnet')), item));
    return [...subnets.values()];
  }
  const identity = SETS.test(where) ? String : path.length === 3 ? IDENTITIES.get(path[2]!) : undefined;
  return identity === undefined ? items : [...new Map(items.map((item) => [identity(item), item])).values()];
}

/** The value without what stands at these paths. */
export function without(value: Json, paths: readonly KeyPath[]): Json {
  if (paths.length === 0 || !isMapping(value)) return value;
  return jsonRecord(Object.entries(value).flatMap(([key, each]): [string, Json][] => {
    const inner = paths.filter(([first]) => first === key).map((path) => path.slice(1));
    return inner.some((path) => path.length === 0) ? [] : [[key, without(each, inner)]];
  })) as Json;
}
