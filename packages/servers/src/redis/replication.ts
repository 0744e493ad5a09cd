// A master and those that copy it. A replica gets everything once, then every change as the command that repeats it.
// https://redis.io/docs/latest/operate/oss_and_stack/management/replication/

import type { RedisServer } from './server.js';
import type { Session } from './session.js';
import { Refusal } from './refusal.js';
import { encodeCommand } from './reply.js';
import { snapshotOf } from './snapshot.js';

export interface Replica { port: string; offset: number; heardAt: number }
export interface Master { readonly host: string; readonly port: number }

const READ_ONLY = new Refusal("READONLY You can't write against a read only replica.");
const NO_REPLICAS = new Refusal('NOREPLICAS Not enough good replicas to write.');

export class Replication {
  /** Undefined: this server is one itself. */
  master: Master | undefined = undefined;
  /** Whether the copy follows its master just now. */
  isFollowing = false;
  readonly replicas = new Map<Session, Replica>();
  /** Bytes of changes so far, the master's own count on a replica. */
  offset = 0;
  id: string;

  constructor(private readonly server: RedisServer) {
    this.id = server.runId;
  }

  get role(): 'master' | 'replica' {
    return this.master === undefined ? 'master' : 'replica';
  }

  /** Follows another server from now on, or none. */
  follow(master: Master | undefined): void {
    this.master = master;
    this.isFollowing = false;
    this.server.removesExpired = master === undefined;
    if (master === undefined) this.id = this.server.newId();
  }

  /** Gives all there is to a session that asked for it. */
  begin(session: Session): void {
    session.isReplica = true;
    const snapshot = snapshotOf(this.server.keyspace);
    this.replicas.set(session, { port: this.replicas.get(session)?.port ?? '0', offset: this.offset,
      heardAt: this.server.nowMs });
    session.sendRaw(`+FULLRESYNC ${this.id} ${this.offset}\r\n$${snapshot.length}\r\n${snapshot}`);
    // Redis sends the snapshot from a file, so the limit of output does not count it.
    session.replyBytes = 0;
    // What follows does not rely on the database that the changes before used.
    this.spread(encodeCommand(['SELECT', '0']));
    this.server.forgetDatabase();
  }

  spread(text: string): void {
    if (this.master === undefined) this.offset += text.length;
    for (const session of this.replicas.keys()) if (session.isReplica) session.sendRaw(text);
  }

  /** How many replicas have everything up to an offset. */
  count(offset: number): number {
    return [...this.replicas.values()].filter((replica) => replica.offset >= offset).length;
  }

  /** Why clients may not write now, if so. */
  get writeRefusal(): Refusal | undefined {
    if (this.master !== undefined) return READ_ONLY;
    return this.lacksReplicas ? NO_REPLICAS : undefined;
  }

  /** Whether fewer replicas than `min-replicas-to-write` were heard of lately. */
  private get lacksReplicas(): boolean {
    const { settings } = this.server;
    const wanted = settings.number('min-replicas-to-write');
    if (wanted === 0) return false;
    const lagSeconds = settings.number('min-replicas-max-lag');
    const oldest = Math.floor(this.server.nowMs / 1000) - lagSeconds;
    const good = [...this.replicas].filter(([{ isReplica }, { heardAt }]) => isReplica && heardAt / 1000 >= oldest);
    return lagSeconds > 0 && good.length < wanted;
  }

  /** Asks replicas how far they are. */
  ask(): void {
    for (const session of this.replicas.keys()) session.sendRaw(encodeCommand(['REPLCONF', 'GETACK', '*']));
  }
}
