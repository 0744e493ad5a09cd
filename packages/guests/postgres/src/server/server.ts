// The server: its databases, who is connected, and who may connect.

import { existsSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { reportCaveat } from '../caveat.js';
import { type Postmaster, TERMINATED } from './administration.js';
import type { Client } from './client.js';
import { Database, type DatabaseOptions } from './database.js';
import { replaceFile } from './durable.js';
import { greet, type Host } from './greeting.js';
import { type Listening, reportArrival } from './ignored.js';
import type { Method } from './proof.js';
import { type Role, ROLES, rolesFrom } from './roles.js';
import type { SharedCatalogue } from './shared-catalogue.js';

export interface ServerOptions extends Pick<
  DatabaseOptions,
  'parts' | 'superuser' | 'settings' | 'syncs' | 'log' | 'hear'
> {
  /** Where databases are kept: a file for each, and one for what they share. */
  readonly folder: string;
  readonly connectionsMax: number;
  /** That of postgresql.conf, which the server does not follow. */
  readonly ignoredConnectionsMax?: number | undefined;
  /** How users of other machines prove who they are. */
  readonly method: Method;
}

const LOCAL = /^(?:::ffff:)?127\.|^::1$/;
const FIRST_PID = 100;
/** What the image calls its database. */
const UNNAMED = 'postgres';
const SHARED = 'shared.json';
const SYSTEM_SETTINGS = 'postgresql.auto.conf';

export class PostgresServer implements Host, Postmaster {
  roles: ReadonlyMap<string, Role> = new Map();
  private readonly listener = createServer((socket) => {
    const { localAddress } = socket;
    if (localAddress !== undefined && !LOCAL.test(localAddress)) reportArrival(this.listening, localAddress);
    void greet(socket, this);
  });
  private listening: Listening = {};
  private readonly clients = new Map<number, { readonly client: Client; readonly secret: number }>();
  private readonly databases = new Map<string, Promise<Database>>();
  private readonly started = new Map<string, Database>();
  private shared: SharedCatalogue | undefined;
  private pid = FIRST_PID;

  constructor(private readonly options: ServerOptions) {
    const path = join(options.folder, SHARED);
    if (existsSync(path)) this.shared = JSON.parse(readFileSync(path, 'utf8')) as SharedCatalogue;
  }

  /** Whether nothing was ever set up here, or not to its end. */
  get isNew(): boolean {
    return this.shared === undefined;
  }

  get superuser(): string {
    return this.options.superuser;
  }

  get isFull(): boolean {
    for (const [pid, { client }] of this.clients) if (client.isGone) this.clients.delete(pid);
    const { connectionsMax, ignoredConnectionsMax = connectionsMax } = this.options;
    const isFull = this.clients.size >= connectionsMax;
    if (isFull !== this.clients.size >= ignoredConnectionsMax)
      reportCaveat('setting-of-answers', 'postgres', 'max_connections');
    return isFull;
  }

  /** Starts again on what is there, with the first of these databases that exists. */
  async begin(names: readonly string[]): Promise<void> {
    const name = names.find((each) => this.shared!.databases.includes(each)) ?? UNNAMED;
    const database = (await this.open(name))!;
    this.roles = rolesFrom(database.backend.query(ROLES));
  }

  /** Undefined when nobody has made a database of this name. */
  open(name: string): Promise<Database> | undefined {
    if (this.shared !== undefined && !this.shared.databases.includes(name)) return undefined;
    let database = this.databases.get(name);
    if (database === undefined) this.databases.set(name, (database = this.start(name)));
    return database;
  }

  private async start(name: string): Promise<Database> {
    const path = this.pathOf(name);
    const isNew = !existsSync(path);
    const settingsPath = join(this.options.folder, SYSTEM_SETTINGS);
    const database = await Database.start({
      ...this.options,
      name,
      path,
      knownAs: isNew ? UNNAMED : name,
      changedShared: (by) => this.tellAll(by),
      postmaster: this,
      systemSettings: existsSync(settingsPath) ? readFileSync(settingsPath) : undefined,
      alteredSystem: (bytes) => {
        replaceFile(settingsPath, bytes, this.options.syncs);
        for (const each of this.started.values()) each.keepSystemSettings(bytes);
      },
    });
    this.started.set(name, database);
    if (this.shared !== undefined) database.learn(this.shared);
    database.create();
    return database;
  }

  private pathOf(name: string): string {
    return join(this.options.folder, `${encodeURIComponent(name)}.changes`);
  }

  /** A database has changed roles or the list of databases. */
  tellAll(by: Database): void {
    const { shared } = by;
    this.roles = rolesFrom(by.backend.query(ROLES));
    if (JSON.stringify(shared) === JSON.stringify(this.shared)) return;
    for (const name of this.shared?.databases ?? []) if (!shared.databases.includes(name)) this.forget(name);
    this.shared = shared;
    replaceFile(join(this.options.folder, SHARED), JSON.stringify(shared), this.options.syncs);
    for (const other of this.started.values()) if (other !== by) other.learn(shared);
  }

  private forget(name: string): void {
    this.databases.delete(name);
    this.started.delete(name);
    rmSync(this.pathOf(name), { force: true });
  }

  /** As in the official image's pg_hba.conf. */
  methodFor(address: string | undefined): Method {
    return address === undefined || LOCAL.test(address) ? 'trust' : this.options.method;
  }

  nextPid(): number {
    return this.pid++;
  }

  admit(client: Client, secret: number): void {
    this.clients.set(client.pid, { client, secret });
  }

  connections(): Client[] {
    return [...this.clients.values()].map(({ client }) => client).filter(({ isGone }) => !isGone);
  }

  reload(): void {
    for (const database of this.started.values()) database.reload();
  }

  cancel(pid: number, secret: number): void {
    const found = this.clients.get(pid);
    if (found?.secret === secret) found.client.cancel();
  }

  async listen(port: number, listening: Listening): Promise<void> {
    const { listener } = this;
    this.listening = listening;
    if (listener.listening) listener.close();
    await new Promise<void>((done, failed) => {
      listener.once('error', failed);
      listener.listen(port, listening.address, done);
    });
  }

  /** Ends as after SIGINT: whoever is connected is told. */
  stop(): void {
    this.listener.close();
    for (const client of this.connections()) client.end(TERMINATED);
    for (const database of this.started.values()) database.stop();
  }
}
