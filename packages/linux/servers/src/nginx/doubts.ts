// When a directive that nginx ignores here would have acted. Until then it is a warning, and doubts no check.

import { goExpression } from '@netreel/patterns';
import type { Sys } from '@netreel/process';
import { type HttpRequest, searching } from '@netreel/programs';
import { SECOND, type SimTime } from '@netreel/sim';
import { type SettingCaveat, anyOf } from '../ignored.js';
import { type Directive, named } from './configuration.js';
import { ignoredOf } from './ignored.js';
import { type Scope, inherited } from './routing.js';
import { type Upstream, spanOf } from './upstreams.js';

/** A request that has found its location. */
export interface Routed {
  readonly request: HttpRequest;
  readonly path: string;
  /** Undefined for a variable that is not simulated. */
  valueOf(variable: string): string | undefined;
}

/** The directives by the occasion on which they act. All others act on every request in their block. */
const NEVER = anyOf(
  // Declarations, and details of another directive.
  'allow|map|geo|split_clients|.*_zone|.*_cache_.*|.*_no_cache|limit_(?:req|conn)_.*|auth_basic_user_file',
  'sub_filter_.*|autoindex_.*|proxy_intercept_errors|real_ip_.*|keepalive_(?:requests|time|disable)',
  // Protocols that the clients of an imitation do not speak, compression, and the use of memory and disks.
  'http[23].*|quic_.*|proxy_ssl_.*|brotli.*|gunzip|aio|directio|.*_size|.*_buffering|lingering_.*',
  'postpone_output|read_ahead|send_lowat|msie_.*|.*_keep_conn|(?:fastcgi|uwsgi)_intercept_errors',
  'reset_timedout_connection|chunked_transfer_encoding|.*_socket_keepalive|resolver',
);
const ON_TROUBLE = anyOf('error_page|.*_next_upstream.*|(?:.*_)?send_timeout|(?:fastcgi|uwsgi)_.*_timeout');
const ON_SILENCE = anyOf('keepalive_timeout|client_(?:header|body)_timeout');
const OF_UPSTREAMS = anyOf('(?:proxy|fastcgi|uwsgi|grpc)_.*');
const OF_HEADERS = anyOf(
  'add_(?:header|trailer)|expires|etag|more_(?:set|clear)_headers|.*_redirect|.*_in_redirect|charset_types',
  '.*_(?:hide|pass|ignore)_headers?|proxy_cookie_.*|set_real_ip_from|underscores_in_headers|ignore_invalid_headers',
);
/** These choose an answer by the variables in their words. */
const ROUTING = anyOf('return|set|root|alias|try_files|.*_pass');

const SIZES: Readonly<Record<string, number>> = { '': 1, 'k': 1 << 10, 'm': 1 << 20, 'g': 1 << 30 };

export class DirectiveDoubts {
  /** By `limit_req`: the requests beyond its rate, were they all of one client. */
  private readonly excess = new WeakMap<Directive, { readonly count: number; readonly at: SimTime }>();

  /** `openCount` is the number of requests that wait for an upstream. */
  constructor(
    private readonly sys: Sys,
    private readonly openCount: () => number,
  ) {}

  /** `words` are those of the `listen`. The imitations' clients leave TLS out too, and save its round trips. */
  accepted(words: readonly string[]): void {
    if (words.includes('ssl')) this.report('setting-of-timing', 'listen … ssl');
    if (words.includes('proxy_protocol')) this.report('setting-of-answers', 'listen … proxy_protocol');
  }

