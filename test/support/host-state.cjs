// Writes what the host script would print on a machine around a simulated engine.

/** An entry of `ip -j -d address`. */
const link = (ifname, kind, ...addresses) => ({
  ifname,
  flags: ['UP'],
  mtu: 1500,
  ...(kind && { linkinfo: { info_kind: kind } }),
  addr_info: addresses.map((each) => ({ local: each.split('/')[0], prefixlen: Number(each.split('/')[1]) })),
});

/** A line of `ss -Hlntu`. */
const socket = (endpoint) => `tcp LISTEN 0 128 ${endpoint} *:*`;

/** `parts` by their names; null for one that failed. Each container has the sockets of `inside`. */
async function hostState(engine, { links, inside = socket('*:80'), ...parts }) {
  const bridges = (await engine.get('/networks'))
    .filter(({ Driver }) => Driver === 'bridge')
    .map(({ Id, Options }) => link(Options['com.docker.network.bridge.name'] ?? `br-${Id.slice(0, 12)}`, 'bridge'));
  const containers = await engine.get('/containers/json');
  const all = {
    hostname: (await engine.get('/info')).Name,
    links: [...links, ...bridges],
    routes4: [],
    routes6: [],
    rules4: [],
    rules6: [],
    sysctls: 'ipv4/ip_forward:1\nbridge/bridge-nf-call-iptables:1',
    iptables: '',
    ip6tables: '',
    nft: { nftables: [] },
    sockets: socket('*:22'),
    ...Object.fromEntries(containers.map(({ Id }) => [`sockets/${Id}`, inside])),
    ...parts,
  };
  const texts = Object.entries(all).map(([name, part]) => {
    const text = typeof part === 'string' ? part : JSON.stringify(part);
    return part === null ? `${name}: failed` : `${name}: read\n${text.replace(/^/gm, ' ')}`;
  });
  return ['netreel-host-state 1', ...texts, 'end', ''].join('\n');
}

module.exports = { hostState, link, socket };
