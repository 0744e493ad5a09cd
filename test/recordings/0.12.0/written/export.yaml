# Exported from the run office-20270109-232908.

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
engine: 29.10.2
began: 2027-01-09T23:29:08.000Z
think-time: 1us
steps:
  - at: 1.716s
    manager: docker swarm init --advertise-addr eth0
  - at: 1.944s
    manager: docker swarm join-token -q worker
    save: token1
    within: 10s
  - at: 2.915s
    worker: docker swarm join --token ${token1} 10.50.0.12:2377
  - at: 3.404s
    manager: docker network create -d overlay --attachable shop
  - at: 3.884s
    manager: docker service create -d --name web --replicas 2 --network shop -p 8080:80 nginx:latest
  - at: 10.477s
    manager: docker run -d --name admin -p 172.30.0.12:9000:80 nginx
  - at: 11.253s
    worker: docker run -d --name cache --network shop redis
  - at: 12.152s
    manager: docker run -d --name app --network shop -e CACHE_URL=redis://cache:6379 busybox sleep 1d
  - at: 21.985s
    worker: docker run -d --name late --network shop nginx
  - at: 39.576s
    fault: { delay: 5ms, for: 2s, id: delay, optional: true }
  - at: 41.576s
    wait: 1s
