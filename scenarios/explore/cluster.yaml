# A plain cluster: three managers, two overlays, two services, a container on each host. All of Docker's known bugs are
# switched on. The search gets only the checks, and no hint about any bug:
#   netreel explore scenarios/explore/cluster.yaml --runs 1500
name: plain cluster
hosts: { host1: {}, host2: {}, host3: {} }
behaviour: faithful
gossip: { largest-sync: 10kB }   # Docker's limit is 20 MB, which only a cluster 2,000 times as large reaches
swarm: { managers: 3 }
steps:
  - host1: docker network create -d overlay --attachable --subnet 10.9.0.0/24 front
  - host1: docker network create -d overlay --attachable --subnet 10.9.1.0/24 back
  - host1: docker service create -d --no-resolve-image --name web --network front --replicas 2 nginx
  - host1: >-
      docker service create -d --no-resolve-image --name jobs --network front --stop-grace-period 3m busybox sleep 36000
  - host1: docker run -d --name app --network back busybox sleep 36000
  - host2: docker run -d --name db --network back --ip 10.9.1.50 busybox sleep 36000
  - host3: docker run -d --name cache --network back busybox sleep 36000
  - wait: 500s
always:   # after a partition a restarted engine may need 60 s to rejoin, and then a bulk sync or two, 30 s apart
  - unique-addresses
  - tables-agree: { within: 120s }
  - derived-state: { within: 120s }
  - plugins-agree: { within: 60s }
  - containers-start: { within: 25s }
  - unique-names
  - no-leaks
  - deletes-stick
  - stable-membership
explore:
  drivers: [bridge, overlay, weave, flannel, cilium]
  faults: [1, 8]
  between: [10s, 60s]
  lasting: [1s, 40s]
