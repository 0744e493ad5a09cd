// Everything is handed on by value. `export … from` compiles to getters, and one of them is enough to turn the table
// of names into a slow dictionary, which every `read16` of another room would search: a third of a datagram's time.

import * as address from './address.js';
import * as aesGcm from './aes-gcm.js';
import * as arp from './arp.js';
import * as bytes from './bytes.js';
import * as concat from './concat.js';
import * as checksum from './checksum.js';
import * as describe from './describe.js';
import * as dns from './dns.js';
import * as ecn from './ecn.js';
import * as esp from './esp.js';
import * as ethernet from './ethernet.js';
import * as fragment from './fragment.js';
import * as frame from './frame.js';
import * as framer from './framer.js';
import * as httpFramer from './http-framer.js';
import * as icmp from './icmp.js';
import * as ipv4 from './ipv4.js';
import * as icmpv6 from './icmpv6.js';
import * as ipv6 from './ipv6.js';
import * as ipv6Address from './ipv6-address.js';
import * as ipv6Extension from './ipv6-extension.js';
import * as ipv6Fragment from './ipv6-fragment.js';
import * as ipv6Quote from './ipv6-quote.js';
import * as ndp from './ndp.js';
import * as reassembly from './reassembly.js';
import * as routerAdvertisement from './router-advertisement.js';
import * as tcp from './tcp.js';
import * as tcpOptions from './tcp-options.js';
import * as tcpTrain from './tcp-train.js';
import * as udp from './udp.js';
import * as vxlan from './vxlan.js';
import * as wireguard from './wireguard.js';

export const { read16, read32, read48, write16, write32, write48 } = bytes;
export const { concatBytes } = concat;
export const {
  BROADCAST_MAC, parseMac, formatMac, parseIpv4, formatIpv4, parseCidr, formatCidr, maskOf, networkOf, broadcastOf,
  inSubnet, overlaps, isGroupMac, macFromIpv4, isMulticastIpv4, isLoopbackIpv4,
} = address;
export type { Mac, Ipv4, Cidr } from './address.js';
export const {
  IPV6_UNSPECIFIED, IPV6_LOOPBACK, IPV6_ALL_NODES, parseIpv6, readIpv6, writeIpv6, ipv6Groups, parseCidr6, networkOf6,
  lastOf6, inSubnet6, overlaps6, sharedBits6, compareIpv6, addToIpv6, distance6, isMulticastIpv6, isLinkLocalIpv6,
  needsZone, inAnySubnet, IPV6_ALL_ROUTERS, autoconfigured,
  inZone, zoneOf, withoutZone, linkLocalOf, solicitedNodeOf, groupMacOf6, mappedOf, mappedIpv4, formatAddress,
  formatSocketAddress,
  parseAddress, addressWord, isUnspecified, reverseNameOf6, addressOfReverseName6,
} = ipv6Address;
export type { Ipv6, Address, Cidr6 } from './ipv6-address.js';
export type { Flaw, Decoded } from './flaw.js';
export const { internetChecksum, pseudoHeaderSum, adjustChecksum, transportChecksum, wordChecksum } = checksum;
export const { HEADROOM } = frame;
export import Frame = frame.Frame;
export import FramePool = frame.FramePool;
export const { ETHERNET, ETHERTYPE, decodeEthernet, encodeEthernet, writeEthernetHeader } = ethernet;
export type { EthernetFrame } from './ethernet.js';
export const { ARP, ARP_OPERATION, decodeArp, encodeArp, writeArp } = arp;
export type { ArpPacket } from './arp.js';
export const { IPV4, IPV4_FRAGMENT, IPV4_MAX_BYTES, PROTOCOL, checkIpv4, ipv4HeaderBytes, decodeIpv4, encodeIpv4,
  writeIpv4Header, sealIpv4Header, decrementTtl } = ipv4;
