// Persistence: a snapshot and, with `appendonly yes`, every change since. Both files hold commands, and a real server
// can read the second. https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/

import { type Sys, absolutePath } from '@netreel/process';
import { packedText, shownText } from './bytes.js';
import type { RedisServer } from './server.js';
import { Session } from './session.js';
import { snapshotOf } from './snapshot.js';

const REAL_SNAPSHOT = /^REDIS\d{4}/;

export class Storage {
  private readonly folder: string;

  constructor(private readonly sys: Sys, private readonly server: RedisServer) {
    this.folder = absolutePath(sys.cwd, server.settings.get('dir'));
  }

  private path(name: string): string {
    return `${this.folder === '/' ? '' : this.folder}/${name}`;
  }

  private get snapshotPath(): string {
    return this.path(this.server.settings.get('dbfilename'));
  }

  private get logFolder(): string {
    return this.path(this.server.settings.get('appenddirname'));
  }

  private get logPath(): string {
    return `${this.logFolder}/${this.server.settings.get('appendfilename')}.1.incr.aof`;
  }

  /** Loads the stored data. Returns an error message if the server cannot start. */
  load(): string | undefined {
    const { files } = this.sys;
    const keepsLog = this.server.settings.isOn('appendonly');
    const text = files.read(keepsLog ? this.logPath : this.snapshotPath);
    if (text !== undefined && REAL_SNAPSHOT.test(text)) {
      return `${this.snapshotPath} was written by a real Redis: the simulated one reads what it wrote itself, and `
        + `append only `
        + 'files without a preamble';
    }
    if (text !== undefined && text !== '') this.replay(packedText(text));
    if (!keepsLog) return undefined;
    if (files.stat(this.logFolder) === undefined) files.makeFolder(this.logFolder);
    this.server.onEffects = (change) => { files.append(this.logPath, shownText(change)); };
    return undefined;
  }

  private replay(text: string): void {
    const { server } = this;
    const session = Object.assign(new Session(server, 0, 'storage'),
      { isReplica: true, replies: 'OFF', user: server.users.all.get('default') });
    server.replay(session, text);
    server.keyspace.dirty = 0;
  }

  save(): boolean {
    const { files } = this.sys;
    const text = shownText(snapshotOf(this.server.keyspace));
    this.sys.memory.ask(text.length);
    return files.write(this.snapshotPath, text) === undefined;
  }
}
