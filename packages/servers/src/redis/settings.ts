// Settings of redis-server: what CONFIG shows and changes. Names and first values are those of Redis 7.0.

import data from './settings.json';
import { generalText } from './numbers.js';

const NUMBERS: Readonly<Record<string, readonly [least: number, most: number]>> = {
  'port': [0, 65_535], 'databases': [1, 2_147_483_647], 'timeout': [0, 2_147_483_647], 'maxclients': [1, 4_294_967_295],
  'tcp-keepalive': [0, 2_147_483_647], 'tcp-backlog': [0, 2_147_483_647], 'hz': [0, 2_147_483_647],
  'replica-priority': [0, 2_147_483_647], 'min-replicas-to-write': [0, 2_147_483_647],
};
const CHOICES: Readonly<Record<string, readonly string[]>> = {
  'maxmemory-policy': ['volatile-lru', 'volatile-lfu', 'volatile-random', 'volatile-ttl', 'allkeys-lru', 'allkeys-lfu',
    'allkeys-random', 'noeviction'],
  'appendfsync': ['everysec', 'always', 'no'],
};
const FIXED: ReadonlySet<string> = new Set(['databases', 'dir', 'daemonize', 'tcp-backlog', 'logfile', 'appendfilename',
  'appenddirname', 'cluster-enabled', 'supervised', 'pidfile', 'unixsocket', 'aclfile', 'enable-debug-command']);
const UNITS: Readonly<Record<string, number>> = { '': 1, 'b': 1, 'k': 1000, 'kb': 1024, 'm': 1_000_000, 'mb': 1_048_576,
  'g': 1_000_000_000, 'gb': 1_073_741_824 };

export class Settings {
  private readonly values = new Map<string, string>(Object.entries(data));

  get(name: string): string {
    return this.values.get(name) ?? '';
  }

  isOn(name: string): boolean {
    return this.get(name) === 'yes';
  }

  number(name: string): number {
    return Number(this.get(name));
  }

  has(name: string): boolean {
    return this.values.has(name);
  }

  names(): readonly string[] {
    return [...this.values.keys()];
  }

  mayChange(name: string): boolean {
    return !FIXED.has(name);
  }

  /** A text says why not. */
  set(name: string, value: string): string | undefined {
    const first = (data as Readonly<Record<string, string>>)[name];
    if (first === undefined) return 'Bad directive or wrong number of arguments';
    const range = NUMBERS[name];
    let kept = value;
    if (range !== undefined) {
      if (!/^-?\d+$/.test(value)) return 'argument couldn\'t be parsed into an integer';
      if (Number(value) < range[0] || Number(value) > range[1]) {
        return `argument must be between ${range[0]} and ${range[1]} inclusive`;
      }
    } else if (CHOICES[name] !== undefined) {
      kept = value.toLowerCase();
      if (!CHOICES[name].includes(kept)) {
        return `argument(s) must be one of the following: ${CHOICES[name].join(', ')}`;
      }
    } else if (first === 'yes' || first === 'no') {
      kept = value.toLowerCase();
      if (kept !== 'yes' && kept !== 'no') return "argument must be 'yes' or 'no'";
    } else if (name === 'maxmemory') {
      const [, digits, unit = ''] = /^(\d+)([a-z]*)$/i.exec(value) ?? [];
      const times = UNITS[unit.toLowerCase()];
      if (digits === undefined || times === undefined) return 'argument must be a memory value';
      kept = generalText(Number(digits) * times, 17);
    } else if (name === 'notify-keyspace-events') {
      const flags = eventFlags(value);
      if (flags === undefined) return "Invalid event class character. Use 'Ag$lshzxeKEtmdn'.";
      kept = flags;
    }
    this.values.set(name, kept);
    return undefined;
  }
}

const ALL_EVENTS = 'g$lshzxetd';

/** As Redis writes them back; undefined when there is an unknown one. */
function eventFlags(text: string): string | undefined {
  if (!/^[Ag$lshzxeKEtmdn]*$/.test(text)) return undefined;
  const has = (flag: string): boolean => text.includes(flag) || (text.includes('A') && ALL_EVENTS.includes(flag));
  const classes = [...ALL_EVENTS].every(has) ? 'A' : [...ALL_EVENTS].filter(has).join('');
  return classes + [...'KEmn'].filter(has).join('');
}
