# F10: table limits that nobody sees (moby/libnetwork#1522, moby/moby#44973)
#
# Symptom: in a cluster that has grown for months, one host cannot reach some containers, different ones each time.
# All other hosts reach them.
# Cause: Linux keeps at most 1,024 neighbour entries for all namespaces of a host together, and cannot add more. This
# lab lowers the limit to 15.
name: F10 table limits that nobody sees
hosts: { host1: {}, host2: {}, host3: {} }
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -dit --name here --network ov busybox
  - host3: docker run -dit --name other --network ov busybox
  - each: { n: 1 to 8 }
    do:
      - host2: docker run -dit --name c${n} --network ov busybox
  - wait: 2s
  - fault: { neighbours: 15, from: host1 }
  - each: { n: 1 to 3 }
    do:
      - host1: docker exec here ping -c 1 -W 1 c${n}
  - host1: docker exec here ping -c 1 -W 1 c8
    title: One neighbour too many
    expect: { exit: 1 }
  - host3: docker exec other ping -c 1 -W 1 c8
    title: Other hosts reach the container
  - lift: all
    title: net.ipv4.neigh.default.gc_thresh3 is raised
  - host1: docker exec here ping -c 1 -W 1 c8
