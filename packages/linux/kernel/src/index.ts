export { kernelEvents } from './events.js';
export type { KernelEvent } from './events.js';
export { reviveKernelTables } from './tunnel-tables.js';
export { emptyKernelTables, linkNamed } from './tables.js';
export type { KernelTables, LinkRow, NeighbourRow, RouteRow, NetnsRow, SocketRow, AddressRow,
  Address6Row } from './tables.js';
export { evolveKernel } from './evolve.js';
export { Kernel } from './kernel.js';
export type { VethEnd } from './control/create.js';
export { parentRefusal } from './control/create-stacked.js';
export type { IpvlanFlag, IpvlanMode } from './device/ipvlan.js';
export type { MacvlanMode } from './device/macvlan.js';
export type { RouteSpec } from './control/routes.js';
export type { Route6Spec } from './control/ipv6.js';
export { isEffectiveSysctl } from './control/sysctl.js';
export { DEFAULT_BALANCER_TIMEOUTS } from './ipvs/tables.js';
export { DEFAULT_TUNABLES, HOST_NETNS, type Tunables, formatTunable, isReservedPort, isTunable,
  CONGESTION_SYSCTL, withTunable } from './tunables.js';
export {
  CONGESTION_NAMES, type CongestionName, defaultCongestionControl, isCongestionControl,
} from './transport/tcp/congestion/all.js';
export type { TcpInfo } from './transport/tcp/info.js';
export { DEFAULT_TCP_SETTINGS } from './sockets.js';
export { isRefused, netlinkRefusal, refusalErrorText } from './refusal.js';
export type { Refused } from './refusal.js';
export { VETH_DELAY_NS, VethDevice } from './device/veth.js';
export type { Outlet } from './device/veth.js';
export type { Crossing, KernelPort, Device, DeviceCounters, Tap } from './contract.js';
export { type DropReason, FLOOD_ENDS } from './drop.js';
export type { Path } from './network/path.js';
export type {
  SizeLimited,
  UdpSocket, UdpNotice, IcmpSocket, KeepaliveTimes, StreamSocket, TcpSettings, TcpSocket, TcpListener, SocketFactory,
    Datagram, DatagramOptions, IcmpMessage, IcmpNotice, Errno,
} from './sockets.js';
export type { HttpFailure, HttpFaults } from './transport/tcp/http-gate.js';
export type { StreamObserver } from './stream-observer.js';
export type { Cut, Impairment, SocketFaults } from './transport/tcp/impairment.js';
export type { ListeningSocket } from './sockets.js';
export type { Ancillary, UnixIdentity } from './transport/unix-socket.js';
export { UnixListeners, UnixSocket } from './transport/unix-socket.js';
export type { RawError, RawPacket, RawSocket } from './transport/raw-socket.js';
export { PacketSocket } from './capture.js';
export type { CapturedFrame } from './capture.js';
export * from './tools.js';
export { BUILT_IN_CHAINS, tableKey, tableOf } from './filter/tables.js';
export type {
  ChainRow, FilterRow, FlowRow, IpVersion, Match, RuleRow, TableKey, TableName, Tuple,
} from './filter/tables.js';
export type { BalancedConnectionRow, BalancerRow, RealServerRow, VirtualServiceRow } from './ipvs/tables.js';
export { TunDevice, type TunFile } from './device/tun.js';
export { SnmpCounters } from './network/snmp.js';
export type { AssociationRow } from './xfrm/tables.js';
export { LINK_KINDS, hasArp, hasLinkLayer } from './link-kinds.js';
export type { FormerConnections } from './control/restore.js';
export { isListening, reopen, connectionsOf, restoreFlows, restoreKernel } from './control/restore.js';
export type { Decider, FirewallDecider } from './decider.js';
export { commentOf, formatCause } from './filter/format.js';
export { numberLink } from './control/links.js';
export { LINK_SYSCTLS, acceptsAdvertisements, isEffectiveOnLink, linkSysctl, parseLinkSysctl } from './link-sysctls.js';
export { type KernelMeter, SENDER_READINGS } from './meter.js';
export type { Connection as TcpConnection } from './transport/tcp/connection.js';
export type { Discipline, QdiscDetails, QueueOwner } from './qdisc/discipline.js';
export { Bucket } from './qdisc/bucket.js';
export { leafQdisc } from './qdisc/leaf.js';
export { qdiscOptions } from './qdisc/json.js';
export { drawKeyOf, flowHash } from './qdisc/flow.js';
export { setEncryptionRules } from './control/forwarding.js';
