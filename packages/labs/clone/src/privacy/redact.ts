// Removes secrets by an allow list: a value stays only if it is known to be harmless. Patterns for what looks secret
// would miss `redis-cli -a …` and bare arguments.

import { isIPv4 } from 'node:net';
import { mayNameSecret } from '@netreel/scenario';
import { splitUrl } from '@netreel/text';
import { type Cluster, type Item, type Option, type Runnable, clusterOf, splitPair, valuesOf } from '../cluster.js';
import { declarationsOf } from '../evidence/declarations.js';
import {
  FLAG,
  HIDDEN,
  KEY,
  NAME_FLAGS,
  NAME_LABELS,
  PAIR_FLAGS,
  PLAIN_WORDS,
  SECRET_FLAG,
  TECHNICAL_FLAG,
  VALUE_LENGTH_MAX,
} from './vocabulary.js';

const NUMBER = /^\d{1,5}(\.\d{1,3})?(ms|[smhd%]|[kmg]b?)?$/i;
const SYSTEM_PATH = /^\/(dev\/null|dev\/shm\/unhealthy|bin\/(ba)?sh|tmp|data)$/;
const PROGRAM = /^[\w./-]{1,100}$/;
const URL_PARTS = /^((?:jdbc:)?[a-z][a-z\d+]{1,19}:\/\/)(.*)$/s;
const PROXY = /^((?:https?|socks\w{0,2}):\/\/)?(?:.*@)?((?:[\w.-]+|\[[\da-f:]+\]):\d{1,5}|(?<=[/@])[\w.-]+)\/?$/s;
const EXEMPTION = /^([\w.*-]+(:\d+)?|[\da-f:[\]]+)(\/\d+)?$/;
const SHELL_PUNCTUATION = /[\s;&|<>()'"!]+/;

/** `names` may appear in values. */
export function redact(cluster: Cluster, names = namesIn(cluster)): Cluster {
  const redactor = new Redactor(cluster, names);
  const declaring = <T extends Runnable>(item: T): T => {
    const image = cluster.images.find(({ name }) => name === item.image);
    return { ...item, declared: item.declared ?? declarationsOf(item, names, image, cluster) };
  };
  const whole = {
    ...cluster,
    containers: cluster.containers.map(declaring),
    services: cluster.services.map(declaring),
  };
  return clusterOf((kind) => whole[kind].map((item) => redactor.item(item, kind === 'nodes')));
}

/** The names under which a container or service can be reached. */
export const namesOf = (item: Runnable): string[] => [
  item.name,
  ...valuesOf(item, 'hostname'),
  ...item.endpoints.flatMap((endpoint) => valuesOf(endpoint, 'alias')),
];

/** The names that a container has, or may expect, in its /etc/hosts. */
export const hostAliasesOf = (item: Runnable): string[] => [
  'host.docker.internal',
  ...[...valuesOf(item, 'add-host'), ...valuesOf(item, 'host')].map((entry) => entry.split(/[:=]/)[0]!),
];

export const namesIn = ({ hosts, networks, containers, services }: Cluster): ReadonlySet<string> =>
  new Set([
    'localhost',
    ...[...hosts, ...networks].map(({ name }) => name),
    ...[...containers, ...services].flatMap((item) => [...namesOf(item), ...hostAliasesOf(item)]),
  ]);

/** A proxy's scheme and address. An @ in a query may be that of a password. */
const proxyOf = (text: string): string | undefined =>
  !text.includes('?') && splitUrl(text.replace(/^\w+:\/\//, '')).query === ''
    ? PROXY.exec(text)?.slice(1).join('')
    : undefined;

class Redactor {
  /** Node labels that decide where tasks run. */
  private readonly placementLabels: ReadonlySet<string>;

  constructor(
    { services }: Cluster,
    private readonly names: ReadonlySet<string>,
  ) {
    this.placementLabels = new Set(
      services
        .flatMap((service) => [...valuesOf(service, 'constraint'), ...valuesOf(service, 'placement-pref')])
        .flatMap((rule) => /node\.labels\.([^=!]+)/.exec(rule)?.[1] ?? []),
    );
  }

  item(item: Item & Partial<Runnable>, isNode: boolean): Item & Partial<Runnable> {
    const options = item.options.map((option) => this.option(option, isNode ? this.placementLabels : NAME_LABELS));
    const { entrypoint, command } = item;
    if (entrypoint === undefined || command === undefined) return { ...item, options };
    // The first word of a command may be an argument for the image's entrypoint, so it gets no such pass.
    const words = this.words([...entrypoint, ...command]);
    if (PROGRAM.test(entrypoint[0] ?? '')) words[0] = entrypoint[0]!;
    return { ...item, options, entrypoint: words.slice(0, entrypoint.length), command: words.slice(entrypoint.length) };
  }

  private option(option: Option, keptKeys: ReadonlySet<string>): Option {
    const [flag, value] = option;
    if (value === undefined || TECHNICAL_FLAG.test(flag) || NAME_FLAGS.has(flag)) return option;
    if (flag === 'health-cmd') return [flag, this.script(value)];
    if (!PAIR_FLAGS.has(flag)) return [flag, HIDDEN];
    const [key, text] = splitPair(value);
    // Without a value, the key may be a stray line of a multi-line secret in an env file.
    if (!KEY.test(key) || (/^=*$/.test(text) && /[a-z]/.test(key) && /[A-Z]/.test(key))) {
      return [flag, `${HIDDEN}=${HIDDEN}`];
    }
    return keptKeys.has(key) ? option : [flag, `${key}=${this.valueUnder(key, text)}`];
  }

  private words(words: readonly string[]): string[] {
    return words.map((word, place) => {
      const before = words[place - 1] ?? '';
      const isPort = before === '-p' && words.some((each) => each === 'nc' || each === 'httpd');
      if (!isPort && (SECRET_FLAG.test(before) || (mayNameSecret(before) && !before.includes('=')))) return HIDDEN;
      if (FLAG.test(word) || (before === 'sleep' && /^\d+$/.test(word))) return word;
      const [key, value] = splitPair(word);
      if (FLAG.test(key)) return `${key}=${this.valueUnder(key, value)}`;
      return SHELL_PUNCTUATION.test(word) ? this.script(word) : this.value(word);
    });
  }

  /** A shell line stays only if every word in it does. */
  private script(line: string): string {
    if (line.length > VALUE_LENGTH_MAX) return HIDDEN;
    const words = line.split(SHELL_PUNCTUATION);
    return /\w/.test(line) && this.words(words).every((word, place) => word === words[place]) ? line : HIDDEN;
  }

  private valueUnder(key: string, text: string): string {
    if (/^(https?|all)_proxy$/i.test(key)) return proxyOf(text) ?? this.value(text);
    if (/^no_proxy$/i.test(key)) return text.replace(/[^,\s]+/g, (entry) => (EXEMPTION.test(entry) ? entry : HIDDEN));
    // A value under such a key is hidden even if it looks harmless: `PIN=1234`, `PASSWORD=postgres`.
    const isSecret = mayNameSecret(key) && !/(host|url|addr|port|dsn)$/i.test(key);
    return isSecret && !/^(true|false|yes|no|)$/.test(text) ? HIDDEN : this.value(text);
  }

  private value(text: string): string {
    if (text.length > VALUE_LENGTH_MAX) return HIDDEN;
    if (
      text === ''
      || PLAIN_WORDS.has(text.toLowerCase())
      || NUMBER.test(text)
      || SYSTEM_PATH.test(text)
      || this.areAddresses(text)
    )
      return text;
    const [, scheme, rest = ''] = URL_PARTS.exec(text) ?? [];
    const { login, place, query, isAmbiguous } = splitUrl(rest);
    const addresses = place.replace(/[/?#].*/s, '');
    const path = place.slice(addresses.length) + query;
    if (scheme === undefined || isAmbiguous || !this.areAddresses(addresses)) return HIDDEN;
    return `${scheme}${login === undefined ? '' : `${HIDDEN}@`}${addresses}${
      /^(\/(\d|healthz?|ping)?)?$/.test(path) ? path : `/${HIDDEN}`
    }`;
  }

  /** `db`, `db:5432`, `:8080`, `10.1.2.3:53,10.1.2.4:53`. */
  private areAddresses(text: string): boolean {
    return text
      .split(',')
      .map((address) => address.replace(/:\d{1,5}$/, ''))
      .every((host) => host === '' || isIPv4(host) || this.names.has(host.replace(/^tasks\./, '')));
  }
}
