# Two hosts with a container each, joined by VXLAN; prints iperf3's JSON. Arguments: on|off (offloads), seconds.
# cases/linux-tcp.mjs runs it in network, mount and PID namespaces of its own.
set -eu
[ $$ = 1 ] || { echo 'run this by: pnpm bench --only linux-tcp' >&2; exit 2; }
mount -t tmpfs none /run
for name in host1 host2 box1 box2; do ip netns add $name; done
ip -n host1 link add eth0 type veth peer name eth0 netns host2
for n in 1 2; do
  ip -n host$n -batch - <<END
address add 192.168.65.$n/24 dev eth0
link set eth0 up
link add br0 up type bridge
link add vxlan0 up mtu 1450 master br0 type vxlan id 4096 dstport 4789 remote 192.168.65.$((3 - n))
link add veth0 up mtu 1450 master br0 type veth peer name eth0 mtu 1450 netns box$n
END
  ip -n box$n address add 10.0.0.$n/24 dev eth0
  ip -n box$n link set eth0 up
  ip netns exec box$n ethtool -K eth0 tso "$1" gso "$1" >/dev/null
done
ip netns exec box2 iperf3 --server >/dev/null &
until ip netns exec box2 ss -Hltn | grep -q .; do sleep 0.1; done
ip netns exec box1 iperf3 --client 10.0.0.2 --time "$2" --json
