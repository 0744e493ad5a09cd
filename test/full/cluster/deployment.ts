// Servers and services as an administrator starts them: from the files in deploy/, with TLS and an account each.

import { type ChildProcessWithoutNullStreams, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseEnv } from 'node:util';
import { findServer } from '@netreel/runtime';
import { endsWithParent } from '../../../packages/io/runtime/src/servers.js';
import { isInstalled } from '../../support/terminal.js';
import { until } from '../../support/until.js';
import { ROOT } from '../../support/command.js';
import { IS_EXHAUSTIVE } from '../../support/extent.js';
import { WarmProcess } from '../../support/warm/pool.js';

type Strings = Readonly<Record<string, string>>;

/** The words that make a command run on a machine; none for this one. */
export type Machine = readonly string[];

const redis = findServer('redis');
const nats = findServer('nats');

export const canDeploy =
  redis !== undefined
  && nats !== undefined
  && isInstalled('openssl')
  && !/v=[1-6]\./.test(spawnSync(redis.file, ['--version'], { env: redis.environment, encoding: 'utf8' }).stdout);

export class Started {
  stdout = '';
  stderr = '';
  readonly status: Promise<number | null>;
  isRunning = true;

  constructor(readonly child: ChildProcessWithoutNullStreams) {
    child.stdout.on('data', (chunk) => {
      this.stdout += chunk;
    });
    child.stderr.on('data', (chunk) => {
      this.stderr += chunk;
    });
    this.status = once(child, 'close').then(([code]) => {
      this.isRunning = false;
      return code as number | null;
    });
  }

  /** Throws if a line is not JSON. */
  get log(): readonly Readonly<Record<string, unknown>>[] {
    return this.stderr
      .split('\n')
      .slice(0, -1)
      .map((line) => JSON.parse(line));
  }

  async says(text: string): Promise<void> {
    // On a timeout the assertion shows more than the timeout does.
    await until(() => (this.stderr + this.stdout).includes(text) || !this.isRunning).catch(() => undefined);
    expect(this.stderr + this.stdout).toContain(text);
  }

  async exits(status: number): Promise<this> {
    if ((await this.status) !== status) throw new Error(`exit ${await this.status}, not ${status}:\n${this.stderr}`);
    return this;
  }

  async kill(): Promise<void> {
    this.child.kill('SIGKILL');
    await this.status;
  }

  /** For a conductor that was started with {@link pausing}: runs `action` during its pause after `step`. */
  async atStep(step: number, action: () => unknown): Promise<void> {
    await this.says(`paused after step ${step}.`);
    await action();
    this.child.stdin.write('\n');
  }
}

export const pausing = (...steps: number[]): Strings => ({
  PAUSE_AFTER: JSON.stringify(steps),
  NODE_OPTIONS: `--require ${JSON.stringify(join(__dirname, 'pause-after-steps.cjs'))}`,
});

export class Deployment {
  private readonly started: Started[] = [];
  private warm: WarmProcess | undefined;

  /** `folder` stands in for /etc/netreel. */
  constructor(readonly folder: string) {}

  start(words: readonly string[], environment: Strings = {}): Started {
    const [file, ...rest] = [...endsWithParent(), ...words];
    const started = new Started(spawn(file!, rest, { env: { ...process.env, ...environment } }));
    this.started.push(started);
    return started;
  }

  settingsOf(account: string): Strings {
    return parseEnv(readFileSync(join(this.folder, `${account}.env`), 'utf8')) as Strings;
  }

  passwordOf(account: string): string {
    return /:(\w+)@/.exec(this.settingsOf(account)['NETREEL_REDIS']!)![1]!;
  }

  netreel(account: string, words: readonly string[], more: Strings = {}, machine: Machine = []): Started {
    return this.start([...machine, join(ROOT, 'netreel'), ...words], this.environmentOf(account, more));
  }

  /** Runs a command that must end with `status`. Except in `test:release` all share a process, and must not overlap. */
  async command(status: number, account: string, words: readonly string[], more: Strings = {}) {
    if (IS_EXHAUSTIVE) return this.netreel(account, words, more).exits(status);
    const env = { ...process.env, ...this.environmentOf(account, more) };
    if (!this.warm?.isAlive) {
      this.warm?.end();
      this.warm = new WarmProcess(env);
    }
    const ended = await this.warm.call({ words, cwd: process.cwd(), env });
    if (ended.status !== status) throw new Error(`exit ${ended.status}, not ${status}:\n${ended.stderr}`);
    return ended;
  }

  private environmentOf(account: string, more: Strings): Strings {
    return {
      ...this.settingsOf(account),
      NETREEL_LOG: 'info',
      NETREEL_PATIENCE: 'forever',
      NETREEL_HOME: join(this.folder, 'home'),
      NODE_EXTRA_CA_CERTS: join(this.folder, 'ca.pem'),
      ...more,
    };
  }

  /** The conductor, or the agent that `account` belongs to. */
  service(account: string, run: string, more: Strings = {}, machine: Machine = []): Started {
    const service = account.startsWith('host') ? 'host-agent' : account;
    return this.netreel(account, ['cluster', service], { NETREEL_RUN: run, ...more }, machine);
  }

  /** Writes a server's own copy of redis.conf or sentinel.conf, with `lines` at the end. Returns its path. */
  redisConfig(kind: 'redis' | 'sentinel', lines: readonly string[] = []): string {
    const data = mkdtempSync(join(this.folder, `${kind}-`));
    const path = join(data, `${kind}.conf`);
    writeFileSync(
      path,
      this.shipped(`${kind}.conf`).replace('/var/lib/redis', data)
        + readFileSync(join(this.folder, `${kind}-users.conf`), 'utf8')
        + [...lines, ''].join('\n'),
    );
    return path;
  }

  async redis(config: string, machine: Machine = []): Promise<Started> {
    const isSentinel = config.endsWith('sentinel.conf');
    const server = this.start(
      [...machine, redis!.file, config, ...(isSentinel ? ['--sentinel'] : [])],
      redis!.environment,
    );
    await server.says(isSentinel ? '+monitor' : 'Ready to accept');
    return server;
  }

  async nats(config: string, words: readonly string[], machine: Machine = []): Promise<Started> {
    for (const name of ['nats.conf', config]) writeFileSync(join(this.folder, name), this.shipped(name));
    const server = this.start([...machine, nats!.file, '-c', join(this.folder, config), ...words]);
    await server.says('Server is ready');
    return server;
  }

  /** With the accounts alone, as deploy/lab.yml starts it. */
  async natsWithoutTls(words: readonly string[]): Promise<void> {
    await this.start([nats!.file, '-c', join(this.folder, 'nats-users.conf'), ...words]).says('Server is ready');
  }

  /** What redis-cli prints. Without an account it does not sign in. */
  async redisCli(account: string | undefined, words: readonly string[], machine: Machine = []): Promise<string> {
    const user = account === undefined ? [] : ['--user', account, '--pass', this.passwordOf(account)];
    const client = this.start(
      [
        ...machine,
        join(dirname(redis!.file), 'redis-cli'),
        '--tls',
        '--cacert',
        join(this.folder, 'ca.pem'),
        ...user,
        ...words,
      ],
      redis!.environment,
    );
    await client.status;
    return client.stdout;
  }

  async end(): Promise<void> {
    await Promise.all(this.started.map((each) => each.kill()));
    await this.warm?.kill();
  }

  private shipped(name: string): string {
    return readFileSync(join(ROOT, 'deploy', 'servers', name), 'utf8').replaceAll('/etc/netreel', this.folder);
  }
}
