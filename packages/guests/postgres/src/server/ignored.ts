// What PostgreSQL accepts here without its effect, and a client could notice.

import { reportCaveat } from '../caveat.js';

/** Settings of the postmaster, of sockets, and of processes beside the sessions, by what they would change. */
const SETTINGS = [
  ['unused-setting', /^(?:config|hba|ident)_file$/],
  ['setting-of-answers', /^(?:synchronous_standby_names|primary_conninfo|listen_addresses)$/],
  ['setting-of-feature', /^(?:ssl|shared_preload_libraries|wal_level|archive_mode)$/],
  // These end a dead session sooner, or keep a connection free.
  ['setting-of-speed', /^(?:tcp_keepalives_\w+|tcp_user_timeout|client_connection_check_interval)$/],
  ['setting-of-speed', /^(?:authentication_timeout|(?:superuser_)?reserved_connections)$/],
] as const;
/** These values say what the server does anyway. */
const USUAL = /^(?:ssl=off|archive_mode=off|wal_level=(?:replica|minimal)|listen_addresses=(?:\*|0\.0\.0\.0))$/;
/** The server reads these from its command line alone. */
const COMMAND_LINE_ONLY = /^(?:max_connections|port|fsync)$/;
/** Memory, the planner, logs, background work, and what the stock file says. No answer depends on them. */
const TUNING = new RegExp(
  `^(?:${[
    '\\w+_(?:buffers|mem|cost|size|concurrency|workers|memory_type|target|temp_files)|huge_pages|jit\\w*|enable_\\w+',
    '\\w+_collapse_limit|geqo\\w*|constraint_exclusion|plan_cache_mode|compute_query_id|commit_(?:delay|siblings)',
    'autovacuum|(?:pg_stat_statements|auto_explain)\\..*',
    '(?:log|logging|track|autovacuum|checkpoint|bgwriter|wal|archive|vacuum|ssl|lc|hot_standby)_.*|hot_standby',
    'max_(?:parallel|worker|wal|replication|locks|files)_\\w+|password_encryption|default_text_search_config',
    'unix_socket_\\w+|data_directory|cluster_name',
  ].join('|')})$`,
);
const AS_SIMULATED = /^(?:port=5432|(?:fsync|synchronous_commit|full_page_writes)=on|\w+_timeout=0)$/;
/** These of postgresql.conf are taken as if they stood on the command line. */
const FOLLOWED = /^(?:fsync|(?:statement|lock|transaction|idle_(?:in_transaction_)?session)_timeout)$/;
const STOCK_FORMATS = /^(?:datestyle=iso, ?mdy|timezone=(?:etc\/)?utc)$/;
const FILE_LINE = /^[ \t]*([\w.]+)[ \t]*=?[ \t]*(?:'([^'\n]*)'|([^\s#]+))/gm;
const OPEN_TO_ALL = /^\s*host\s+all\s+all\s+(?:all|0\.0\.0\.0\/0)\s/m;
const REJECTS = /^[^#\n]*\sreject\b/m;
const LISTEN_LINE = /^\s*listen_addresses\s*=?\s*('[^']*'|[^\s#]+)/gm;
const SET = /\b(alter\s+system\s+)?set\s+(?:session\s+|local\s+)?(\w+)\s*(?:=|\sto\s)\s*'?([^\s';]*)/gi;
const DEFINES_LOGIN = /^\s*(?:create|alter)\s+(?:role|user|database)\b/i;
const LOGIN_LIMITS = /\b(?:connection\s+limit|allow_connections|valid\s+until)\b/gi;

/** What the server has taken from postgresql.conf at its start. ALTER SYSTEM cannot override it. */
const followed = new Map<string, string>();

/** Reports a setting of the command line or of a new connection, if it is ignored. */
export function reportSetting(name: string, value: string): void {
  const [id] = SETTINGS.find(([, names]) => names.test(name)) ?? [];
  if (id !== undefined && !USUAL.test(`${name}=${value}`)) reportCaveat(id, 'postgres', name);
}

