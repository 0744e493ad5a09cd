// `--secret` and `--config` of services: `NAME`, or `source=NAME,target=PATH,uid=0,gid=0,mode=0444`.

import type { Json } from '@netreel/sim';
import { command } from '../daemon.js';
import type { FlagCheck } from '../flags/declare.js';
import type { Flags } from '../flags/flags.js';
import { readValue } from '../flags/value.js';
import { dig, listOf, textOf, type JsonRecord } from '../json.js';
import { refuse } from '../refusal.js';
import type { SecretNoun } from '../secret/commands.js';
import type { Conversation } from '../step.js';
import { credentialConfig } from './privileges.js';

const MODE = 0o444;
const KEYS = { secret: ['Secrets', 'SecretID', 'SecretName'], config: ['Configs', 'ConfigID', 'ConfigName'] } as const;

interface Wish { readonly name: string; readonly file: JsonRecord }

/** What the flag `flag` adds to the references of a ContainerSpec. */
export function* references(noun: SecretNoun, flags: Flags, flag: string): Conversation<readonly Json[]> {
  const wishes = flags.list(flag).map(readWish);
  if (wishes.length === 0) return [];
  const targets = new Set<string>();
  for (const { name, file } of wishes) {
    const target = textOf(file['Name']);
    if (targets.has(target)) refuse(`duplicate ${noun} target for ${name} not allowed`);
    targets.add(target);
  }
  const { body } = yield* command('GET', `/${noun}s`);
  return wishes.map(({ name, file }) => ({ File: file, ...found(noun, body, name) }));
}

function found(noun: SecretNoun, all: Json, wanted: string): JsonRecord {
  const [, id, name] = KEYS[noun];
  const row = listOf(all).find((each) => textOf(dig(each, 'Spec', 'Name')) === wanted);
  return row === undefined ? refuse(`${noun} not found: ${wanted}`) : { [id]: textOf(dig(row, 'ID')), [name]: wanted };
}

/** The config that `--credential-spec` names: tasks have no file of it. */
export function* credentialReferences(flags: Flags): Conversation<readonly Json[]> {
  const name = credentialConfig(flags);
  if (name === undefined) return [];
  return [{ Runtime: {}, ...found('config', (yield* command('GET', '/configs')).body, name) }];
}

/**
 * The references of a ContainerSpec after `--secret-rm` and `--secret-add`; nothing where there were and are none.
 * `credentials`: those of other credentials than before.
 */
export function* changedReferences(noun: SecretNoun, flags: Flags, before: JsonRecord,
  credentials: readonly Json[] = []): Conversation<JsonRecord> {
  const [list, , name] = KEYS[noun];
  const added = [...yield* references(noun, flags, `${noun}-add`), ...credentials];
  const targets = added.map((each) => textOf(dig(each, 'File', 'Name')));
  const kept = listOf(before[list]).filter((each) => (dig(each, 'Runtime') !== undefined
    ? !flags.changed('credential-spec') : !flags.list(`${noun}-rm`).includes(textOf(dig(each, name)))
    && !targets.includes(textOf(dig(each, 'File', 'Name')))));
  const all = [...kept, ...added];
  if (all.length > 0) return { [list]: all };
  return before[list] === undefined ? {} : { [list]: null };
}

/** As typed once it can be read. */
export const secretWish: FlagCheck = (value) => {
  readWish(value);
  return value;
};

function readWish(text: string): Wish {
  const fields = readValue('strings', text);
  const file = (target: string, uid = '0', gid = '0', mode = MODE): JsonRecord =>
    ({ Name: target, UID: uid, GID: gid, Mode: mode });
  if (fields.length === 1 && !text.includes('=')) return { name: text, file: file(text) };
  const given = new Map(fields.map((field): readonly [string, string] => {
    const at = field.indexOf('=');
    if (at < 0) return refuse(`invalid field '${field}' must be a key=value pair`);
    return [field.slice(0, at).toLowerCase(), field.slice(at + 1)];
  }));
  for (const key of given.keys()) {
    if (!['source', 'src', 'target', 'uid', 'gid', 'mode'].includes(key)) {
      refuse(`invalid field in secret request: ${key}`);
    }
  }
  const name = given.get('source') ?? given.get('src') ?? refuse('source is required');
  const mode = given.get('mode');
  if (mode !== undefined && !/^(0[0-7]*|[1-9]\d*)$/.test(mode)) refuse(`invalid mode specified: ${mode}`);
  return { name, file: file(given.get('target') ?? name, given.get('uid'), given.get('gid'),
    mode === undefined ? MODE : parseInt(mode, mode.startsWith('0') ? 8 : 10)) };
}
