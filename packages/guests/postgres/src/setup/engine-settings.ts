// Settings as PGlite takes them: it has one session and little memory, and knows neither networks nor files of its own.

/** As in the official image, unless something else is asked for. */
const DEFAULTS: Readonly<Record<string, string>> = { timezone: 'Etc/UTC', fsync: 'on' };
/** What an engine has whatever is asked for. */
const FIXED: Readonly<Record<string, string>> = {
  shared_buffers: '1MB',
  max_locks_per_transaction: '16',
  max_pred_locks_per_transaction: '16',
  transaction_buffers: '16',
  multixact_offset_buffers: '16',
  multixact_member_buffers: '16',
  subtransaction_buffers: '16',
  notify_buffers: '16',
  serializable_buffers: '16',
};
/** These are the server's around it, or would have it open files and processes. */
const OTHERS = new RegExp(
  `^(?:${[
    'listen_addresses',
    'unix_socket_.*',
    'ssl.*',
    '.*_file',
    'data_directory',
    'logging_collector',
    'log_destination',
    'log_directory',
    'log_filename',
    'shared_preload_libraries',
    'wal_level',
    'max_wal_senders',
    'max_worker_processes',
    'huge_pages',
    'archive_.*',
    'io_.*',
  ].join('|')})$`,
);
/** More would cost each engine memory that nobody uses. */
const CONNECTIONS_MAX = 1000;

export const engineSettings = (wanted: ReadonlyMap<string, string>): string[] =>
  [
    ...Object.entries({ ...DEFAULTS, ...FIXED }),
    ...[...wanted].filter(([name]) => FIXED[name] === undefined && !OTHERS.test(name)),
  ].map(
    ([name, value]) =>
      `${name}=${name === 'max_connections' ? String(Math.min(Number(value), CONNECTIONS_MAX)) : value}`,
  );
