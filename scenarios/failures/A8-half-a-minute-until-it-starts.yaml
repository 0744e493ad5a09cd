# A8: half a minute until it starts (moby/moby#51701, moby/moby#47396)
#
# Symptom: a new or drained host gets several containers at once. Some start immediately, others 30 s later, and their
# names do not resolve until then.
# Cause: a host that joins a network requests a bulk sync from a peer and waits for the reply. Docker tracks one
# request per peer, so the second replaces the first, which then waits for its timeout.
name: A8 half a minute until it starts
hosts: { host1: {}, host2: {} }
behaviour: { faithful: [sync-answers-mixed-up] }
steps:
  - host1: docker network create -d overlay --attachable front
  - host1: docker network create -d overlay --attachable back
  - host1: docker run -dit --name here --network front busybox
  - host1: docker network connect back here
  - wait: 2s
  - fault: { delay: 300ms, kind: table sync answered, for: 10s }
    title: host1 answers slowly
  - host2: docker run -dit --name web --network front busybox
    background: true
  - host2: docker run -dit --name db --network back busybox
    background: true
  - wait: 10s
  - host2: docker ps --format '{{.Names}}'
    title: Ten seconds later one of two containers runs
    expect: { stdout: db, not: web }
  - wait: 25s
  - host2: docker ps --format '{{.Names}}'
    title: The other one waited for a reply that had already arrived
    expect: { stdout: web }
