// Looks up the members of an accepted request in the table of settings without effect.

import { type Engine, findContainer, isRefusal } from '@netreel/engine';
import { type Json, reportCaveat } from '@netreel/sim';
import { bodyRule } from '../go/bodies.js';
import { SHAPES } from '../go/shapes.js';
import type { ApiAnswer, ApiRequest } from '../http.js';
import { asObject, textOf } from '../json.js';
import { SETTINGS, type Setting } from './settings.js';

const BY_MEMBER: ReadonlyMap<string, Setting> =
  new Map(SETTINGS.flatMap((setting) => setting.members.map((member) => [member, setting])));

/** Reports a caveat for each setting of a decoded request that has no effect. */
export function reportIgnoredSettings(engine: Engine, request: ApiRequest, answer: ApiAnswer): void {
  const rule = answer.status >= 400 ? undefined : bodyRule(request.method, request.path);
  // The body of a commit describes an image, which keeps no setting of the table.
  if (rule === undefined || request.path === '/commit') return;
  for (const name of ignoredIn(request.body, rule.type, engine)) {
    reportCaveat({ kind: 'no-effect', subject: subjectOf(engine, request, answer), detail: `${name} has no effect` });
  }
}

function ignoredIn(value: Json | undefined, type: string, engine: Engine): readonly string[] {
  if (typeof value !== 'object' || value === null) return [];
  const item = /^(?:\[\]\*?(.+)|map\[\*?(.+)\])$/.exec(type);
  if (item !== null) return Object.values(value).flatMap((each) => ignoredIn(each, item[1] ?? item[2]!, engine));
  const members = SHAPES.get(type)?.members;
  if (members === undefined) return [];
  const struct = asObject(value);
  const names: string[] = [];
  for (const key of Object.keys(struct)) {
    const given = struct[key] ?? null;
    const member = isEmpty(given, key) ? undefined : members.get(key);
    if (member === undefined) continue;
    const setting = BY_MEMBER.get(`${member.owner}.${key}`);
    const ignored = setting !== undefined && (setting.ignored?.(given, { struct, engine }) ?? true);
    if (ignored !== false) names.push(...(ignored === true ? [setting!.name] : ignored));
    names.push(...ignoredIn(given, member.type, engine));
  }
  return names;
}

/** Go's zero values. EnableIPv4 is the one flag whose default is true. */
function isEmpty(value: Json, key: string): boolean {
  return typeof value === 'object' ? Object.keys(value ?? {}).length === 0 : !value && key !== 'EnableIPv4';
}

function subjectOf({ tables }: Engine, { path, body }: ApiRequest, answer: ApiAnswer): string {
  const [, kinds = '', reference = '', action] = path.split('/');
  const sent = asObject(body);
  const told = asObject(answer.body);
  if (kinds === 'swarm') return 'swarm';
  if (kinds === 'containers' || action === 'connect') {
    const container = textOf(sent, 'Container') || textOf(told, 'Id') || reference;
    const row = findContainer(tables, container);
    return `container ${isRefusal(row) ? container : row.name}`;
  }
  return `${kinds.slice(0, -1)} ${textOf(sent, 'Name') || textOf(told, 'Name') || textOf(told, 'ID') || reference}`;
}
