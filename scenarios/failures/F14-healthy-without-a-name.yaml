# F14: a healthy task without a name (moby/moby#34596)
#
# Symptom: occasionally a running, healthy task has no DNS name, and its service waits for it for ever.
# Cause: a task's name is published when it becomes healthy. This task became healthy before its host subscribed to
# that event.
name: F14 healthy without a name
hosts: { host1: {}, host2: {} }
behaviour: { faithful: [early-health-unheard] }
steps:
  - host1: docker swarm init
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -dit --name client --network ov busybox
  - host1: >-
      docker service create -d --no-resolve-image --name web --network ov --health-cmd true --health-interval 1ms nginx
  - wait: 2s
  - host1: docker ps --filter name=web --format '{{.Status}}'
    title: Its container is healthy
    expect: { stdout: (healthy) }
  - host1: docker exec client nslookup web
    title: and has no name
    expect: { exit: 1 }
