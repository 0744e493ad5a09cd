# F07: the learned row and the silent container (moby/libnetwork#1792, moby/moby#33076)
#
# Symptom: a container moved to another host and kept its address. One host cannot reach it until the container itself
# sends a packet.
# Cause: vxlan devices learn MACs from incoming frames. Late packets of the old container arrived after its removal,
# and the learned row blocks the driver's static one.
name: F07 the silent container
hosts: { host1: {}, host2: {}, host3: {} }
behaviour: { faithful: [learned-rows-refuse-static] }
steps:
  - host1: docker network create -d overlay --attachable --subnet 10.9.0.0/24 ov
  - host1: docker run -dit --name other --network ov busybox
  - host2: docker run -dit --name old --network ov busybox
  - host3: docker run -dit --name client --network ov busybox
  - host2: docker run -dit --name app --network ov --ip 10.9.0.50 busybox
  - host2: docker exec app ping -c 1 client
    within: 5s
  - fault: { delay: 2s, plane: data, from: host2, to: host3, for: 3s }
    title: The path from host2 to host3 is slow for a moment
  - host2: docker exec -d app ping client
  - wait: 1s
  - host2: docker rm -f app
    title: The container moves to host1, with its address
  - wait: 3s
  - host1: docker run -dit --name app --network ov --ip 10.9.0.50 busybox
  - wait: 5s
  - host1: docker exec other ping -c 1 -W 1 app
    title: host1 reaches it,
  - host3: docker exec client ping -c 1 -W 1 app
    title: host3 sends to host2
    expect: { exit: 1 }
  - host1: docker exec app ping -c 1 client
    title: The container sends one packet to host3,
  - host3: docker exec client ping -c 1 -W 1 app
    title: and host3 reaches it
