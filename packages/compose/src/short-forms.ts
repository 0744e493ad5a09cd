// The keys of a service that have a short form beside their long one.

import type { Json } from '@netreel/sim';
import { parsePorts } from './ports.js';
import { dig, jsonRecord, listOf, recordOf, textOf } from './json.js';
import { readMount } from './mount.js';
import { resolved } from './path.js';
import { commandWords } from './command-words.js';
import { bytes, each, filePath, flag, type Form, isMapping, list, named, object, oneOf, oneOrMore, pairs, placed,
  shortOrLong, text, texts, whole, wrong } from './forms.js';

/** `command` and `entrypoint`. */
export const command: Form = (value, at) => {
  if (Array.isArray(value)) return texts(value, at);
  const line = text(value, at);
  const { words, dropped } = placed(at, () => commandWords(line));
  if (dropped !== '') at.warn(`${at.path}: Compose runs no shell, and drops ${JSON.stringify(dropped.slice(0, 60))}`);
  if (words[0]?.includes('\u00a0')) at.warn(`${at.path}: a no-break space does not separate words`);
  return words;
};

const LONG_PORT = object({ ...each(text, 'name mode host_ip published protocol app_protocol'), target: whole });

const port: Form<Json[]> = (value, at) => {
  if (isMapping(value)) {
    if (value['target'] === undefined) wrong(at, 'a port needs a target');
    return [{ mode: 'ingress', protocol: 'tcp', ...recordOf(LONG_PORT(value, at)) } as Json];
  }
  const word = text(value, at);
  return placed(at, () => parsePorts(word)).map((one) => ({ ...one }));
};

/** `ports`, with each port of a range on its own. */
export const ports: Form = (value, at) => list(port)(value, at).flat();

const MOUNT = shortOrLong((word, at) => {
  const mount = recordOf(placed(at, () => readMount(word)));
  if (mount['type'] !== 'bind') return mount;
  const selinux = /[:,]([zZ])(?:,[^:]*)?$/.exec(word)?.[1];
  return { ...mount, bind: { ...recordOf(mount['bind']), ...(selinux ? { selinux } : {}), create_host_path: true } };
}, object({ ...each(text, 'source target consistency'), read_only: flag,
  type: oneOf('bind', 'volume', 'tmpfs', 'cluster', 'npipe', 'image'), image: object({ subpath: text }),
  bind: object({ ...each(text, 'propagation recursive selinux'), create_host_path: flag }),
  volume: object({ nocopy: flag, subpath: text, labels: pairs('') }), tmpfs: object({ size: bytes, mode: whole }) }));

/** A service's `volumes`. */
export const mounts: Form = list((value, at) => {
  const mount = recordOf(MOUNT(value, at));
  const [source, target] = [textOf(mount['source']), textOf(mount['target'])];
  if (mount['type'] === undefined || target === '') wrong(at, 'a volume needs a type and a target');
  if (mount['type'] === 'bind' && source === '') wrong(at, 'a bind needs a source');
  return { ...mount, ...(mount['type'] === 'bind' ? { source: at.located(source) } : {}),
    target: target.startsWith('/') ? resolved('/', target) : target } as Json;
});

const fileMode: Form = (value, at) => {
  const digits = typeof value === 'number' ? value.toString(8) : text(value, at).replace(/^0o/, '');
  return /^[0-7]{1,5}$/.test(digits) ? digits.replace(/^0*/, '0') : wrong(at, 'expected a mode, such as 0440');
};

/** A service's `secrets` or `configs`. */
export const fileUses: Form = list(shortOrLong((source) => ({ source }),
  object({ ...each(text, 'source target uid gid'), mode: fileMode })));

/** A list of names stands for a mapping in which each has the value `member`. */
const namesOr = (member: Json, long: Form): Form => (value, at) =>
  (Array.isArray(value) ? jsonRecord(texts(value, at).map((name) => [name, member])) as Json : named(long)(value, at));

/** `depends_on`. */
export const dependencies: Form = namesOr({ condition: 'service_started', required: true }, (value, at) =>
  ({ condition: 'service_started', required: true, ...recordOf(object({ restart: flag, required: flag,
    condition: oneOf('service_started', 'service_healthy', 'service_completed_successfully') })(value, at)) } as Json));

const ATTACHMENT = object({ ...each(text, 'ipv4_address ipv6_address mac_address interface_name'),
  ...each(texts, 'aliases link_local_ips'), ...each(whole, 'priority gw_priority'), driver_opts: pairs('') });

/** A service's `networks`. */
export const attachments: Form = namesOr(null, (value, at) => (value === null ? null : ATTACHMENT(value, at)));

/** `extra_hosts`, as a list of `NAME=ADDRESS`. */
export const extraHosts: Form = (value, at) => {
  const lines = Array.isArray(value) ? texts(value, at) : Object.entries(recordOf(named(oneOrMore(text))(value, at)))
    .flatMap(([name, addresses]) => listOf(addresses).map((address) => `${name}=${textOf(address)}`));
  return lines.map((line) => (line.includes('=') ? line : line.replace(':', '=')).replace(/=\[(.*)\]$/, '=$1'));
};

/** `env_file`. */
export const envFiles: Form = oneOrMore(shortOrLong((path, at) => ({ path: at.located(path) }),
  (value, at) => (dig(value, 'path') === undefined ? wrong(at, 'an env_file needs a path')
    : object({ path: filePath, required: flag, format: oneOf('raw') })(value, at))));

/** `devices`. */
export const devices: Form = list(shortOrLong((word) => {
  const [source = '', target = source, permissions = 'rwm'] = word.split(':');
  return { source, target, permissions };
}, object(each(text, 'source target permissions'))));

/** `ulimits`. */
export const ulimits: Form = named((value, at) =>
  (isMapping(value) ? object(each(whole, 'soft hard'))(value, at) : whole(value, at)));

/** The `test` of a health check. */
export const healthTest: Form = (value, at) => {
  const words = Array.isArray(value) ? texts(value, at) : ['CMD-SHELL', text(value, at)];
  return words.length === 0 || ['CMD', 'CMD-SHELL', 'NONE'].includes(words[0]!) ? words
    : wrong(at, 'a list begins with CMD, CMD-SHELL or NONE');
};

/** Whether a build's context is a Git repository or another URL. */
export const isRemote = (context: string): boolean => /^(?:[a-z][a-z\d+.-]*:\/\/|git@|github\.com\/)/.test(context);
