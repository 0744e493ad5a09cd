# F23: names and addresses of the dead (weaveworks/weave#1867, weaveworks/weave#2023, weaveworks/weave#1593)
#
# Symptom: with Weave, a name resolves to a container that was removed long ago. And after all routers are reset in
# turn, no container gets an address, although all routers are connected.
# Cause: a router restarted so quickly that some peers never saw it leave, so they keep its old DNS entries. Address
# ranges belong to routers, and a router that is reset hands its ranges to a peer that owns some. The last old router
# finds no such peer, and all ranges are lost with it.
name: F23 names and addresses of the dead
hosts: { host1: {}, host2: {}, host3: {} }
behaviour: { faithful: [names-of-an-earlier-life, ranges-left-to-the-dead] }
steps:
  - fault: { drop: all, port: 6783, from: host1, to: host3, id: there }
    title: host1 and host3 are connected only through host2
  - fault: { drop: all, port: 6783, from: host3, to: host1, id: back }
  - each: { host: hosts }
    do:
      - ${host}: docker network create -d weave mesh
  - host1: docker run -dit --name shop --network mesh busybox
  - host3: docker run -dit --name client --network mesh busybox
  - host3: docker exec client ping -c 1 shop
    within: 20s
  - fault: { partition: [[host2], [host3]], for: 5s }
    title: host3 is cut off for a moment,
  - host1: systemctl stop weave
    title: while host1's router restarts and a container is removed
  - host1: docker rm -f shop
  - lift: [there, back]
  - host1: systemctl start weave
  - wait: 120s
  - host3: docker exec client nslookup shop
    title: Two minutes later the name still resolves,
  - host3: docker exec client ping -c 1 -W 2 shop
    title: but its address does not answer
    expect: { exit: 1, stdout: 100% packet loss }
  - host3: docker rm -f client
  - each: { host: hosts }
    do:
      - ${host}: weave reset
        title: The routers are reset in turn
      - ${host}: systemctl start weave
      - wait: 2s
  - host1: weave status ipam
    title: All ranges belong to a router that no longer exists
    expect: { stdout: unreachable! }
  - host1: docker run -d --name new --network mesh nginx
    title: No container gets an address
    expect: { exit: 125, stderr: all IP ranges owned by unreachable peers }
