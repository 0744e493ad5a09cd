// What `wg show` and `wg showconf` print. Texts of wireguard-tools 1.0.20210914.

import { type LinkRow, type WireguardPeerRow, formatAllowedIp } from '@netreel/kernel';
import { type Sys, calendarAt } from '@netreel/process';
import { SECOND } from '@netreel/sim';
import { counted } from '@netreel/text';
import { formatAddress } from '@netreel/wire';

const NONE = '(none)';
const HIDDEN = '(hidden)';
const UNIT_SECONDS = { year: 31_536_000, day: 86_400, hour: 3600, minute: 60, second: 1 };
const PEER_FIELDS = [
  'preshared-keys',
  'endpoints',
  'allowed-ips',
  'latest-handshakes',
  'transfer',
  'persistent-keepalive',
];
const DEVICE_FIELDS = ['private-key', 'public-key', 'listen-port', 'fwmark'];

/** The past has no counters and no secret keys. */
function stateOf(sys: Sys, link: LinkRow) {
  const row = link.base.wireguard!;
  const live = sys.net.gauges.wireguard(link);
  const peers = row.peers.map((peer) => {
    const { presharedKey = '', receivedBytes = 0, sentBytes = 0 } = live?.peer(peer.publicKey) ?? {};
    return {
      ...peer,
      receivedBytes,
      sentBytes,
      presharedKey: peer.presharedDigest === 0 ? '' : presharedKey || HIDDEN,
      endpoint: endpointOf(peer),
      allowedIps: peer.allowedIps.map(formatAllowedIp),
    };
  });
  const fwmark = row.fwmark === 0 ? '' : `0x${row.fwmark.toString(16)}`;
  return { ...row, peers, fwmark, privateKey: row.publicKey && (live?.privateKey || HIDDEN) };
}

export function overview(sys: Sys, link: LinkRow): string {
  const { publicKey, privateKey, listenPort, fwmark, peers } = stateOf(sys, link);
  const hidden = (key: string): string => (sys.env.get('WG_HIDE_KEYS') === 'never' ? key : key && HIDDEN);
  const own = { 'public key': publicKey, 'private key': hidden(privateKey), 'listening port': listenPort, fwmark };
  const others = peers
    .sort((a, b) => (b.handshakeAt ?? -1) - (a.handshakeAt ?? -1))
    .map((peer) => {
      const { handshakeAt, receivedBytes, sentBytes, keepaliveSeconds } = peer;
      const age = duration(Math.floor((sys.now() - (handshakeAt ?? 0)) / SECOND));
      return block(`peer: ${peer.publicKey}`, '  ', ': ', {
        'preshared key': hidden(peer.presharedKey),
        'endpoint': peer.endpoint,
        'allowed ips': peer.allowedIps.join(', ') || NONE,
        'latest handshake': handshakeAt === undefined ? '' : age === '' ? 'Now' : `${age} ago`,
        'transfer': receivedBytes + sentBytes && `${size(receivedBytes)} received, ${size(sentBytes)} sent`,
        'persistent keepalive': keepaliveSeconds && `every ${duration(keepaliveSeconds)}`,
      });
    });
  return [block(`interface: ${link.name}`, '  ', ': ', own), ...others].join('\n');
}

export function configuration(sys: Sys, link: LinkRow): string {
  const { privateKey, listenPort, fwmark, peers } = stateOf(sys, link);
  const own = block('[Interface]', '', ' = ', { ListenPort: listenPort, FwMark: fwmark, PrivateKey: privateKey });
  const others = peers.map((peer) =>
    block('[Peer]', '', ' = ', {
      PublicKey: peer.publicKey,
      PresharedKey: peer.presharedKey,
      AllowedIPs: peer.allowedIps.join(', '),
      Endpoint: peer.endpoint,
      PersistentKeepalive: peer.keepaliveSeconds,
    }),
  );
  return `${own}\n${others.join('\n')}`;
}

/** The lines of `wg show NAME FIELD`; undefined for an unknown field. */
export function fieldLines(sys: Sys, link: LinkRow, field: string): string[] | undefined {
  const { publicKey, privateKey, listenPort, fwmark, peers } = stateOf(sys, link);
  const own = [privateKey || NONE, publicKey || NONE, String(listenPort), fwmark || 'off'];
  const rows = peers.map((peer) => [
    peer.publicKey,
    peer.presharedKey || NONE,
    peer.endpoint || NONE,
    peer.allowedIps.join(field === 'dump' ? ',' : ' ') || NONE,
    peer.handshakeAt === undefined ? 0 : calendarAt(sys.wallTime(peer.handshakeAt)).unixSeconds,
    `${peer.receivedBytes}\t${peer.sentBytes}`,
    peer.keepaliveSeconds || 'off',
  ]);
  if (field === 'dump') return [own, ...rows].map((row) => row.join('\t'));
  if (field === 'peers') return peers.map((peer) => peer.publicKey);
  if (DEVICE_FIELDS.includes(field)) return [own[DEVICE_FIELDS.indexOf(field)]!];
  const column = PEER_FIELDS.indexOf(field) + 1;
  return column === 0 ? undefined : rows.map((row) => `${row[0]!}\t${row[column]!}`);
}

/** Leaves out the values that are empty or 0. */
function block(head: string, indent: string, sign: string, values: Record<string, string | number>): string {
  const lines = Object.entries(values).flatMap(([name, value]) => (value ? `${indent}${name}${sign}${value}\n` : []));
  return `${head}\n${lines.join('')}`;
}

function endpointOf({ endpoint }: WireguardPeerRow): string {
  if (endpoint === undefined) return '';
  const { address, port } = endpoint;
  return `${typeof address === 'number' ? formatAddress(address) : `[${address}]`}:${port}`;
}

function duration(seconds: number): string {
  let rest = seconds;
  const parts = Object.entries(UNIT_SECONDS).flatMap(([unit, length]) => {
    const count = Math.floor(rest / length);
    rest %= length;
    return count === 0 ? [] : counted(count, unit);
  });
  return parts.join(', ');
}

function size(bytes: number): string {
  let [text, rest] = [`${bytes} B`, bytes];
  for (const unit of ['KiB', 'MiB', 'GiB', 'TiB']) {
    rest /= 1024;
    if (rest >= 1) text = `${rest.toFixed(2)} ${unit}`;
  }
  return text;
}
