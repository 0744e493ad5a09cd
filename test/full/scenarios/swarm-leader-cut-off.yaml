name: a swarm of three whose leader is cut off
seed: 11
hosts: { host1: {}, host2: {}, host3: {} }
underlay: { latency: 200us, bandwidth: 10Gbit }
steps:
  - host1: docker swarm init
  - host1: docker swarm join-token -q manager
    save: token
  - host2: docker swarm join --token ${token} 192.168.65.11:2377
    expect: { stdout: "as a manager" }
  - host3: docker swarm join --token ${token} 192.168.65.11:2377
  - wait: 2s
  - host1: docker network create -d overlay --attachable ov
  - host1: docker service create -d --no-resolve-image --name web --network ov --replicas 3 --endpoint-mode dnsrr nginx
  - host1: docker service ls --format '{{.Replicas}}'
    expect: { stdout: 3/3 }
    within: 20s
  - fault: { partition: [[host1], [host2, host3]], for: 60s }
  - wait: 25s
  - host2: docker node ls --format '{{.Hostname}} {{.Status}} {{.ManagerStatus}}'
    expect: { stdout: "/host[23] Ready Leader/" }
  - host1: docker node ls
    expect: { exit: 1, stderr: "does not have a leader" }
  # The task on host1 still counts, beside its replacement.
  - host2: docker service ls --format '{{.Replicas}}'
    expect: { stdout: 4/3 }
    within: 35s
  - wait: 30s
  - host1: docker node ls --format '{{.Hostname}} {{.Status}} {{.ManagerStatus}}'
    expect: { stdout: "/host1 Ready Reachable/" }
    within: 60s
  - host3: docker run -d --name eye --network ov busybox sleep 1000
  - host3: docker exec eye wget -qO- http://web
    expect: { stdout: "Welcome to nginx!" }
always:
  - unique-addresses
  - derived-state: { within: 60s }
