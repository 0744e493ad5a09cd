// The id of each cause, with its sentence for the reference and its traits.

import type { DropReason } from '@netreel/kernel';
import type { MechanismKind } from '@netreel/views';

export interface Traits {
  /** Nobody closes a port, or the way out, in this way on purpose. */
  readonly isDamage?: true;
  /** Nobody blocks lookups in this way on purpose, as a firewall or an address without a listener may. */
  readonly isLookupDamage?: true;
  /** The packets reach a machine on which no socket takes them. */
  readonly isNoListener?: true;
  /** The packets or the query leave what the lab holds. */
  readonly isBeyondLab?: true;
  /** The settings of a WireGuard tunnel are to blame. */
  readonly isWireguard?: true;
  /** As the mechanism of a failed check. Without it, a lookup's is `lost-name`, and a packet's `unreachable`. */
  readonly mechanism?: MechanismKind;
}

export const CAUSE_IDS = {
  'absent-gateway': {
    sentence: "Nobody has the gateway of a network or a route, or a macvlan's gateway is its own host.",
    isDamage: true,
  },
  'advertised-address': { sentence: 'A node advertises an address that does not lead to it.' },
  'bound-address': { sentence: 'The server listens on another address.' },
  'bridged-answer': {
    sentence: 'Answers between containers of one bridge skip NAT, as `bridge-nf-call-iptables` is 0.',
  },
  'broken-balancer': {
    sentence: "A node has failed to add a service's tasks to its load balancer, and does not try again.",
    mechanism: 'no-backend',
    isDamage: true,
  },
  'default-bridge': { sentence: 'The containers share only the default bridge, which has no names.' },
  'disagreement': { sentence: 'Unknown: a real attempt gets through, but not in the clone.' },
  'docker-rules-missing': {
    sentence: "Docker's tables of nftables were removed, or its rules of iptables while the policy of FORWARD drops.",
    isDamage: true,
  },
  'docker-user-unused': { sentence: 'A warning: nothing jumps to the rules in DOCKER-USER, now or after a reboot.' },
  'duplicate-address': { sentence: 'Two services have one virtual address.' },
  'expired-connection': {
    sentence: 'A balancer has forgotten an open TCP connection, after 900 idle seconds or with its task.',
    mechanism: 'forgotten-connection',
  },
  'expired-nat-flow': { sentence: "A site's NAT has forgotten an open connection.", mechanism: 'forgotten-connection' },
  'fault': {
    sentence: "A fault of the lab drops the packets, has switched off what they need, or silences Docker's DNS server.",
  },
  'firewall': { sentence: 'A rule or policy of a host or a container drops the packets.' },
  'flow-table-full': { sentence: 'A host tracks as many connections as `nf_conntrack_max` allows.' },
  'former-nat-address': { sentence: "A fault has changed a site's public address." },
  'forward-policy': {
    sentence: "Docker uses nftables, and the policy of iptables' FORWARD or of another forward chain drops.",
    isDamage: true,
  },
  'full-queue': { sentence: 'Unknown: a queue on the path is full at that moment.' },
  'gateway-mode-isolated': { sentence: 'The bridge has no address, so its host and its containers cannot talk.' },
  'gateway-mode-nat': { sentence: "Another machine routes to a container's address, which Docker keeps closed." },
  'gateway-mode-nat-unprotected': { sentence: "The container's ports are open, but a machine has no route to them." },
  'gateway-mode-routed': {
    sentence:
      "The port is not published, is asked for at the host's address, or a machine has no route to the network.",
  },
  'half-open': { sentence: 'A program keeps a TCP connection open whose other end is gone.', mechanism: 'half-open' },
  'host-address': { sentence: 'A host no longer has the address by which the swarm knows it.' },
  'host-alias': { sentence: 'Only Docker Desktop defines `host.docker.internal`.' },
  'closed-mesh-port': {
    sentence: "The routing mesh has not opened a port after a change of the service's ports, or a failed attempt.",
  },
  'host-mode-port': { sentence: "A port with `mode=host` is open only on the nodes of the service's tasks." },
  'host-network': { sentence: "The server uses its host's network, and so has no name." },
  'icc-off': { sentence: 'The network has `enable_icc=false`.' },
  'ignored-port': { sentence: "Docker ignores `-p` on the host's network, and on macvlan and ipvlan networks." },
  'ignored-setting': { sentence: 'Unknown: an imitation ignores a setting that decides where the server listens.' },
  'interface-down': {
    sentence: "A host's or a container's interface, or a network's bridge, is down.",
    isDamage: true,
  },
  'internal-network': { sentence: 'The client is only on internal networks.' },
  'internal-port': { sentence: 'Docker publishes no port of a container that is only on internal networks.' },
  'keeps-failing': { sentence: 'Unknown: a host on the path, or the server, keeps failing and returning.' },
  'listen-address': { sentence: 'A node of a swarm is called at another address than it listens at.' },
  'localhost': { sentence: 'A container looks for another one, or for its host, at its own loopback.' },
  'loopback-listener': { sentence: 'The server listens only on its own loopback.' },
  'lost-address': { sentence: 'An interface has lost its address.', isDamage: true },
  'lost-between-hosts': {
    sentence: 'Packets of a real attempt leave one cloned host, and never reach the other.',
    isDamage: true,
  },
  'lost-route': {
    sentence: 'A container has lost its default route, or a host its route to a bridge.',
    isDamage: true,
  },
  'macvlan-host': { sentence: 'A container on a macvlan or ipvlan network cannot talk to its own host.' },
  'masquerade-device': { sentence: "A VPN container's NAT rule names a device that the container lacks." },
  'mesh-ipv6': { sentence: 'Before Docker 29.8, the routing mesh holds the port for IPv6, and serves only IPv4.' },
  'mesh-port-in-use': {
    sentence: "A node has published none of a service's ports, since one of them is in use there.",
  },
  'mtu': { sentence: 'Small packets pass, and a link, tunnel or site on the path drops large ones.', isDamage: true },
  'name-outside-docker': { sentence: "The client uses its machine's DNS server, which knows no containers." },
  'neighbour-table-full': { sentence: 'A host has no room for another ARP entry.' },
  'no-address': { sentence: 'The name exists, and has no address.' },
  'overlay-ipv6': { sentence: 'An overlay carries IPv6 only within one host.' },
  'no-ipv6-route': { sentence: 'The host forwards IPv6, and so ignores the default route that its router advertises.' },
  'no-gateway': { sentence: 'A macvlan or ipvlan network has no `--gateway`, so from Docker 29 on no default route.' },
  'no-ipv6': { sentence: 'The client has no IPv6 address.' },
  'no-leader': {
    sentence: 'A service has lost its tasks, and the swarm has no leader that would replace them.',
    mechanism: 'no-leader',
  },
  'no-listener': { sentence: 'Nothing listens on the port.', isNoListener: true, mechanism: 'no-listener' },
  'no-masquerade': { sentence: "Packets leave a host with a container's private address." },
  'no-name-server': { sentence: 'The client, or Docker for it, has no DNS server to ask.', isLookupDamage: true },
  'no-nat-loopback': { sentence: 'A host uses a forward of its own site.' },
  'no-network': { sentence: 'The client is on no network.' },
  'no-port-forward': { sentence: "A site's NAT has neither a forward nor a flow for the port." },
  'no-public-address': { sentence: 'The sender has no path out of its site.' },
  'no-such-address': { sentence: 'No machine or running container has the address.', isLookupDamage: true },
  'no-task': {
    sentence: 'A service has no running task. If a node is down, a trace probes port 2377 from there.',
    mechanism: 'no-backend',
  },
  'not-cloned': { sentence: 'Unknown: a clone has not seen what decides.', isBeyondLab: true },
  'not-forwarding': { sentence: 'A host does not forward packets.', isDamage: true },
  'not-healthy': { sentence: 'A task gets its names only once its health check has passed.' },
  'not-published': { sentence: 'A container listens on the port, and does not publish it.', mechanism: 'no-listener' },
  'not-simulated': {
    sentence: "Unknown: the packets reach a tunnel's own port, or a DNS server that a trace does not run.",
  },
  'old-namespace': {
    sentence: 'A container is still in the namespace of one that was restarted or recreated.',
    isLookupDamage: true,
  },
  'other-family': { sentence: 'The server listens only on the other version of IP.' },
  'other-host': { sentence: 'The server is on a bridge of another host.' },
  'other-name': { sentence: 'The server has another name on the shared network.' },
  'other-project': { sentence: 'Only a service of another Compose project has the name.' },
  'outside-the-lab': { sentence: 'Unknown: the name or address belongs to the internet.', isBeyondLab: true },
  'overlapping-subnets': {
    sentence: "A Docker network's subnet includes the address of a real machine.",
    isDamage: true,
    isLookupDamage: true,
  },
  'own-address': { sentence: "The address is the client's own." },
  'paused': { sentence: 'The server is paused.', isLookupDamage: true },
  'pings-ignored': { sentence: '`icmp_echo_ignore_all` is set.' },
  'pinned-name': { sentence: '`--add-host` or `extra_hosts` pins the name to an old address.' },
  'private-address': { sentence: 'The address works only within its site.' },
  'proxy-network': { sentence: "Traefik may take an upstream's address on a network that it is not on." },
  'proxy-variable': { sentence: '`HTTP_PROXY` or its like takes the request elsewhere.' },
  'published-elsewhere': { sentence: 'The port is published on another address of the host.' },
  'remembered-address': { sentence: 'A proxy still uses the address of an earlier container.' },
  'restarting': { sentence: 'The server keeps restarting.', isLookupDamage: true, mechanism: 'no-listener' },
  'reverse-path': { sentence: '`rp_filter` drops packets whose answers would leave by another interface.' },
  'route-localnet': { sentence: 'A NAT rule leads to the loopback, and `route_localnet` is 0.' },
  'security-group': { sentence: "No entry of a site's `allow` matches." },
  'separate-networks': { sentence: 'Client and server share no network.', isLookupDamage: true },
  'server-sign': { sentence: 'The real server shows a sign of trouble, for which its clone has no cause.' },
  'shared-name': { sentence: 'A warning: containers of several Compose projects have the name.' },
  'stale-conntrack': { sentence: "The sender's UDP flow to a published port still goes to an earlier container." },
  'stale-gossip': {
    sentence: 'A host has not heard of a container, or of its removal. A trace then probes port 7946.',
  },
  'stale-key': { sentence: "A host has missed the swarm's new keys." },
  'stale-name': {
    sentence: "A host has missed a service's new alias. DNS answers with an address that the name no longer has.",
  },
  'stale-neighbour': { sentence: 'An ARP entry has the MAC of an earlier holder of the address.' },
  'stale-tunnel': { sentence: 'A tunnel has a wrong or missing forwarding entry.' },
  'stand-in': { sentence: 'Unknown: a stand-in takes the connection, and only guesses the ports of its image.' },
  'stopped': {
    sentence: 'The container that had the name, the address or the published port is not running.',
    mechanism: 'no-listener',
    isLookupDamage: true,
  },
  'stopping-task': { sentence: 'The connection or the name leads to a task that is stopping.' },
  'stray-answer': {
    sentence: '`docker-proxy` answers UDP from another address than the one that was asked.',
    isLookupDamage: true,
  },
  'stray-route': { sentence: "A host routes other traffic into a container's link.", isDamage: true },
  'swarm-port': { sentence: 'A firewall drops VXLAN (4789/udp), ESP, gossip (7946) or the calls to managers (2377).' },
  'try-again': { sentence: 'No DNS server answers.' },
  'tunnel-id': {
    sentence:
      'Two VXLAN devices of your own differ in their id or port. An overlay has different VXLAN ids on two hosts.',
  },
  'tunnel-source': {
    sentence: "A node's route to another one gives its VXLAN packets a source that is not its data path address.",
    isDamage: true,
  },
  'unexplained': { sentence: 'Unknown: the server shows a failure, and its clone does not.' },
  'unknown-name': { sentence: 'No container, service or alias has the name.' },
  'unknown-rule': { sentence: 'Unknown: a firewall rule that is not simulated may decide.' },
  'unplugged': { sentence: "A container's interface is gone, or is no port of its network's bridge.", isDamage: true },
  'unpublished-name': { sentence: 'DNS lacks the name of a healthy task.' },
  'unrouted-network': { sentence: 'No packet enters or leaves the site.' },
  'wireguard-allowed-ips': {
    sentence: 'The target is in no `AllowedIPs` of the sender, or the source in none of the receiver.',
    isWireguard: true,
  },
  'wireguard-endpoint': { sentence: 'A peer has no `Endpoint` and has not called.', isWireguard: true },
  'wireguard-keepalive': { sentence: "A NAT has forgotten the tunnel's flow.", isWireguard: true },
  'wireguard-key': { sentence: 'A public or preshared key does not match.', isWireguard: true },
  'wireguard-port': { sentence: 'Nothing listens at the `Endpoint`.', isWireguard: true },
  'wrong-port': {
    sentence: 'The server listens on another port, or publishes it as another.',
    isNoListener: true,
    mechanism: 'no-listener',
  },
  'wrong-protocol': { sentence: 'The server has that port for the other of TCP and UDP.', isNoListener: true },
} satisfies Record<string, Traits & { readonly sentence: string }>;

/** A loss that no cause recognises has the kernel's reason as its id. */
export type CauseId = keyof typeof CAUSE_IDS | DropReason | 'unanswered';

export const traitsOf = (cause: { readonly id: CauseId } | undefined): Traits =>
  (cause && (CAUSE_IDS as Partial<Record<CauseId, Traits>>)[cause.id]) ?? {};
