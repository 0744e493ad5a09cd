# F01: names vanish for good after a short outage (moby/moby#53141)
#
# Symptom: a host is cut off for 30 s and returns. Its containers answer by address, but other hosts cannot resolve
# their names for hours, until the service is updated with --force.
# Cause: the other hosts declared it dead and dropped its gossip entries. When it returned, it did not announce its
# names again.
# hosts differ in the end: the names stay away: that is the bug
name: F01 names vanish after an outage
hosts: { host1: {}, host2: {}, host3: {} }
behaviour: { faithful: [failed-hosts-lose-names] }
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -dit --name client --network ov busybox
  - host2: docker run -dit --name other --network ov busybox
  - host3: docker run -dit --name db --network ov busybox
  - host3: docker exec db hostname -i
    save: address
  - host1: docker exec client ping -c 1 db
    within: 5s
  - fault: { partition: [[host1, host2], [host3]], for: 30s }
    title: host3 is cut off for half a minute
  - wait: 120s
  - host1: docker exec client ping -c 1 ${address}
    title: 90 s after its return, its container answers by address
  - host1: docker exec client ping -c 1 db
    title: but not by name
    expect: { exit: 1, stderr: bad address }