export type { Ipv4Packet } from './ipv4.js';
export const { IPV6, IPV6_MTU_LEAST, checkIpv6, decodeIpv6, encodeIpv6, writeIpv6Header } = ipv6;
export const { EXTENSION, PARAMETER_PROBLEM, walkHeaders } = ipv6Extension;
export type { HeaderWalk } from './ipv6-extension.js';
export const { fragmentIpv6, fragmentKey6 } = ipv6Fragment;
export import Reassembly6 = ipv6Fragment.Reassembly6;
export const { readIpv6Quote } = ipv6Quote;
export const { ICMPV6, ICMPV6_TYPE, ICMPV6_FIRST_QUESTION, ICMPV6_UNREACHABLE, ICMPV6_TIME_EXCEEDED, ICMPV6_QUOTE_BYTES,
  checkIcmpv6, encodeIcmpv6, writeIcmpv6Header } = icmpv6;
export type { Icmpv6Packet } from './icmpv6.js';
export const { NDP_TYPE, NDP_HOP_LIMIT, decodeNdp, encodeNdp } = ndp;
export type { NdpPacket } from './ndp.js';
export const { decodeRouterAdvertisement, encodeRouterAdvertisement, encodeRouterSolicitation } = routerAdvertisement;
export type { AdvertisedPrefix, RouterAdvertisement } from './router-advertisement.js';
export const { ICMP, ICMP_TYPE, ICMP_UNREACHABLE, ICMP_TIME_EXCEEDED, ICMP_QUOTE_BYTES, checkIcmp, decodeIcmp,
  decodeQuoted, encodeIcmp, writeIcmpHeader } = icmp;
export type { IcmpPacket } from './icmp.js';
export const { UDP, UDP_NO_CHECKSUM, checkUdp, checkUdpLength, decodeUdp, encodeUdp, writeUdpHeader,
  udpChecksum } = udp;
export type { UdpPacket } from './udp.js';
export const { ECN, ecnAt, ecnOfFrame, markCongestion, setTos, tosAt } = ecn;
export const { TCP, TCP_FLAG, checkTcp, checkTcpLength, tcpHeaderBytes, decodeTcp, encodeTcp, writeTcpHeader } = tcp;
export import TcpOptionValues = tcp.TcpOptionValues;
export type { TcpPacket } from './tcp.js';
export const { tcpOptionBytes, writeTcpOptions } = tcpOptions;
export type { TcpOption, SackBlock } from './tcp-options.js';
export const { TRAIN_HEADER_BYTES, cutTrain, isTunnelledTrain, segmentsOf, splitTrain } = tcpTrain;
export import TcpTrain = tcpTrain.TcpTrain;
export const { VXLAN, VXLAN_PORT, checkVxlan, readVni, decodeVxlan, encodeVxlan, writeVxlanHeader } = vxlan;
export type { VxlanPacket } from './vxlan.js';
export const { decodeWireguard, encodeWireguard, keyDigest, wireguardPacket } = wireguard;
export type { WireguardMessage } from './wireguard.js';
export const { fragmentIpv4 } = fragment;
export type { Fragments } from './fragment.js';
export const { isFragment, fragmentKey } = reassembly;
export import Reassembly = reassembly.Reassembly;
export const { DNS_PORT, decodeDns, encodeDns, isDnsName, readDnsAnswers } = dns;
export type { DnsAnswer, DnsMessage, DnsQuestion, DnsRecord, DnsRcode } from './dns.js';
export import Framer = framer.Framer;
export const { latin1Of } = framer;
export const { HTTP_LINE_BYTES_MAX, readRequestLine } = httpFramer;
export import HttpAnswerFramer = httpFramer.HttpAnswerFramer;
export import HttpRequestFramer = httpFramer.HttpRequestFramer;
export type { RequestLine } from './http-framer.js';
export const { describeFrame } = describe;
export import AesGcm = aesGcm.AesGcm;
export const { ESP, openEsp, sealEsp, sealedBytes, sealedRoom } = esp;
