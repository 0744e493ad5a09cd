// Reads a rule from ufw's command line, in the short and in the full syntax of ufw(8).

import { type IpVersion, parseRule } from '@netreel/kernel';
import { bytesOf } from '@netreel/process';
import { portOfService, serviceOf } from '../network/service-names.js';
import { UfwError, type UfwFiles } from './files.js';
import type { End, Rule } from './rule.js';

interface Ports extends Pick<End, 'ports' | 'app'> {
  readonly protocol: string;
}

/** Names in Debian's /etc/services that rules often use, beside those that all programs here know. */
const SERVICES = new Map(
  (
    'www=80/tcp https=443 pop3=110/tcp imap=143/tcp imap2=143/tcp ldap=389 smtps=465/tcp submissions=465/tcp '
    + 'submission=587/tcp ldaps=636 rsync=873/tcp imaps=993/tcp pop3s=995/tcp openvpn=1194 nfs=2049 git=9418/tcp'
  )
    .split(' ')
    .map((entry) => entry.split('=') as [string, string]),
);

/** `typed` begins with the action. It gives a rule for each family, and for each entry of a profile. */
export function readRules(
  typed: readonly string[],
  isRoute: boolean,
  files: UfwFiles,
  warn: (text: string) => void,
): Rule[] {
  const [action = '', ...rest] = typed;
  if (!/^(allow|deny|reject|limit)$/.test(action) || rest.length === 0) throw new UfwError('Invalid syntax');
  const clauses = clausesOf(rest);
  const clause = (name: string): string => clauses.get(name) ?? '';
  if (!isRoute && clauses.has('in') && clauses.has('out')) throw new UfwError('Invalid interface clause');
  const way = isRoute ? 'forward' : clauses.has('out') ? 'output' : 'input';
  const [source, target] = [addressOf(clause('from'), 'source', warn), addressOf(clause('to'), 'destination', warn)];
  const versions = ([4, 6] as const).filter(
    (each) => (source.version ?? each) === each && (target.version ?? each) === each,
  );
  if (versions.length === 0) throw new UfwError("Mixed IP versions for 'from' and 'to'");
  const [sources, targets] = ['from', 'to'].map((side): Ports[] => {
    if (!clauses.has(`${side} app`)) return [portsOf(clause(`${side} port`), clause('proto'))];
    const [app, { ports }] = files.profile(clause(`${side} app`));
    return ports!.split('|').map((entry) => ({ ...portsOf(...(entry.split('/') as [string, string?])), app }));
  }) as [Ports[], Ports[]];
  const pairs = targets.flatMap((to) =>
    (to.app && to.app === sources[0]!.app ? [to] : sources).map((from) => ({ from, to })),
  );
  const comment = bytesOf(clause('comment')).toHex();
  const usable = versions.filter(
    (each) => each === 4 || (files.isOn('IPV6') && !/^(ipv6|igmp)$/.test(clause('proto'))),
  );
  if (usable.length === 0) throw new UfwError('IPv6 support not enabled');
  return usable.flatMap((version) =>
    pairs.map(({ from, to }) => ({
      version,
      action,
      way,
      comment,
      log: clause('log'),
      protocol: to.protocol || from.protocol,
      from: { ...from, address: source.address, link: clause('in') },
      to: { ...to, address: target.address, link: clause('out') },
    })),
  );
}

/** The values of the keywords; those of `port` and `app` as `to port` and so on. */
function clausesOf(words: string[]): Map<string, string> {
  const clauses = new Map<string, string>();
  const set = (name: string, value: string | undefined): void => {
    if (value === undefined) throw new UfwError('Wrong number of arguments');
    if (clauses.has(name)) throw new UfwError('Improper rule syntax');
    clauses.set(name, value);
  };
  if (words.at(-2) === 'comment') set('comment', words.splice(-2)[1]);
  let side = '';
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (word === 'in' || word === 'out') {
      set(word, words[0] === 'on' ? words.splice(0, 2)[1] : '');
      if (!/^[\w.+=@-]{0,15}$/.test(clauses.get(word)!)) throw new UfwError('Bad interface name');
    } else if (word === 'log' || word === 'log-all') set('log', word);
    else if (word === 'from' || word === 'to') set((side = word), words.shift());
    else if (word === 'proto') set(word, words.shift());
    else if (side !== '' && (word === 'port' || word === 'app')) set(`${side} ${word}`, words.shift());
    else if (words.length > 0 || side !== '' || clauses.get('in') || clauses.get('out'))
      throw new UfwError('Wrong number of arguments');
    else {
      const [ports = '', protocol = ''] = word.split('/');
      if (ports === '' || !/^(tcp|udp|)$/.test(protocol)) throw new UfwError('Bad port');
      side = 'to';
      set(
        /^[\d,:]+$/.test(ports) || protocol || SERVICES.has(ports) || portOfService(ports) ? 'to port' : 'to app',
        ports,
      );
      set('proto', protocol);
    }
  }
  if (side === '' && !clauses.get('in') && !clauses.get('out')) throw new UfwError("Need 'to' or 'from' clause");
  return clauses;
}

function addressOf(text: string, side: string, warn: (text: string) => void): { address: string; version?: IpVersion } {
  if (text === '' || text === 'any') return { address: '' };
  const version = text.includes(':') ? 6 : 4;
  const rule = parseRule(['-s', text], version);
  if (typeof rule === 'string') throw new UfwError(`Bad ${side} address`);
  const address = rule.matches[0]?.value.replace(version === 4 ? /\/32$/ : /\/128$/, '') ?? '';
  if (address !== '' && address.split('/')[0] !== text.split('/')[0]) warn('Rule changed after normalization');
  return { address, version };
}

function portsOf(text: string, typed = ''): Ports {
  const protocol = typed === 'any' ? '' : typed;
  if (!/^(tcp|udp|ah|esp|gre|ipv6|igmp|vrrp|)$/.test(protocol))
    throw new UfwError(`Unsupported protocol '${protocol}'`);
  if (text === '') return { ports: '', app: '', protocol };
  if (!/^(tcp|udp|)$/.test(protocol)) throw new UfwError(`Invalid port with protocol '${protocol}'`);
  const [listed, only] = SERVICES.get(text)?.split('/') ?? [];
  if (listed !== undefined) return portsOf(listed, protocol || only);
  const named = /^\d/.test(text) ? undefined : portOfService(text);
  if (named !== undefined) {
    const protocols = ['tcp', 'udp'].filter((each) => serviceOf(named, each) === text);
    return { ports: `${named}`, app: '', protocol: protocol || (protocols.length === 1 ? protocols[0]! : '') };
  }
  const ranges = text.split(',').map((range) => range.split(':').map(Number));
  const isSound = ranges.every(([first = 0, last = first]) => first > 0 && first <= last && last <= 0xffff);
  if (!isSound || !/^\d+(:\d+)?(,\d+(:\d+)?)*$/.test(text) || ranges.flat().length > 15) throw new UfwError('Bad port');
  if (protocol === '' && ranges.flat().length > 1)
    throw new UfwError("Must specify 'tcp' or 'udp' with multiple ports");
  return {
    ports: ranges
      .sort((a, b) => a[0]! - b[0]!)
      .map((range) => range.join(':'))
      .join(),
    app: '',
    protocol,
  };
}
