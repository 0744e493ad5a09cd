import { mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SharedRedis, connectRedis } from '../src/index.js';
import { describeWith } from './servers-here.js';

describeWith('redis', 'the Redis of a folder', () => {
  let folder: string;
  const users: SharedRedis[] = [];

  async function open(): Promise<SharedRedis> {
    const opened = await SharedRedis.open(folder);
    if (!opened.ok) throw new Error(opened.message);
    users.push(opened.redis);
    return opened.redis;
  }

  async function call({ url }: { readonly url: string }, command: string, ...words: string[]): Promise<unknown> {
    const client = await connectRedis(url, { patienceMs: 120_000 });
    return client.call(command, ...words).finally(() => client.disconnect());
  }

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'netreel-shared-'));
  });
  afterEach(async () => {
    await Promise.all(users.splice(0).map((user) => user.release()));
    rmSync(folder, { recursive: true, force: true });
  });

  it('is one server for users that come at once', async () => {
    const urls = (await Promise.all([open(), open(), open(), open()])).map(({ url }) => url);
    expect(new Set(urls).size).toBe(1);
    expect(readFileSync(join(folder, 'redis.log'), 'utf8').match(/Ready to accept/g)).toHaveLength(1);
  });

  it('keeps its address and its data when the user that started it leaves', async () => {
    const first = await open();
    expect(first.hasOtherUsers).toBe(false);
    const second = await open();
    expect(first.hasOtherUsers).toBe(true);
    await call(second, 'SET', 'key', 'kept');
    await first.release();
    const third = await open();
    expect([third.url, await call(second, 'GET', 'key')]).toEqual([second.url, 'kept']);
    await Promise.all([second.release(), third.release()]);
    expect(readdirSync(join(folder, 'users'))).toEqual([]);
  });

  it('comes back at its address when it is killed', async () => {
    const redis = await open();
    await call(redis, 'SET', 'key', 'kept');
    process.kill(Number(/process_id:(\d+)/.exec(String(await call(redis, 'INFO', 'server')))![1]), 'SIGKILL');
    expect(await call(redis, 'GET', 'key')).toBe('kept');
  });
});
