// `postgres` as a program for Node.js: PostgreSQL on PGlite behind its own wire protocol, in a simulated container or
// on a machine.

import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { engineParts } from './engine/parts.js';
import { syncPath } from './server/durable.js';
import {
  listeningOf,
  reportFile,
  reportLoginsFile,
  reportSetting,
  reportSettingsFile,
  settingsIn,
  withSettingsFile,
} from './server/ignored.js';
import { log } from './server/log.js';
import { PostgresServer } from './server/server.js';
import { type CommandLine, readCommandLine } from './setup/command-line.js';
import { engineSettings } from './setup/engine-settings.js';
import { type Wishes, wishesIn } from './setup/environment.js';
import { setUp } from './setup/first-start.js';
import { runInitFiles } from './setup/init-files.js';

const DEFAULT_PORT = 5432;
const DEFAULT_CONNECTIONS = 100;
const MAJOR = '19';
const VERSION = '19.0 (PGlite 0.6.3)';
/** How a boolean setting is false. */
const OFF = /^(?:off?|f(?:alse)?|no?|0)$/i;
const READY = 'database system is ready to accept connections';

async function main(words: readonly string[]): Promise<void> {
  if (words[0] === '--version' || words[0] === '-V') {
    process.stdout.write(`postgres (PostgreSQL) ${VERSION}\n`);
    return;
  }
  const line = readCommandLine(words);
  if (line.flaw !== undefined) {
    process.stderr.write(`postgres: ${line.flaw}\nTry "postgres --help" for more information.\n`);
    process.exit(1);
  }
  log(process.pid, 'LOG', `starting PostgreSQL ${VERSION}${otherVersion(process.env['PG_MAJOR'])}`);
  await serve(line, wishesIn(process.env));
}

/** An image names a version of its own. Clients are told the true one, as they ask by it what there is. */
const otherVersion = (wanted: string | undefined): string =>
  wanted === undefined || wanted === MAJOR ? '' : `, which also stands in for version ${wanted}`;

async function serve({ settings, folder = '' }: CommandLine, wishes: Wishes): Promise<void> {
  const place = folder || wishes.folder;
  const databases = join(place, 'databases');
  const port = Number(settings.get('port') ?? process.env['PGPORT'] ?? DEFAULT_PORT);
  mkdirSync(databases, { recursive: true });
  const file = settings.get('config_file') ?? join(place, 'postgresql.conf');
  const text = (): string => (existsSync(file) ? readFileSync(file, 'utf8') : '');
  const inForce = withSettingsFile(settings, text());
  const server = new PostgresServer({
    folder: databases,
    superuser: wishes.user,
    method: wishes.method,
    log,
    hear,
    parts: engineParts(__dirname),
    settings: engineSettings(inForce),
    syncs: !OFF.test(inForce.get('fsync') ?? ''),
    connectionsMax: Number(settings.get('max_connections') ?? DEFAULT_CONNECTIONS),
    ignoredConnectionsMax: settings.has('max_connections')
      ? undefined
      : Number(settingsIn(text()).get('max_connections') ?? DEFAULT_CONNECTIONS),
  });
  const { isNew } = server;
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGQUIT'] as const) process.on(signal, () => end(server));
  process.on('SIGHUP', () => server.reload());
  if (isNew) {
    // What an unfinished first start has left is of no use.
    for (const name of readdirSync(databases)) rmSync(join(databases, name));
    writeFileSync(join(place, 'PG_VERSION'), `${MAJOR}\n`);
    syncPath(join(place, 'PG_VERSION'));
    await setUp(server, wishes);
    await server.listen(port, { address: '127.0.0.1' });
    log(process.pid, 'LOG', READY);
    process.stdout.write('\n');
    if (!(await runInitFiles(server, wishes))) process.exit(1);
    process.stdout.write('\nPostgreSQL init process complete; ready for start up.\n\n');
  } else {
    await server.begin([wishes.database, wishes.user]);
  }
  for (const [name, value] of settings) if (name !== 'listen_addresses') reportSetting(name, value);
  for (const name of ['postgresql.conf', 'pg_hba.conf']) if (existsSync(join(place, name))) reportFile(name);

  reportSettingsFile(text(), settings);
  const logins = settings.get('hba_file') ?? join(place, 'pg_hba.conf');
  if (existsSync(logins)) reportLoginsFile(readFileSync(logins, 'utf8'));
  await server.listen(port, listeningOf(settings, text(), port));
  log(process.pid, 'LOG', `listening on IPv4 address "0.0.0.0", port ${port}`);
  log(process.pid, 'LOG', READY);
}

/** PGlite's own remarks are of no use here. */
function hear(line: string): void {
  if (line !== '' && !/^(?:pglitec:|PostgreSQL stand-alone backend)/.test(line)) process.stderr.write(`${line}\n`);
}

function end(server: PostgresServer): void {
  log(process.pid, 'LOG', 'received fast shutdown request');
  server.stop();
  log(process.pid, 'LOG', 'database system is shut down');
  process.exit(0);
}

process.on('uncaughtException', (error) => {
  log(process.pid, 'PANIC', error.stack ?? String(error));
  process.exit(1);
});

main(process.argv.slice(2)).catch((error: NodeJS.ErrnoException) => {
  if (error.code === 'EADDRINUSE') {
    log(process.pid, 'LOG', 'could not bind IPv4 address "0.0.0.0": Address already in use');
    log(
      process.pid,
      'HINT',
      'Is another postmaster already running on this port? If not, wait a few seconds and retry.',
    );
  }
  log(process.pid, 'FATAL', error.code === 'EADDRINUSE' ? 'could not create any TCP/IP sockets' : error.message);
  process.exit(1);
});
