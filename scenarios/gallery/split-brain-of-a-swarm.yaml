# A partition between three managers. Swarm has no split brain: a manager without a majority refuses changes. The
# steps show what a client sees on each side.
name: split brain of a swarm
hosts: { host1: {}, host2: {}, host3: {} }
swarm: { managers: 3 }
steps:
  - host1: docker service create -d --no-resolve-image --name web --replicas 3 nginx
  - wait: 5s
  - fault: { partition: [[host1], [host2, host3]], id: split }
    title: The leader is cut off from the two others
  - wait: 20s
  - host2: docker node ls
    title: The other two are a majority, and elect a new leader
    expect: { stdout: Leader }
  - host2: docker service scale -d web=5
    title: They accept changes
  - host1: docker service scale -d web=1
    title: The old leader refuses changes
    expect: { exit: 1 }
  - host1: docker ps
    title: Its tasks keep running
    expect: { stdout: web }
  - lift: split
    title: The partition heals,
  - host1: docker service ls
    title: and all managers have the majority's state
    within: 60s
    expect: { stdout: 5/5 }
