// The directives and parameters of a configuration that nginx ignores here, and that a client could notice.

import { anyOf } from '../ignored.js';
import type { Directive } from './configuration.js';

const EFFECTIVE = anyOf(
  'http',
  'stream',
  'include',
  'server',
  'listen',
  'server_name',
  'location',
  'root',
  'alias',
  'index',
  'try_files',
  'return',
  'set',
  'default_type',
  'upstream',
  '(?:proxy|fastcgi|uwsgi)_pass',
  'proxy_set_header',
  'proxy_http_version',
  'proxy_(?:connect_|read_)?timeout',
  'resolver_timeout',
);
/** Processes, logs, buffers and compression. What concerns TLS is reported once, with its `listen`. */
const HARMLESS = anyOf(
  'user',
  'daemon',
  'pid',
  'env',
  'load_module',
  'worker_.*',
  'events',
  'types',
  '.*_log',
  'log_.*',
  'sendfile.*',
  'tcp_no.*',
  'gzip.*',
  'ssl_.*',
  'server_tokens',
  'charset',
  '.*_hash_.*_size',
  'zone',
  '.*_temp_path',
  '.*_buffers?(?:_size)?',
  'open_file_cache.*',
  '(?:fastcgi|uwsgi)_(?:param|index|split_path_info)',
);
/** Whole directives that say what the server does anyway, or stand in every stock configuration. */
const USUAL = anyOf(
  'keepalive_timeout [67]5s?',
  'client_max_body_size 0',
  'proxy_redirect off',
  'resolver 127\\.0\\.0\\.11(?::53)?(?: valid=\\d{1,6}(?:ms|[smhd])?| ipv6=\\w+)*',
  'proxy_(?:request_)?buffering off',
  'proxy_next_upstream error timeout',
  'error_page [\\d ]+/\\S*',
);
/** The parameters after the address of a `listen`, and of a `server` in an upstream. */
const KNOWN_PARAMETERS = anyOf(
  'default_server',
  'ipv6only=.*',
  'reuseport',
  'deferred',
  'weight=.*',
  'backup',
  'down',
  'max_fails=.*',
  'fail_timeout=.*',
  'resolve',
);

/** In the order of the files. A block that is ignored stands for all in it. */
export function ignoredDirectives(block: readonly Directive[]): string[] {
  return block.flatMap((each) => [
    ...ignoredOf(each),
    ...(EFFECTIVE.test(each.name) ? ignoredDirectives(each.block) : []),
  ]);
}

/** The directive's name if it is ignored, or else its ignored parameters. */
export function ignoredOf({ name, words }: Directive): string[] {
  if (!EFFECTIVE.test(name)) return HARMLESS.test(name) || USUAL.test([name, ...words].join(' ')) ? [] : [name];
  if (name === 'listen' && words[0]?.startsWith('unix:')) return [`listen ${words[0]}`];
  const parameters = name === 'listen' || name === 'server' ? words.slice(1) : [];
  return parameters.filter((word) => !KNOWN_PARAMETERS.test(word)).map((word) => `${name} … ${word}`);
}