/** Reports what a statement sets in vain. */
export function reportStatement(sql: string): void {
  if (DEFINES_LOGIN.test(sql)) {
    for (const [clause] of sql.matchAll(LOGIN_LIMITS))
      reportCaveat('clause-of-login', 'postgres', clause.toUpperCase().replace(/\s+/, ' '));
  }
  if (!/^\s*(?:set|alter)\b/i.test(sql)) return;
  for (const [, system, typed = '', value = ''] of sql.matchAll(SET)) {
    const name = typed.toLowerCase();
    if (system !== undefined && (COMMAND_LINE_ONLY.test(name) || followed.has(name)))
      reportCaveat('setting-of-answers', 'postgres', `${name} of ALTER SYSTEM`);
    else reportSetting(name, value);
  }
}

export interface Listening {
  /** Absent for every address. */
  readonly address?: string;
  /** The only hosts on which the real server would listen. */
  readonly ignoredHosts?: readonly string[];
}

/**
 * Where the server listens. The clients in its container connect by TCP, so values of `listen_addresses` that name
 * single addresses are only reported. `file` is the text of postgresql.conf.
 */
export function listeningOf(settings: ReadonlyMap<string, string>, file: string, port: number): Listening {
  const inFile = [...file.matchAll(LISTEN_LINE)].at(-1)?.[1];
  // The official image sets `*` in its own file, and PostgreSQL's default is localhost.
  const value = settings.get('listen_addresses') ?? inFile ?? (settings.has('config_file') ? 'localhost' : '*');
  const hosts = value
    .replaceAll("'", '')
    .split(',')
    .map((each) => each.trim());
  if (hosts.includes('*') || (hosts.includes('0.0.0.0') && hosts.includes('::'))) return {};
  if (hosts.join() === '0.0.0.0') return { address: '0.0.0.0' };
  reportCaveat('setting-of-listening', 'postgres', 'setting listen_addresses', String(port));
  return { ignoredHosts: hosts };
}

/** Reports a connection from outside the container to `address`, if the real server may not listen there. */
export function reportArrival({ ignoredHosts }: Listening, address: string): void {
  if (ignoredHosts === undefined) return;
  const own = address.replace(/^::ffff:/, '');
  const wildcard = own.includes(':') ? '::' : '0.0.0.0';
  if (ignoredHosts.includes(own) || ignoredHosts.includes(wildcard)) return;
  reportCaveat('setting-of-answers', 'postgres', `listen_addresses=${ignoredHosts.join()}`);
}

/** The settings in the text of postgresql.conf, in lower case. */
export const settingsIn = (text: string): ReadonlyMap<string, string> =>
  new Map(
    text.matchAll(FILE_LINE).map(([, name, quoted, word]) => [name!.toLowerCase(), (quoted ?? word!).toLowerCase()]),
  );

/** The settings of the command line, and those in the text of postgresql.conf that the server follows. */
export function withSettingsFile(commandLine: ReadonlyMap<string, string>, text: string): ReadonlyMap<string, string> {
  for (const [name, value] of settingsIn(text)) {
    if (FOLLOWED.test(name) && !AS_SIMULATED.test(`${name}=${value}`)) followed.set(name, value);
  }
  return new Map([...followed, ...commandLine]);
}

/** Reports each line of postgresql.conf that a client could notice. The server sees to its address and its limit. */
export function reportSettingsFile(text: string, commandLine: ReadonlyMap<string, string> = new Map()): void {
  for (const [name, value] of settingsIn(text)) {
    if (commandLine.has(name) || followed.get(name) === value) continue;
    if (name === 'listen_addresses' || name === 'max_connections') continue;
    if ([AS_SIMULATED, STOCK_FORMATS].some((usual) => usual.test(`${name}=${value}`))) continue;
    if (SETTINGS.some(([, names]) => names.test(name))) reportSetting(name, value);
    else if (!TUNING.test(name)) reportCaveat('setting-of-answers', 'postgres', name);
  }
}

/** Reports pg_hba.conf, unless it lets every client log in, as the simulated server does. */
export function reportLoginsFile(text: string): void {
  if (!OPEN_TO_ALL.test(text) || REJECTS.test(text)) reportCaveat('file-of-logins', 'postgres', 'pg_hba.conf');
}

/** Reports a file of settings in the data directory. */
export function reportFile(name: string): void {
  reportCaveat('unused-file', 'postgres', name);
}
