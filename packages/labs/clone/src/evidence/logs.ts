// Reads the tails of logs and the output of failing health checks. Only time, target and kind of error are kept.

import { isIP } from 'node:net';
import { stripVTControlCharacters } from 'node:util';
import { FrameReader } from '@netreel/docker-socket';
import { UserError } from '@netreel/errors';
import { splitUrl } from '@netreel/text';
import { type Cluster, splitPair, valuesOf } from '../cluster.js';
import { type ApiContainer, type ApiListedContainer, list, timeMs } from '../read/api.js';
import { type EngineReader, SERVICE_LABEL } from '../read/engine-reader.js';
import {
  type Line,
  SAME_EVENT_MS,
  type TimedComplaint,
  complaintsIn,
  isGoodStatus,
  requestIn,
} from './complaint-line.js';
import { linksOf } from './declarations.js';
import { type Directory, type Party, isActive } from './directory.js';
import { LINE_LENGTH_MAX, type LoggedError, errorIn, mayHoldError } from './error-line.js';
import { isSecretKey } from './settings.js';
import { symptomOf } from './troubles.js';

export interface TimedError extends LoggedError {
  readonly atMs: number;
  /** It made a request fail, and the last request for that path was answered well. */
  readonly isMended?: boolean;
}

export interface Log {
  /** The id of a container or service. */
  readonly owner: string;
  readonly startedMs: number;
  /** Oldest first; undefined if the log could not be read. */
  readonly errors: readonly TimedError[] | undefined;
  /** The errors of programs, whatever the network did. */
  readonly complaints?: readonly TimedComplaint[];
  /** Of the last health check. */
  readonly check?: LoggedError | undefined;
}

export type Finder = (line: string) => LoggedError | undefined;

export const LINES = 300;
const TASKS_MAX = 3;
/** Over SSH each takes a login, and sshd and ufw refuse many at once. */
const CONCURRENT_REQUESTS = 3;

/** `unredacted` supplies the secrets, since a misread password can end up where a line has its host. */
export async function readLogs(
  engines: readonly Pick<EngineReader, 'api' | 'host'>[],
  directory: Directory,
  unredacted: Cluster,
): Promise<Log[]> {
  const senders = directory.parties.filter((party) => isActive(party) || symptomOf(directory, party));
  const secrets = secretsOf(unredacted);
  const read = engines.map(async ({ api, host }) => {
    const listed = await list<ApiListedContainer>(api, '/containers/json', { all: '1' });
    const wanted = senders.flatMap((party) =>
      listed
        .filter(({ Id, Labels, State }) =>
          party.tasks
            ? Labels?.[SERVICE_LABEL] === party.name && State === (isActive(party) ? 'running' : 'exited')
            : party.id === `${host}/${Id}`,
        )
        .slice(0, TASKS_MAX)
        .map((container) => ({ party, container })),
    );
    const logs: Log[] = [];
    const queue = wanted.entries();
    const work = async (): Promise<void> => {
      for (const [place, { party, container }] of queue) {
        const names = hostNamesOf(directory, party);
        const find = finderFor(names, secrets);
        const bytes = await api.logTail?.(container.Id, LINES).catch(unlessRefused);
        const lines = bytes && linesOf(bytes);
        const others = lines?.filter(({ text }) => !mayHoldError(text) || !find(text)) ?? [];
        const path = `/containers/${container.Id}/json`;
        const raw = party.health === 'unhealthy' ? await api.get<ApiContainer>(path) : undefined;
        logs[place] = {
          owner: party.id,
          startedMs: party.startedMs ?? (container.Created ?? 0) * 1000,
          errors: lines && errorsIn(lines, find),
          complaints: complaintsIn(others, names),
          check: find(raw?.State.Health?.Log?.at(-1)?.Output ?? ''),
        };
      }
    };
    await Promise.all(Array.from({ length: CONCURRENT_REQUESTS }, work));
    return logs;
  });
  return (await Promise.all(read)).flat();
}