  /** `routed` is absent for a connection of `stream`. */
  requested(scope: Scope, routed?: Routed): void {
    const isPassed = scope[0]!.block.some(({ name }) => name.endsWith('_pass'));
    for (const directive of ignoredIn(scope)) {
      const { name } = directive;
      if (ON_TROUBLE.test(name) || ON_SILENCE.test(name) || (OF_UPSTREAMS.test(name) && !isPassed)) continue;
      if (OF_HEADERS.test(name)) this.report('setting-of-headers', name);
      else if (this.mayAct(directive, scope, routed)) this.report('setting-of-answers', name);
    }
    for (const { name, words } of scope.at(-1)!.block) {
      if (name !== 'map' && name !== 'geo' && name !== 'split_clients') continue;
      const isRead = (each: Directive): boolean => each.words.some((word) => word.includes(words.at(-1) ?? ''));
      const routing = [...scope[0]!.block, ...inherited(scope, 'root')].filter((each) => ROUTING.test(each.name));
      const headers = inherited(scope, 'proxy_set_header').filter((each) => each.words[0] !== 'Connection');
      if (routing.some(isRead)) this.report('setting-of-answers', name);
      else if (isPassed && headers.some(isRead)) this.report('setting-of-headers', name);
    }
  }

  /** A request goes to this upstream. */
  passed({ block: own, peers }: Upstream): void {
    // A name with `resolve` may have several addresses.
    const isSingle = peers.length === 1 && peers[0]!.lookup === undefined;
    for (const setting of own?.block.flatMap(ignoredOf) ?? []) {
      if (setting === 'keepalive') this.report('setting-of-speed', setting);
      else if (setting.startsWith('server ')) this.report('setting-of-answers', setting);
      else if (isSingle || setting === 'resolver' || setting.startsWith('keepalive_')) continue;
      // Among idle servers it takes turns too.
      else if (setting === 'least_conn' && this.openCount() === 0) continue;
      else
        this.report(
          setting === 'least_conn' || setting === 'random' ? 'setting-of-timing' : 'setting-of-answers',
          setting,
        );
    }
  }

  /** A request needs the `resolver`, which is simulated only if it names Docker's server. */
  resolved(resolver: Directive): void {
    if (ignoredOf(resolver).length > 0) this.report('setting-of-answers', 'resolver');
  }

  /** `servers` is absent for nginx's own answer. */
  answered(scope: Scope, status: number, servers?: number): void {
    if (status < 300) return;
    const isOwn = servers === undefined || inherited(scope, 'proxy_intercept_errors')[0]?.words[0] === 'on';
    for (const { name, words } of ignoredIn(scope)) {
      const isPage = name === 'error_page' && isOwn && words.includes(String(status));
      const isRetried = name.endsWith('_next_upstream') && servers !== undefined && servers > 1;
      if (isPage) this.report('setting-of-answers', name);
      if (isRetried && words.includes(`http_${status}`)) this.report('setting-of-retries', name);
    }
  }

  /** One of so many servers is gone or silent. The imitation tries each once, as after `error timeout`. */
  failed(scope: Scope, servers: number, hasTimedOut: boolean): void {
    for (const { name, words } of ignoredIn(scope)) {
      if (name.endsWith('_next_upstream')) {
        const isUsual = words.includes(hasTimedOut ? 'timeout' : 'error') && !words.includes('non_idempotent');
        if (servers > 1 && !isUsual) this.report('setting-of-retries', name);
      } else if (name.endsWith('_next_upstream_tries')) {
        if (Number(words[0]) > 0 && Number(words[0]) < servers) this.report('setting-of-retries', name);
      } else if (hasTimedOut && name !== 'error_page' && ON_TROUBLE.test(name)) this.report('setting-of-speed', name);
    }
  }

  /** A client has sent nothing for so long, within a request or between two. */
  waited(scope: Scope, silentNs: number, isWithinRequest: boolean): void {
    for (const { name, words } of ignoredIn(scope)) {
      if (!ON_SILENCE.test(name) || silentNs <= (spanOf(words[0]) ?? 0)) continue;
      if (isWithinRequest === (name === 'keepalive_timeout')) continue;
      this.report(isWithinRequest ? 'setting-of-answers' : 'setting-of-timing', name);
    }
  }

