# F05: two changes arrive as one (moby/moby#50393)
#
# Symptom: a container was renamed, but other hosts still resolve its old name too.
# Cause: a rename deletes one gossip entry and creates another. Gossip merges both into one change, and the receiver
# handles only the create.
# hosts differ in the end: the old name stays on one: that is the bug
name: F05 two changes as one
hosts: { host1: {}, host2: {} }
behaviour: { faithful: [merged-changes-misread] }
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -dit --name client --network ov busybox
  - host2: docker run -dit --name near --network ov busybox
  - host2: docker run -dit --name db --network ov busybox
  - host1: docker exec client ping -c 1 db
    within: 5s
  - host2: docker rename db old-db
  - wait: 60s
  - host2: docker exec near ping -c 1 db
    title: On its own host the old name is gone
    expect: { exit: 1, stderr: bad address }
  - host1: docker exec client ping -c 1 old-db
    title: Another host knows the new one
  - host1: docker exec client ping -c 1 db
    title: and the old one, too
