// Sockets as programs see them: never blocking, told of data by a callback, errors as names of errno.

import type { Address, Ipv4, Ipv6 } from '@netreel/wire';
import type { CongestionName } from './transport/tcp/congestion/all.js';
import type { TcpInfo } from './transport/tcp/info.js';

export type Errno = 'EADDRINUSE' | 'EADDRNOTAVAIL' | 'ENETUNREACH' | 'EHOSTUNREACH' | 'ECONNREFUSED' | 'EMSGSIZE'
  | 'EINVAL' | 'EACCES' | 'ENETDOWN' | 'EBADF' | 'EPERM'
  | 'ENOENT' | 'ECONNRESET' | 'ETIMEDOUT' | 'EPIPE' | 'ENOTCONN' | 'EISCONN';

export interface Datagram {
  readonly source: Address;
  readonly sourcePort: number;
  readonly target: Address;
  readonly payload: Uint8Array;
  readonly ttl: number;
  /** The index of the link by which an IPv4 multicast or broadcast came. */
  readonly link?: number | undefined;
  /** The type of service or traffic class, with the ECN bits. */
  readonly tos: number;
  /** How many datagrams the socket's full queue had refused when this one came. */
  readonly drops: number;
  /** UDP_GRO: the payload joins several datagrams of this size. The last one may be shorter. */
  readonly segmentBytes?: number;
}

/** The settings of one send of a UDP socket. Those that are absent are the socket's own, or 0. */
export interface DatagramOptions {
  /** UDP_SEGMENT: the payload leaves as datagrams of this size, unless that is 0. */
  readonly segmentBytes?: number;
  /** The type of service or traffic class, with the ECN bits. */
  readonly tos?: number;
  readonly ttl?: number;
  readonly mark?: number;
  readonly dontFragment?: boolean;
  /** IP_PMTUDISC_PROBE: only the link's MTU limits the datagram. */
  readonly ignoresPathMtu?: boolean;
}

interface Readable {
  /** Called each time something to read (a datagram or an error) arrives. */
  onReadable: (() => void) | undefined;
  readable(): boolean;
  close(): void;
  /** The pending error that an ICMP message left behind, once. */
  takeError(): Errno | undefined;
}

/** An ICMP error about a datagram that a socket sent (IP_RECVERR, the error queue of ip(7)). */
export interface UdpNotice {
  /** Who says so. */
  readonly source: Address;
  readonly type: number;
  readonly code: number;
  /** Where the datagram was going. */
  readonly target: Address;
  readonly targetPort: number;
  /** Of the ICMP message, when it arrived. */
  readonly ttl: number;
  readonly sizeBytes: number;
  readonly error: Errno;
  /** The size that would have fitted, else 0. */
  readonly mtu: number;
  /** What the message quotes of the datagram's payload. */
  readonly quoted: Uint8Array;
}

/** A socket that refuses what is too large for its path. */
export interface SizeLimited {
  /** The MTU by which its last send has failed with EMSGSIZE. Its owner may reset it to 0. */
  refusingMtu: number;
}

export interface UdpSocket extends Readable, SizeLimited {
  readonly id: number;
  /** For an observer: the program sends a datagram to that port. */
  onSend?: ((port: number, payload: Uint8Array) => void) | undefined;
  /** `::` is every address of both families. Port 0: the next free ephemeral port. */
  bind(address: Address, port: number): Errno | undefined;
  /** Only datagrams from there are received from now on, and errors from there are reported. */
  connect(address: Address, port: number): Errno | undefined;
  /** Undoes `connect`. The socket keeps its port. */
  disconnect(): void;
  /**
   * Takes what comes to `port` of its address too, and sends from there, as behind a REDIRECT rule; the port stays free
   * for others on other addresses.
   */
  redirect(port: number): void;
  /** `source`: the local address to send from, as IP_PKTINFO gives it. */
  sendTo(address: Address, port: number, payload: Uint8Array, source?: Address,
    options?: DatagramOptions): Errno | undefined;
  /** UDP_GRO: `receive` joins the segments of one send on the same host. */
  joinsSegments?: boolean;
  /** Whether the send buffer has room. `sendTo` does not ask, so a sender that can wait asks first. */
  writable(): boolean;
  /** Called when a send buffer that was found full is half empty. */
  onWritable: (() => void) | undefined;
  /** SO_SNDBUF as getsockopt(2) reports it: what may wait in the host's own queues. */
  sendBufferBytes: number;
  receive(): Datagram | undefined;
  /**
   * Whether errors about what it sent are kept for `receiveNotice`, instead of being its pending error. Default
   * false.
   */
  noticesWanted: boolean;
  receiveNotice(): UdpNotice | undefined;
  /**
   * IP_MTU_DISCOVER: whether don't-fragment is set (EMSGSIZE above the path's MTU) or datagrams are fragmented.
   * Default false.
   */
  dontFragment: boolean;
  /** IPV6_V6ONLY, before `bind`: one on `::` does not take IPv4. Default false. */
  v6only: boolean;
  /** False without CAP_NET_BIND_SERVICE, which ports below `ip_unprivileged_port_start` need. */
  lowPorts?: boolean;
  /** SO_REUSEADDR, before `bind`: sockets that all have it share an address and a port. Default false. */
  reuseAddress: boolean;
  /** SO_REUSEPORT, before `bind`: sockets that all have it share a port, and each peer reaches one of them. */
  reusePort: boolean;
  /** IP_MULTICAST_LOOP: members in its own namespace get what it sends to a group. Default true. */
  multicastLoop: boolean;
  /** Joins or leaves an IPv4 multicast group, on the link with that index or else on all. */
  setMembership(group: Ipv4, isMember: boolean, link?: number): Errno | undefined;
  /** The index of the link by which IPv4 multicasts and limited broadcasts leave; 0 leaves it to the routes. */
  groupLink?: number;
  /** SO_MARK, which routing rules and iptables see. */
  mark?: number;
  ttl: number;
  /** IP_MULTICAST_TTL. Default 1. */
  multicastTtl: number;
  /** SO_BROADCAST: without it a broadcast fails with EACCES. Default true. */
  broadcast: boolean;
  /** SO_RCVBUF as getsockopt(2) reports it: what may wait to be received. */
  receiveBufferBytes: number;
  readonly localAddress: Address;
  readonly localPort: number;
}

