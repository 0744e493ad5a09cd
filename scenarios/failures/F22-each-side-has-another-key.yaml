# F22: each side has another key (moby/libnetwork#2462, #1453)
#
# Symptom: two hosts stop reaching each other on an encrypted network, hours after the last change. Unencrypted
# networks between them work.
# Cause: managers add a key every twelve hours and drop the oldest of three. A host that misses two rotations encrypts
# with a key that its peers no longer have. In this lab a fault drops those messages.
name: F22 each side has another key
hosts: { host1: {}, host2: {} }
swarm: { managers: 1 }
steps:
  - host1: docker network create -d overlay --attachable --opt encrypted sealed
  - host1: docker network create -d overlay --attachable plain
  - host1: docker run -dit --name here --network sealed busybox
  - host1: docker network connect plain here
  - host2: docker run -dit --name there --network sealed busybox
  - host2: docker network connect plain there
  - host1: docker exec here ping -c 1 there.sealed
    title: The encrypted and the plain network both work
    within: 5s
  - repeat: 2
    do:
      - wait: 43180s
      - fault: { drop: all, kind: [AgentSessionGiven], to: host2, for: 40s }
        title: host2 misses a new key
  - wait: 120s
  - host1: docker exec here ping -c 1 -W 1 there.plain
    title: A day later the plain network works
  - host1: docker exec here ping -c 1 -W 1 there.sealed
    title: but the encrypted one does not
    expect: { exit: 1 }
