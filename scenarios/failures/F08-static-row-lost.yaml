# F08: the static row lost after a short outage (moby/moby#52661)
#
# Symptom: everything recovers from a short outage. Minutes later, after an idle period, one container becomes
# unreachable in one direction.
# Cause: the other hosts declared the host dead and deleted their static forwarding rows for it. Its containers kept
# sending, so the tunnels learned dynamic rows. These blocked the static rows when the host returned, and aged out
# after five idle minutes.
# hosts differ in the end: the row never comes back: that is the bug
name: F08 the static row lost
hosts: { host1: {}, host2: {}, host3: {} }
behaviour: { faithful: [learned-rows-refuse-static] }
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -dit --name client --network ov busybox
  - host2: docker run -dit --name other --network ov busybox
  - host3: docker run -dit --name db --network ov busybox
  - wait: 5s
  - host3: docker exec -d db ping -q -i 0.1 -c 600 client
    title: Both send continuously
  - host1: docker exec -d client ping -q -i 0.1 -c 600 db
  - fault: { drop: all, plane: control, from: [host3], for: 30s }
    title: Gossip to and from host3 is dropped; containers are not affected
  - fault: { drop: all, plane: control, to: [host3], for: 30s }
  - wait: 60s
  - host1: docker exec client ping -c 1 db
    title: When host3 returns, everything works
  - wait: 400s
    title: No traffic for more than five minutes
  - host1: docker exec client ping -c 1 -W 2 db
    title: db is now unreachable
    expect: { exit: 1 }
