// What several commands take: how it is typed, and how it is read.

import { DEFAULT_ENGINE, MILLISECOND, SECOND, type EngineVersion, engineNamed, engineRemark,
  ENGINE_CHOICES } from '@netreel/sim';
import { type Command, InvalidArgumentError, Option } from 'commander';
import { HOSTS_MAX } from '@netreel/scenario';
import { readDuration, readSize } from '@netreel/text';

export const seed = (text: string): number => {
  if (!/^\d{1,15}$/.test(text)) throw new InvalidArgumentError('expected a whole number');
  return Number(text);
};

export const hostCount = (text: string): number => {
  const count = Number(text);
  if (!(Number.isInteger(count) && count >= 1 && count <= HOSTS_MAX)) {
    throw new InvalidArgumentError(`expected 1 to ${HOSTS_MAX}`);
  }
  return count;
};

export const port = (text: string): number => {
  const number = Number(text);
  if (!/^\d{1,5}$/.test(text) || number < 1 || number > 65_535) {
    throw new InvalidArgumentError('expected a port, 1 to 65535');
  }
  return number;
};

/** A port that may be said again, for more of them. */
export const userPort = (text: string, before: readonly number[] = []): readonly number[] =>
  [...new Set([...before, port(text)])];

/** 0 is any that is free. */
export const inspectorPort = (text: string): number => (text === '0' ? 0 : port(text));

/** The option that sets the version of Docker Engine on all hosts. */
export const engine = (): Option => new Option('--engine <version>', 'version of Docker Engine on every host: ' +
  `${ENGINE_CHOICES} (default: the scenario's, else NETREEL_ENGINE, else ${DEFAULT_ENGINE})`)
  .argParser(engineVersion);

export function engineVersion(text: string): EngineVersion {
  const version = engineNamed(text);
  if (version === undefined) throw new InvalidArgumentError(`expected ${ENGINE_CHOICES}`);
  return version;
}

/** Makes each option that takes an engine's version say which release is simulated for it. */
export function addEngineRemarks(command: Command, notice: (text: string) => void): void {
  for (const option of command.options.filter(({ parseArg }) => parseArg === engineVersion)) {
    command.on(`option:${option.name()}`, (text: string) => {
      const remark = engineRemark(text);
      if (remark !== undefined) notice(remark);
    });
  }
  for (const each of command.commands) addEngineRemarks(each, notice);
}

/** The option that sets a variable of a scenario. */
export const variable = (): Option => new Option('--var <name=value>', 'set a variable of the key vars; repeatable')
  .argParser((text, before: Readonly<Record<string, string>> | undefined) => {
    const [, name, value] = /^([A-Za-z_][\w-]*)=(.*)$/s.exec(text) ?? [];
    if (name === undefined) throw new InvalidArgumentError('expected NAME=VALUE');
    return { ...before, [name]: value! };
  });

export const apiVersion = (text: string): string => {
  if (!/^1\.\d{1,3}$/.test(text)) throw new InvalidArgumentError('expected a version of Docker\'s API, such as 1.47');
  return text;
};

export const seconds = (text: string): number => {
  const ns = readDuration(text);
  if (typeof ns !== 'number' || ns === 0) throw new InvalidArgumentError('expected a duration, such as 60s or 5m');
  return ns / SECOND;
};

const DAYS = new Map([['d', 1], ['w', 7]]);
const DAY_MS = 86_400_000;

/** A time that has gone by: `7d`, `2w`, or as any other duration. */
export const ageMs = (text: string): number => {
  const [, count, unit = ''] = /^(\d{1,6})([dw])$/.exec(text) ?? [];
  if (count !== undefined) return Number(count) * DAYS.get(unit)! * DAY_MS;
  const ns = readDuration(text);
  if (typeof ns !== 'number') throw new InvalidArgumentError('expected an age, such as 7d, 12h or 30m');
  return ns / MILLISECOND;
};

/** A date, or a moment of one: UTC if nothing else is said. */
export const date = (text: string): number => {
  const ms = /^\d{4}-\d\d-\d\d/.test(text) ? Date.parse(/T[^Z+]*$/.test(text) ? `${text}Z` : text) : NaN;
  if (Number.isNaN(ms)) throw new InvalidArgumentError('expected a date, such as 2024-01-31 or 2024-01-31T12:00Z');
  return ms;
};

export const factor = (text: string): number => {
  const number = Number(text.replace(/x$/, ''));
  if (!(number > 0)) throw new InvalidArgumentError('expected a factor above 0, such as 1 or 0.5');
  return number;
};

export const mode = (): Option =>
  new Option('--mode <mode>', 'run all hosts in this process, or one process per host over NATS and Redis')
    .choices(['embedded', 'processes']);
export const redis = (): Option =>
  new Option('--redis [url]', 'read from this Redis server; without a URL, from the project\'s own Redis data')
    .env('NETREEL_JOURNAL');

export function bytes(text: string): number {
  const size = readSize(text);
  if (typeof size !== 'number') throw new InvalidArgumentError('expected a size with a unit, such as 500MB or 50GB');
  return size;
}
