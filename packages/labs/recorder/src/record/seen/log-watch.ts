// Reads what containers have logged since the last round, one request at a time on each engine. A stream for each
// container would take an SSH login each, and would bring all of a busy log.

import { setTimeout as sleep } from 'node:timers/promises';
import { LogDigest } from './log-digest.js';
import {
  type ApiContainer,
  type ApiListedContainer,
  type Cluster,
  Directory,
  type EngineReader,
  LINES,
  type Party,
  SERVICE_LABEL,
  finderFor,
  hostNamesOf,
  linesOf,
  list,
  secretsOf,
  unlessRefused,
} from '@netreel/clone';
import { LogPosition } from './log-position.js';
import type { LogEntry, SeenFrame, Witness } from './seen.js';

export interface LogSource {
  readonly engine: Pick<EngineReader, 'api' | 'host'>;
  /** Otherwise a request could make systemd start the engine. */
  readonly isAnswering: boolean;
}

export interface LogSurroundings {
  sources(): Iterable<LogSource>;
  /** Undefined until an engine has answered. */
  redacted(): Cluster | undefined;
  unredacted(): Cluster;
  now(): number;
  notice(text: string): void;
}

/** Of one container. */
interface Cursor {
  readonly digest: LogDigest;
  readonly position: LogPosition;
  /** The end of the container up to which all was read. */
  finishedMs?: number | undefined;
}

const ROUND_MS = 5_000;
const LAST_ROUND_MS = 3_000;

export class LogWatch implements Witness {
  private readonly startMs: number;
  private readonly timer = setInterval(() => void this.readAll(), ROUND_MS);
  private readonly rounds = new Map<LogSource, Promise<void>>();
  private readonly cursors = new Map<LogSource, Map<string, Cursor>>();
  private readonly unread = new Map<LogSource, readonly string[]>();
  private logged: Record<string, LogEntry[]> = {};
  private writtenUnread = '';
  private hasWarned = false;
  private isStopped = false;

  constructor(private readonly around: LogSurroundings) {
    this.startMs = around.now();
  }

  take(isWhole: boolean): SeenFrame {
    const { logged } = this;
    const unreadLogs = [...new Set([...this.unread.values()].flat())].sort();
    const hasChanged = unreadLogs.join() !== this.writtenUnread;
    [this.logged, this.writtenUnread] = [{}, unreadLogs.join()];
    return { ...(Object.keys(logged).length > 0 && { logged }), ...((isWhole || hasChanged) && { unreadLogs }) };
  }

  async stop(): Promise<void> {
    if (this.isStopped) return;
    clearInterval(this.timer);
    await Promise.race([this.readAll(), sleep(LAST_ROUND_MS, undefined, { ref: false })]);
    this.isStopped = true;
  }

  /** Starts a round on each engine that has finished its last. */
  async readAll(): Promise<void> {
    const cluster = this.around.redacted();
    if (cluster === undefined) return;
    const [directory, secrets] = [new Directory(cluster, this.startMs), secretsOf(this.around.unredacted())];
    for (const source of this.around.sources()) {
      if (this.rounds.has(source)) continue;
      const round = this.readEngine(source, directory, secrets).then((unread) => {
        this.unread.set(source, unread);
        this.rounds.delete(source);
      });
      this.rounds.set(source, round);
    }
    await Promise.all(this.rounds.values());
  }

  /** Returns the ids of the containers and services whose logs could not be read. */
  private async readEngine(source: LogSource, directory: Directory, secrets: string): Promise<string[]> {
    const { api, host } = source.engine;
    const { parties } = directory;
    const listed = await this.ask(source, () => list<ApiListedContainer>(api, '/containers/json', { all: '1' }));
    if (listed === undefined) {
      return parties.filter((party) => (party.tasks ?? [party]).some((each) => each.host === host)).map(({ id }) => id);
    }
    const offsetMs = directory.nowMs({ host }) - this.startMs;
    const cursors = new Map<string, Cursor>();
    const unread: string[] = [];
    for (const { Id: id, Labels: labels, State: status } of listed) {
      const cursor = this.cursors.get(source)?.get(id) ?? {
        digest: new LogDigest(),
        position: new LogPosition(this.startMs, offsetMs),
      };
      cursors.set(id, cursor);
      const party = parties.find((each) =>
        each.tasks ? each.name === labels?.[SERVICE_LABEL] : each.id === `${host}/${id}`,
      );
      if (party === undefined || !/^(running|restarting|paused|exited)$/.test(status)) continue;
      const finishedMs = status === 'exited' ? (party.finishedMs ?? 0) : undefined;
      if (finishedMs !== undefined && finishedMs === cursor.finishedMs) continue;
      const bytes = await this.ask(source, async () => api.logTail?.(id, LINES, cursor.position.sinceMs(offsetMs)));
      if (bytes === undefined) {
        unread.push(party.id);
        this.warnOnce(source, party);
        continue;
      }
      const lines = cursor.position.advance(linesOf(bytes), this.around.now());
      cursor.finishedMs = finishedMs;
      const names = hostNamesOf(directory, party);
      const find = finderFor(names, secrets);
      const entries = cursor.digest.entriesOf(lines, names, secrets);
      const check = party.health === 'unhealthy' ? find(await this.checkOutput(source, id)) : undefined;
      if (check) entries.push({ atMs: this.around.now(), check });
      if (entries.length > 0) (this.logged[party.id] ??= []).push(...entries);
    }
    this.cursors.set(source, cursors);
    return unread;
  }

  private async checkOutput(source: LogSource, id: string): Promise<string> {
    const raw = await this.ask(source, () => source.engine.api.get<ApiContainer>(`/containers/${id}/json`));
    return raw?.State.Health?.Log?.at(-1)?.Output ?? '';
  }

  private async ask<T>(source: LogSource, request: () => Promise<T>): Promise<T | undefined> {
    return source.isAnswering && !this.isStopped ? request().catch(unlessRefused) : undefined;
  }

  /** A single failure is usually that of a container that was just removed. */
  private warnOnce(source: LogSource, { id, name }: Party): void {
    if (this.hasWarned || !source.isAnswering || !this.unread.get(source)?.includes(id)) return;
    this.hasWarned = true;
    this.around.notice(`cannot read the log of ${name}; its log driver or a socket proxy may refuse that`);
  }
}
