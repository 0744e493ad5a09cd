# Exported from the run office-20270105-211846.

name: office
seed: 5
coordinator: false
hosts:
  manager:
    address: 10.50.0.12/24
    interfaces:
      eth1: 172.30.0.12/24
  worker:
    address: 10.50.0.13/24
engine: "29"
began: 2027-01-05T21:18:46.000Z
think-time: 1us
steps:
  - at: 703ms
    manager: docker swarm init --advertise-addr eth0
  - at: 818ms
    manager: docker swarm join-token -q worker
    save: token1
    within: 10s
  - at: 1.27s
    worker: docker swarm join --token ${token1} 10.50.0.12:2377
  - at: 1.568s
    manager: docker network create -d overlay --attachable shop
  - at: 1.824s
    manager: docker service create -d --name web --replicas 2 --network shop -p 8080:80 nginx:latest
  - at: 7.521s
    manager: docker run -d --name admin -p 172.30.0.12:9000:80 nginx
  - at: 7.988s
    worker: docker run -d --name cache --network shop redis
  - at: 8.468s
    manager: docker run -d --name app --network shop -e CACHE_URL=redis://cache:6379 busybox sleep 1d
  - at: 13.076s
    worker: docker run -d --name late --network shop nginx
  - at: 23.953s
    fault: { delay: 5ms, for: 2s, id: delay }
  - at: 24.523s
    wait: 1s