  /** False only where the directive is known to leave this request alone. */
  private mayAct(directive: Directive, scope: Scope, routed: Routed | undefined): boolean {
    const { name, words } = directive;
    if (name === 'limit_conn') return this.openCount() >= Number(words[1]);
    if (routed === undefined) return true;
    const { request, path } = routed;
    switch (name) {
      case 'client_max_body_size': {
        const [, count, unit = ''] = /^(\d+)([kmg]?)$/i.exec(words[0] ?? '') ?? [];
        const sizeBytes = request.field('transfer-encoding') ? Infinity : Number(request.field('content-length') ?? 0);
        return !(sizeBytes <= Number(count) * SIZES[unit.toLowerCase()]!);
      }
      case 'rewrite':
        return this.matches(words[0] ?? '', path) !== false;
      case 'if':
        return this.holds(words, routed) !== false;
      case 'limit_except':
        return !words.includes(request.method === 'HEAD' ? 'GET' : request.method);
      case 'limit_req':
        return this.exceeds(directive, scope);
      case 'autoindex':
        return words[0] === 'on' && path.endsWith('/');
      default:
        return words[0] !== 'off';
    }
  }

  /** Undefined if the condition of an `if` tests a file, or a variable that is not simulated. */
  private holds(words: readonly string[], routed: Routed): boolean | undefined {
    const [, variable, negation, operator, operand = ''] =
      /^\( ?\$(\w+)(?: (!?)(=|~\*?) (.*?))? ?\)$/.exec(words.join(' ')) ?? [];
    const value = variable && routed.valueOf(variable);
    if (value === undefined) return undefined;
    if (operator === undefined) return value !== '' && value !== '0';
    if (operator === '=' && operand.includes('$')) return undefined;
    const isTrue =
      operator === '=' ? value === operand : this.matches(`${operator === '~*' ? '(?i)' : ''}${operand}`, value);
    return isTrue === undefined ? undefined : isTrue !== (negation === '!');
  }

  private matches(source: string, text: string): boolean | undefined {
    return goExpression(source)?.matches(text, searching(this.sys));
  }

  private exceeds(directive: Directive, scope: Scope): boolean {
    const valueOf = ({ words }: Directive, key: string): string | undefined =>
      words.find((word) => word.startsWith(`${key}=`))?.slice(key.length + 1);
    const zone = named(scope.at(-1)!.block, 'limit_req_zone').find(
      (each) => valueOf(each, 'zone')?.split(':')[0] === valueOf(directive, 'zone'),
    );
    const rate = (zone && valueOf(zone, 'rate')) ?? '0';
    const perNs = Number.parseInt(rate, 10) / (rate.endsWith('/m') ? 60 * SECOND : SECOND);
    const [last, at] = [this.excess.get(directive), this.sys.now()];
    const count = last === undefined ? 0 : Math.max(0, last.count - (at - last.at) * perNs + 1);
    this.excess.set(directive, { count, at });
    const undelayed = valueOf(directive, directive.words.includes('nodelay') ? 'burst' : 'delay');
    return !(count <= Number(undelayed ?? 0));
  }

  private report(id: SettingCaveat, setting: string): void {
    this.sys.caveat(id, 'nginx', setting);
  }
}

const ownIgnored = new WeakMap<Directive, readonly Directive[]>();

/** The ignored directives that are in force in a block. `rewrite` and `if` add up, and others are inherited. */
function ignoredIn(scope: Scope): readonly Directive[] {
  let found = ownIgnored.get(scope[0]!);
  if (found !== undefined) return found;
  found = scope
    .flatMap(({ block }) => block)
    .filter((each) => ignoredOf(each).includes(each.name))
    .filter(({ name }) => name === 'client_max_body_size' || !NEVER.test(name))
    .filter((each) => each.name === 'rewrite' || each.name === 'if' || inherited(scope, each.name).includes(each));
  ownIgnored.set(scope[0]!, found);
  return found;
}
