// PostgreSQL servers for tests, each with a port and a folder of its own: the machine's own, where there is one, and
// Netreel's, which is a program for Node.js.

import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { chmodSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export interface Server {
  readonly port: number;
  stop(signal?: NodeJS.Signals): Promise<void>;
}

const NOBODY = { uid: 65_534, gid: 65_534 };
const program = join(__dirname, '../../../dist/postgres/postgres.js');

/** Where `initdb` and `postgres` lie; undefined when PostgreSQL's server is not installed. */
export function realPrograms(): string | undefined {
  const versions = '/usr/lib/postgresql';
  return (existsSync(versions) ? readdirSync(versions) : [])
    .map((version) => join(versions, version, 'bin'))
    .find((folder) => existsSync(join(folder, 'initdb')));
}

function freePort(): Promise<number> {
  return new Promise((done) => {
    const probe = createServer().listen(0, '127.0.0.1', () => {
      const { port } = probe.address() as { port: number };
      probe.close(() => done(port));
    });
  });
}

/** It refuses to run as root. */
export async function startReal(programs: string): Promise<Server> {
  const folder = mkdtempSync(join(tmpdir(), 'netreel-postgres-'));
  chmodSync(folder, 0o777);
  const data = join(folder, 'data');
  const who = process.getuid?.() === 0 ? NOBODY : {};
  execFileSync(
    join(programs, 'initdb'),
    ['-D', data, '-U', 'postgres', '--auth=trust', '-E', 'UTF8', '--locale=C.UTF-8', '--no-sync'],
    { ...who, env: { ...process.env, TZ: 'Etc/UTC' }, stdio: 'ignore' },
  );
  const port = await freePort();
  return started(
    spawn(
      join(programs, 'postgres'),
      ['-D', data, '-p', String(port), '-k', folder, '-c', 'listen_addresses=127.0.0.1'],
      { ...who, stdio: ['ignore', 'ignore', 'pipe'] },
    ),
    port,
    folder,
  );
}

export async function startOurs(folder: string): Promise<Server> {
  const port = await freePort();
  // Optimising the WebAssembly costs more than so short a run gains.
  const words = ['--liftoff-only', program, '-p', String(port)];
  return started(
    spawn(process.execPath, words, {
      stdio: ['ignore', 'ignore', 'pipe'],
      env: { ...process.env, PGDATA: folder, POSTGRES_PASSWORD: 'secret' },
    }),
    port,
    undefined,
  );
}

async function started(child: ChildProcess, port: number, folder: string | undefined): Promise<Server> {
  const ended = new Promise<void>((done) => {
    child.on('close', () => done());
  });
  let log = '';
  await new Promise<void>((done, failed) => {
    child.stderr!.on('data', (text: Buffer) => {
      log += text.toString();
      if (/listening on[^]*ready to accept connections/.test(log)) done();
    });
    child.on('close', () => failed(new Error(log)));
  });
  return {
    port,
    stop: async (signal = 'SIGINT') => {
      child.kill(signal);
      await ended;
      if (folder !== undefined) rmSync(folder, { recursive: true });
    },
  };
}
