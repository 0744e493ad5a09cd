# The tour: three hosts, each with its own Docker engine and its own bridges, joined by one overlay network.
# Everything below is typed as on real hosts: docker command lines, and a few shell lines on a host itself.
name: tour
seed: 7
hosts: { host1: {}, host2: {}, host3: {} }
coordinator: true  # the overlay service joins the hosts, in place of a swarm
underlay: { latency: 200us, bandwidth: 10Gbit }

steps:
  # --- the default bridge: addresses in sequence, no names ---
  - host1: docker run -dit --name box1 busybox
    title: A container on the default bridge
  - host1: docker run -dit --name box2 busybox
  - host1: docker inspect -f '{{.NetworkSettings.Networks.bridge.IPAddress}}' box1 box2
    title: docker0 assigns addresses in sequence
    expect: { stdout: "/^172.17.0.2\n172.17.0.3$/m" }
  - host1: docker exec box1 ping -c 2 172.17.0.3
    title: They reach each other by address
    expect: { stdout: ", 0% packet loss" }
  - host1: docker exec box1 ping -c 1 box2
    title: Names do not resolve on the default bridge
    expect: { exit: 1, stderr: "bad address 'box2'" }
  - host1: ifconfig
    title: The host has docker0 and a veth for each container
    expect: { stdout: "/^docker0 [^]*^veth\\w+ [^]*^veth\\w+ /m" }
  - host1: ifconfig docker0
    expect: { stdout: "inet addr:172.17.0.1  Bcast:172.17.255.255  Mask:255.255.0.0" }

  # --- a veth is one wire with two ends ---
  - host1: for link in $(ip link show master docker0 | grep -o 'veth[0-9a-f]*'); do ip link set $link down; done
    title: One end of each veth pair is taken down …
  - host1: docker exec box1 ip link show eth0
    title: … and the other end, inside the container, is down too
    expect: { stdout: "NO-CARRIER" }
  - host1: docker exec box1 ping -c 1 -W 1 172.17.0.3
    expect: { exit: 1, stdout: "100% packet loss" }
  - host1: for link in $(ip link show master docker0 | grep -o 'veth[0-9a-f]*'); do ip link set $link up; done
  - host1: docker exec box1 ping -c 1 172.17.0.3
    title: With the link up, they reach each other again
    expect: { stdout: ", 0% packet loss" }

  # --- a user-defined bridge: names ---
  - host1: docker network create user-network
    title: A user-defined network
  - host1: docker run -dit --name container1 --network user-network busybox
  - host1: docker run -dit --name container2 --network user-network busybox
  - host1: docker exec container1 ping -c 2 container2
    title: Its containers resolve each other's names
    expect: { stdout: "PING container2 (172.18.0.3)", not: "100% packet loss" }
  - host1: docker exec container2 ping -c 2 container1
    expect: { stdout: "PING container1 (172.18.0.2)", not: "100% packet loss" }
  - host1: docker network ls
    expect: { stdout: "/bridge +bridge +local[^]*host +host +local[^]*none +null +local[^]*user-network +bridge +local/" }
  - host1: docker network inspect -f '{{range .IPAM.Config}}{{.Subnet}} {{.Gateway}}{{end}} {{len .Containers}}' user-network
    expect: { stdout: "172.18.0.0/16 172.18.0.1 2" }
  - host1: docker network rm user-network
    title: A network in use cannot be removed
    expect: { exit: 1, stderr: "has active endpoints" }
  - host1: docker exec box1 ping -c 1 -W 1 172.18.0.2
    title: The two bridges are isolated
    expect: { exit: 1, stdout: "100% packet loss" }

  # --- live connect and disconnect ---
  - host1: docker network connect user-network box1
    title: box1 joins while it runs …
  - host1: docker exec box1 ping -c 1 container1
    expect: { stdout: ", 0% packet loss" }
  - host1: docker exec box1 ip addr show eth1
    expect: { stdout: "inet 172.18.0.4/16" }
  - host1: docker network disconnect user-network box1
    title: … and leaves
  - host1: docker exec box1 ping -c 1 container1
    expect: { exit: 1, stderr: "bad address 'container1'" }

  # --- one alias, two containers ---
  - host1: docker run -dit --name alias1 --net user-network --net-alias alicek106 busybox
    title: Two containers share one alias
  - host1: docker run -dit --name alias2 --net user-network --net-alias alicek106 busybox
  - host1: docker exec container1 nslookup -type=a alicek106
    title: DNS answers with both …
    expect: { stdout: "/(?=[^]*172.18.0.4)(?=[^]*172.18.0.5)/" }
  - host1: docker exec container1 sh -c 'for i in $(seq 20); do nslookup -type=a alicek106 | grep -A1 Name | head -2 | tail -1; done | sort -u'
    title: … in changing order
    expect: { stdout: "Address: 172.18.0.4\nAddress: 172.18.0.5\n" }

  # --- one overlay, three hosts ---
  - host1: docker network create -d overlay --attachable ov
    title: An overlay network over all hosts
  - host1: docker run -dit --name ov1 --network ov busybox
  - host2: docker run -dit --name ov2 --network ov busybox
  - host3: docker run -dit --name ov3 --network ov busybox
  - host1: docker exec ov1 ping -c 3 ov2
    title: By name from host1 to host2 …
    expect: { stdout: ", 0% packet loss" }
    within: 5s
  - host2: docker exec ov2 ping -c 3 ov3
    title: … from host2 to host3 …
    expect: { stdout: ", 0% packet loss" }
    within: 5s
  - host3: docker exec ov3 ping -c 3 ov1
    title: … and from host3 to host1
    expect: { stdout: ", 0% packet loss" }
    within: 5s
  - host2: docker exec ov2 ip link show eth0
    title: Fifty bytes of each frame belong to the tunnel
    expect: { stdout: "mtu 1450" }
  - host2: tcpdump -c 2 -n -i eth0 udp port 4789
    title: On the wire between the hosts it is VXLAN, with the network's VNI
    background: true
    expect: { stdout: "/VXLAN, flags \\[I\\].*vni 4097[^]*ICMP echo re/" }
  - host1: docker exec ov1 ping -c 1 ov2
    expect: { stdout: ", 0% packet loss" }
  - host1: docker network inspect -f '{{.Driver}} {{.Scope}} {{range .IPAM.Config}}{{.Subnet}}{{end}}' ov
    expect: { stdout: "overlay swarm 10.0.1.0/24" }

  # --- broken and healed ---
  - fault: { partition: [[host1], [host2, host3]], for: 5s }
    title: The underlay is cut for five seconds
  - host1: docker exec ov1 ping -c 1 -W 1 ov2
    expect: { exit: 1, stdout: "100% packet loss" }
  - wait: 6s
  - host1: docker exec ov1 ping -c 1 ov2
    title: The partition has healed
    expect: { stdout: ", 0% packet loss" }

# A ping's round trip on one bridge, and through the tunnel, which crosses the underlay twice.
measure:
  ping-on-a-bridge: { step: They reach each other by address, match: '/time=(\S+ ms)/', take: min }
  ping-between-hosts: { step: By name from host1 to host2 …, match: '/time=(\S+ ms)/', take: min }

always:
  - unique-addresses
  - tables-agree: { within: 40s }
