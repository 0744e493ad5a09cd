# F17: silent starvation for addresses (moby/moby#43052)
#
# Symptom: some tasks of a service stay in state new, and no command shows an error.
# Cause: the subnet is exhausted. Besides each task, each service and each host takes one of its addresses.
name: F17 no addresses left
hosts: { host1: {}, host2: {} }
swarm: { managers: 1 }
steps:
  - host1: docker network create -d overlay --attachable --subnet 10.9.0.0/28 ov
    title: A small network, with 13 addresses besides the gateway's
  - host1: docker run -dit --name one --network ov busybox
  - host2: docker run -dit --name two --network ov busybox
  - host1: docker service create -d --no-resolve-image --name web --network ov --replicas 10 nginx
    title: Two containers and ten tasks should fit
  - wait: 60s
  - host1: docker service ls --format '{{.Replicas}}'
    title: Two tasks get no address, because the service and both hosts have one too
    expect: { stdout: 8/10 }
  - host1: docker service ps --format '{{.CurrentState}}, error {{.Error}}.' web
    title: They stay new, without an error
    expect: { stdout: "New about a minute ago, error ." }