/** A log driver or a socket proxy may refuse the request. */
export function unlessRefused(error: unknown): undefined {
  if (!(error instanceof UserError)) throw error;
}

export function secretsOf({ containers, services }: Cluster): string {
  return [...containers, ...services]
    .flatMap((item) => valuesOf(item, 'env').map(splitPair))
    .flatMap(([key, value]) => (isSecretKey(key) ? value : passwordsOfUrl(value)))
    .join('\n')
    .toLowerCase();
}

function passwordsOfUrl(text: string): string[] {
  const { login = '', query } = splitUrl(/:\/\/(.*)/s.exec(text)?.[1] ?? '');
  const inLogin = /:(.*)/s.exec(login);
  const inQuery = [...query.matchAll(/([\w.-]+)=(.+?)(?=[;&][\w.-]+=|$)/gs)].filter(([, key]) => isSecretKey(key!));
  return [inLogin?.[1] ?? '', ...inQuery.map(([, , value]) => value!)];
}

export function hostNamesOf(directory: Directory, party: Party): Set<string> {
  const declared = directory.declared(party).settings.flatMap(({ host }) => host ?? []);
  return new Set([...directory.names, ...declared, ...linksOf(party).keys()]);
}

export function finderFor(names: ReadonlySet<string>, secrets: string): Finder {
  return (line) => {
    const error = errorIn(stripVTControlCharacters(line), names);
    return error && namesSecret(error, names, secrets) ? { failure: error.failure } : error;
  };
}

export function namesSecret(
  { host, port }: Pick<LoggedError, 'host' | 'port'>,
  names: ReadonlySet<string>,
  secrets: string,
): boolean {
  if (host === undefined) return false;
  const isHarmless = names.has(host) || isIP(host) > 0 || host.length < 4;
  return secrets.includes(isHarmless ? `${host}:${port}` : host);
}

/** The log of a container with a terminal has no frames, and begins with a time. */
function textOf(bytes: Buffer): string {
  if (bytes[0]! > 2) return bytes.toString();
  return Buffer.concat(new FrameReader().take(bytes).map((frame) => frame.bytes)).toString();
}

export function linesOf(bytes: Buffer): Line[] {
  return textOf(bytes)
    .split(/\r?\n/)
    .slice(-LINES - 1)
    .map((line) => ({
      atMs: timeMs(line.split(' ', 1)[0]),
      text: stripVTControlCharacters(line.slice(line.indexOf(' ') + 1)),
    }));
}

function errorsIn(lines: readonly Line[], find: Finder): TimedError[] {
  const requests = lines.map(({ atMs, text }) => ({ atMs, ...requestIn(text.slice(0, LINE_LENGTH_MAX)) }));
  return lines.flatMap(({ atMs }, place) => {
    const error = errorAt(lines, place, find);
    return error ? { ...error, atMs, isMended: isMended(requests[place]!, requests) } : [];
  });
}

export function errorAt(lines: readonly Line[], place: number, find: Finder): LoggedError | undefined {
  const { text } = lines[place]!;
  const error = mayHoldError(text) ? find(text) : undefined;
  if (error === undefined || error.port !== undefined) return error;
  // A message may go on in indented lines, or follow the announcement of the attempt.
  const rest = lines.slice(place + 1, place + 3).filter((each) => /^\s+(?!at |File )\S/.test(each.text));
  const attempt = /^connecting to .*/i.exec(lines[place - 1]?.text ?? '')?.[0];
  return find([attempt, text, ...rest.map((each) => each.text)].join(' ')) ?? error;
}

type TimedRequest = ReturnType<typeof requestIn> & Pick<Line, 'atMs'>;

function isMended({ path, atMs }: TimedRequest, requests: readonly TimedRequest[]): boolean {
  const statuses = requests
    .filter((each) => each.status > 0 && each.path === path && each.atMs > atMs - SAME_EVENT_MS)
    .map(({ status }) => status);
  return !statuses.every(isGoodStatus) && isGoodStatus(statuses.at(-1)!);
}
