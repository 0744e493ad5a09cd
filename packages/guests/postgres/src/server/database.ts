// One database: its engine, its data and its connections.

import { Engine } from '../engine/engine.js';
import type { EngineParts } from '../engine/parts.js';
import { fieldsOf, messagesIn } from '../wire/read.js';
import { quotedText } from '../wire/sql.js';
import type { Postmaster } from './administration.js';
import { Backend } from './backend.js';
import type { Client } from './client.js';
import { parseTimeout } from './idle-timers.js';
import { DataFile } from './data-file.js';
import type { Log } from './log.js';
import { rowsOf, valueIn } from './settings.js';
import { SHARED, type SharedCatalogue, sharedFrom, teaching } from './shared-catalogue.js';
import { WAITING, WAIT_TIMEOUTS, Waiting } from './waiting.js';

export interface DatabaseOptions {
  readonly name: string;
  /** What the engine knows the database as: a new one is called as in the image. */
  readonly knownAs: string;
  readonly superuser: string;
  /** Where its data are kept. */
  readonly path: string;
  readonly parts: EngineParts;
  readonly settings: readonly string[];
  /** The setting `fsync`. */
  readonly syncs: boolean;
  readonly log: Log;
  /** Takes a line of PostgreSQL's own log. */
  readonly hear: (line: string) => void;
  readonly changedShared: (by: Database) => void;
  readonly postmaster: Postmaster;
  /** The file that ALTER SYSTEM writes, if it has ever run, and who hears of its changes. */
  readonly systemSettings: Uint8Array | undefined;
  readonly alteredSystem: (systemSettings: Uint8Array) => void;
}

/** PostgreSQL's log of changes may grow by this much between two checkpoints. */
const LOG_BYTES_MAX = 16 * 2 ** 20;

/** Every session is told these. */
const REPORTED = [
  'application_name',
  'client_encoding',
  'DateStyle',
  'default_transaction_read_only',
  'in_hot_standby',
  'integer_datetimes',
  'IntervalStyle',
  'is_superuser',
  'scram_iterations',
  'search_path',
  'server_encoding',
  'server_version',
  'session_authorization',
  'standard_conforming_strings',
  'TimeZone',
];

/** These are needed while the session is busy, so PostgreSQL is not asked for them then. */
const TIMEOUTS = ['idle_session_timeout', ...WAIT_TIMEOUTS] as const;

export class Database {
  readonly backend: Backend;
  /** What a session is told when it begins. */
  parameters: ReadonlyMap<string, string> = new Map();
  /** Of a session that sets none. */
  private timeouts: ReadonlyMap<string, string> = new Map();
  /** Whether `synchronous_commit` was on after the last statement. */
  private wasSynchronous = true;

  private constructor(
    readonly name: string,
    private readonly engine: Engine,
    private readonly file: DataFile,
    { superuser, log, changedShared, postmaster, alteredSystem }: DatabaseOptions,
  ) {
    const save = (): void => this.saveCommits();
    this.backend = new Backend({
      engine,
      superuser,
      log,
      save,
      waiting: new Waiting(WAITING, log, (client, setting) => this.timeoutMsOf(client, setting)),
      changedShared: () => changedShared(this),
      rested: () => this.keepLogShort(),
      postmaster,
      alteredSystem: () => alteredSystem(engine.systemSettings),
    });
    for (const [name] of this.rows('select extname from pg_extension')) engine.extensions.add(name!);
    this.readDefaults();
  }

  static async start(options: DatabaseOptions): Promise<Database> {
    const { path, parts, knownAs, settings, systemSettings, hear } = options;
    const file = new DataFile(path, parts.image, options.syncs);
    const engine = await Engine.start({
      parts,
      data: file.data,
      database: knownAs,
      settings,
      systemSettings,
      log: hear,
    });
    const database = new Database(options.name, engine, file, options);
    file.save();
    return database;
  }

  /** Called when a new database is complete: from now on it is on the disk. */
  create(): void {
    this.file.create();
  }

  /** A commit ends SET LOCAL, so the setting before the statement counts as well as that after it. */
  private saveCommits(): void {
    const isSynchronous = this.engine.builtins.setting('synchronous_commit') !== 'off';
    this.file.save(isSynchronous || this.wasSynchronous);
    this.wasSynchronous = isSynchronous;
  }

  get shared(): SharedCatalogue {
    return sharedFrom(this.rows(SHARED));
  }

  /** Takes over what another database has changed for all. */
  learn(shared: SharedCatalogue): void {
    this.backend.between(() => this.backend.query(`set transaction read write; ${teaching(shared, this.name)}`));
  }

  /** Takes over what ALTER SYSTEM has written. It counts from the next reload. */
  keepSystemSettings(systemSettings: Uint8Array): void {
    this.engine.systemSettings = systemSettings;
  }

  /** As after SIGHUP. */
  reload(): void {
    this.engine.reload();
    this.backend.between(() => this.readDefaults());
  }

  private readDefaults(): void {
    this.parameters = new Map(
      this.rows(
        `select name, setting from pg_settings where name in (${REPORTED.map(quotedText).join()}) order by lower(name)`,
      ) as [string, string][],
    );
    this.timeouts = new Map(TIMEOUTS.map((name) => [name, this.engine.builtins.setting(name)]));
  }

  /** 0 for none. */
  timeoutMsOf(client: Client, name: (typeof TIMEOUTS)[number]): number {
    return parseTimeout(valueIn(client.settings, name) ?? this.timeouts.get(name)!);
  }

  rows(sql: string): (string | null)[][] {
    return rowsOf(this.backend.query(sql));
  }

  /** Carries out SQL for the server itself. Throws what PostgreSQL complains about. */
  order(sql: string): void {
    const answer = this.backend.query(sql);
    for (const { type, body } of messagesIn(answer)) if (type === 'E') throw new Error(fieldsOf(body).get('M'));
    this.file.save();
  }

  /** PGlite has no process beside it that makes checkpoints. */
  private keepLogShort(): void {
    if (this.file.logBytes < LOG_BYTES_MAX) return;
    this.order('checkpoint');
    this.file.logBytes = 0;
  }

  stop(): void {
    this.engine.stop();
    this.file.save();
    this.file.sync();
  }
}