/** What came back to an echo request: the reply, or an ICMP error about it. */
export interface IcmpNotice<A extends Address = Ipv4> {
  readonly source: A;
  readonly type: number;
  readonly code: number;
  /** Of the echo the notice is about. */
  readonly sequence: number;
  readonly ttl: number;
  /** Length of the ICMP message in bytes (`64 bytes from` in ping). */
  readonly sizeBytes: number;
  readonly payload: Uint8Array;
  /** Next-hop MTU of a fragmentation-needed error, else 0. */
  readonly mtu: number;
  readonly duplicate: boolean;
}

/** An ICMP message as a raw socket sees it. */
export interface IcmpMessage<A extends Address = Ipv4> {
  readonly source: A;
  readonly ttl: number;
  /** The whole packet, in which the message begins at `at`. */
  readonly packet: Uint8Array;
  readonly at: number;
}

/** A ping socket of one family: the kernel fills in identifier and checksum. */
export interface IcmpSocket<A extends Address = Ipv4> extends Readable, SizeLimited {
  /** IP_PMTUDISC_WANT: don't-fragment is set on what fits the path as far as it is known. */
  discoversMtu: boolean;
  /** connect(2): a socket without a source takes that of the route to `target`. */
  chooseSource(target: A): Errno | undefined;
  readonly id: number;
  readonly identifier: number;
  sendEcho(target: A, sequence: number, payload: Uint8Array): Errno | undefined;
  receive(): IcmpNotice<A> | undefined;
  /** Sends a message of any type, header included. The checksum is filled in if `sums` is set. */
  sendMessage(target: A, message: Uint8Array, sums: boolean): Errno | undefined;
  /** From now on `listener` gets every ICMP message that the namespace receives, and `receive` gets nothing. */
  observe(listener: (message: IcmpMessage<A>) => void): void;
  ttl: number;
  /** The TOS byte, or IPv6's traffic class. */
  tos: number;
  dontFragment: boolean;
  /** Source address to use; the unspecified one: chosen by the route. */
  source: A;
}

/** The options of a TCP socket. A connection that a listener accepts begins with the listener's. */
export interface TcpSettings {
  /** TCP_NODELAY: small segments leave at once. */
  readonly noDelay: boolean;
  /** TCP_CORK: small segments wait for more data, for about 200 ms at most. */
  readonly cork: boolean;
  readonly keepalive: boolean;
  /** TCP_KEEPIDLE, TCP_KEEPINTVL and TCP_KEEPCNT. The namespace's sysctls give those that are absent. */
  readonly keepaliveTimes: Partial<KeepaliveTimes>;
  /** TCP_CONGESTION. The namespace's sysctl gives the default. */
  readonly congestionControl: CongestionName | undefined;
  /** SO_MAX_PACING_RATE, in bytes a second. Any finite rate turns pacing on. */
  readonly pacingRateMax: number;
  // For the others, 0 leaves the matter to the kernel.
  /** TCP_USER_TIMEOUT: how long the peer may fail to answer. */
  readonly userTimeoutNs: number;
  /** TCP_MAXSEG. */
  readonly segmentLimitBytes: number;
  /** SO_SNDBUF and SO_RCVBUF as the program asked for them. Linux doubles both, and stops tuning them. */
  readonly sendBufferBytes: number;
  readonly receiveBufferBytes: number;
  /** TCP_NOTSENT_LOWAT. */
  readonly unsentLimitBytes: number;
  /** TCP_WINDOW_CLAMP. */
  readonly windowClampBytes: number;
}

/** Those of a new socket. */
export const DEFAULT_TCP_SETTINGS: TcpSettings = {
  noDelay: false, cork: false, keepalive: false, keepaliveTimes: {}, congestionControl: undefined,
  pacingRateMax: Infinity, userTimeoutNs: 0, segmentLimitBytes: 0, sendBufferBytes: 0, receiveBufferBytes: 0,
  unsentLimitBytes: 0, windowClampBytes: 0,
};

