# F16: the same network with two VXLAN ids (moby/swarmkit#1773, moby/moby#28493)
#
# Symptom: some hosts cannot reach others on one network. DNS is correct, and other networks work.
# Cause: a new leader allocated another VXLAN id for the network. Hosts that were on it keep the old id; hosts that
# join use the new one.
# hosts differ in the end: the tunnels keep their different ids: that is the bug
name: F16 one network, two tunnels
hosts: { host1: {}, host2: {}, host3: {} }
behaviour: { faithful: [tunnel-ids-anew] }
swarm: { managers: 3 }
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -dit --name one --network ov busybox
  - host2: docker run -dit --name two --network ov busybox
  - host1: docker exec one ping -c 1 two
    within: 5s
  - fault: { partition: [[host1], [host2, host3]], for: 40s }
    title: The leader is cut off, and another manager leads
  - wait: 100s
  - host1: docker exec one ping -c 1 two
    title: Hosts that were on the network still reach each other
  - host3: docker run -dit --name three --network ov busybox
    title: host3 joins the network for the first time
  - wait: 5s
  - host3: docker exec three nslookup one
    title: It resolves the others' names
  - host3: docker exec three ping -c 1 -W 2 one
    title: but cannot reach them
    expect: { exit: 1 }
