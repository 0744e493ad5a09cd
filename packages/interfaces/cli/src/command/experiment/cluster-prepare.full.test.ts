// What `cluster prepare` makes of the settings of a real Redis.

import { join } from 'node:path';
import {
  type RunningServer,
  connectRedis,
  findServer,
  redisFreeBytes,
  redisJournal,
  startServer,
} from '@netreel/runtime';
import { TestHome } from '../../testing.js';
import { type PrepareOptions, prepareCommand } from './cluster-prepare.js';

const MAX_BYTES = 64 << 20;

(findServer('redis') === undefined ? describe.skip : describe)('cluster prepare --live', () => {
  const home = new TestHome('prepare');
  let server: RunningServer;
  let admin: Awaited<ReturnType<typeof connectRedis>>;

  /** Returns the notices. */
  async function prepare(run: string, options: Partial<PrepareOptions> = {}): Promise<string> {
    const notices: string[] = [];
    const all = { redis: server.url, live: true, ...options } as PrepareOptions;
    await home.run((context) =>
      prepareCommand({ ...context, notice: (text) => notices.push(text) }, run, undefined, all),
    );
    return notices.join('\n');
  }

  async function limitOf(run: string): Promise<number> {
    const journal = redisJournal(server.url);
    return (await journal.manifest(run).finally(() => journal.close()))!.live!.historyBytesMax;
  }

  beforeAll(async () => {
    const started = await startServer('redis', { dataDir: join(home.folder, 'server') });
    if (!started.ok) throw new Error(started.message);
    server = started.server;
    admin = await connectRedis(server.url);
  });
  afterAll(async () => {
    admin.disconnect();
    await server.stop();
    await home.close();
  });

  it('warns of a Redis that answers before it syncs, and of one that does not tell', async () => {
    expect(await prepare('lazy')).toContain('can lose acknowledged commands');
    await admin.config('SET', 'appendfsync', 'always');
    expect(await prepare('synced')).toBe('');
    await admin.config('SET', 'no-appendfsync-on-rewrite', 'yes');
    expect(await prepare('rewriting')).toContain('can lose acknowledged commands');
    await admin.call('ACL', 'SETUSER', 'plain', 'on', '>word', '~*', '+@all', '-@admin');
    expect(await prepare('unknown', { redis: server.url.replace('//', '//plain:word@') })).toContain('may not read');
  });

  it('keeps the limit of the history within what is left of maxmemory', async () => {
    expect(await redisFreeBytes(server.url)).toBeUndefined();
    await admin.config('SET', 'maxmemory', MAX_BYTES);
    await prepare('first');
    expect(await limitOf('first')).toBeGreaterThan(MAX_BYTES / 4);
    expect(await limitOf('first')).toBeLessThan(MAX_BYTES / 2);
    await admin.setrange('other', MAX_BYTES / 2, 'x');
    await prepare('first');
    await prepare('second');
    expect(await limitOf('second')).toBeLessThan(MAX_BYTES / 4);
    await expect(prepare('large', { maxHistory: 1e9 })).rejects.toThrow('does not fit into the maxmemory');
  });
});