/** MSG_MORE and MSG_EOR. */
export interface TcpSendFlags { readonly hasMore?: boolean | undefined; readonly endsRecord?: boolean | undefined }

/** SO_REUSEADDR and SO_REUSEPORT of a TCP socket. */
export interface PortReuse { readonly address: boolean; readonly port: boolean }

/** When a silent peer is asked whether it is there: after how long, how often, and how many times. */
export interface KeepaliveTimes { readonly idleNs: number; readonly intervalNs: number; readonly probes: number }

/** One end of a connection. Nothing here waits: `onReadable` and `onWritable` tell when to go on. */
export interface StreamSocket extends Readable {
  /** Takes as many bytes as there is room for, and says how many: 0 when the buffer is full. */
  send(bytes: Uint8Array): number | Errno;
  /** What has arrived, `mostBytes` of it; empty at the end of the stream; undefined while there is nothing. */
  receive(mostBytes?: number): Uint8Array | undefined;
  /** Nothing will be sent any more, but still received. */
  shutdown(): Errno | undefined;
  /** Called each time there is room again, and when connecting came to its end. */
  onWritable: (() => void) | undefined;
  /** There is room to send, or an error to take. */
  writable(): boolean;
}

/** One of TCP. */
export interface TcpSocket extends StreamSocket {
  readonly id: number;
  /** For an observer: the program gives bytes to an established connection. */
  onSend?: (() => void) | undefined;
  /** For an observer: a proxy passes on a request of this client. */
  relays?(client: StreamSocket): void;
  /** As `receive`, into an array of the caller's, which saves one for each call: how many bytes; 0 at the end. */
  receiveInto(target: Uint8Array): number | undefined;
  /** As `receive`, but the bytes stay to be read. */
  peek(mostBytes: number): Uint8Array | undefined;
  readonly unreadBytes: number;
  /** The peer's FIN has arrived. */
  readonly hasPeerFinished: boolean;
  /** Whether `takeError` has an error to give. */
  readonly hasError: boolean;
  /** See {@link TcpListener.reuse}. */
  reuse: PortReuse | undefined;
  /** Port 0: the next free ephemeral port. */
  bind(address: Address, port: number): Errno | undefined;
  /** Begins to connect. It has come about when `connected`; when it failed there is an error to take. */
  connect(address: Address, port: number): Errno | undefined;
  /** As TCP_REPAIR: is connected without a handshake. The peer must do the same. */
  repair(local: Address, localPort: number, remote: Address, remotePort: number): Errno | undefined;
  readonly connected: boolean;
  /** The state by its name in RFC 9293. */
  readonly state: string;
  /** Ends both directions; what was sent still goes out. Whoever has not read all resets the connection. */
  close(): void;
  /** Resets the connection. */
  abort(): void;
  send(bytes: Uint8Array, flags?: TcpSendFlags): number | Errno;
  /** setsockopt(2). Options that the SYN announces must be set before `connect`. */
  configure(changes: Partial<TcpSettings>): void;
  /** Short forms of `configure`. */
  noDelay: boolean;
  keepalive: boolean;
  keepaliveTimes: Partial<KeepaliveTimes>;
  /** TCP_QUICKACK. The connection changes it too. */
  quickAck: boolean;
  /** The algorithm in use. */
  readonly congestionControl: CongestionName;
  /** TCP_INFO; undefined before there is a connection. */
  info(): TcpInfo | undefined;
  readonly localAddress: Address;
  readonly localPort: number;
  readonly remoteAddress: Address;
  readonly remotePort: number;
}

/** Waits for connections. Readable: there is one to accept. */
export interface TcpListener extends Readable {
  readonly id: number;
  /** IPV6_V6ONLY, before `bind`: one on `::` does not take IPv4. Default false. */
  v6only: boolean;
  /** False without CAP_NET_BIND_SERVICE, which ports below `ip_unprivileged_port_start` need. */
  lowPorts?: boolean;
  /** Set before `bind`, for Linux's rules in full. Without it a port has one holder, and the connections of an earlier
   * listener do not block it. */
  reuse: PortReuse | undefined;
  bind(address: Address, port: number): Errno | undefined;
  /** Takes what comes to `port` of its address too, as behind a REDIRECT rule. */
  redirect(port: number): void;
  configure(changes: Partial<TcpSettings>): void;
  listen(backlog: number): Errno | undefined;
  accept(): TcpSocket | undefined;
  readonly localAddress: Address;
  readonly localPort: number;
}

/** Opens sockets in one namespace. */
export interface SocketFactory {
  udp(): UdpSocket;
  icmp(): IcmpSocket;
  icmp6(): IcmpSocket<Ipv6>;
  tcp(): TcpSocket;
  tcpListener(): TcpListener;
}

/** A socket that `ss -ltu` lists. */
export type ListeningSocket = TcpListener | UdpSocket & { readonly localAddress: Address };
