# Exported from the run office-20270103-100203.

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
defaults: 2
began: 2027-01-03T10:02:03.000Z
engine: "20.10"
think-time: 1us
steps:
  - at: 1.965s
    manager: docker swarm init --advertise-addr eth0
  - at: 2.108s
    manager: docker swarm join-token -q worker
    save: token1
    within: 10s
  - at: 3.302s
    worker: docker swarm join --token ${token1} 10.50.0.12:2377
  - at: 3.932s
    manager: docker network create -d overlay --attachable shop
  - at: 4.696s
    manager: docker service create -d --name web --replicas 2 --network shop -p 8080:80 nginx:latest
  - at: 11.283s
    manager: docker run -d --name admin -p 172.30.0.12:9000:80 nginx
  - at: 12.085s
    worker: docker run -d --name cache --network shop redis
  - at: 12.901s
    manager: docker run -d --name app --network shop -e CACHE_URL=redis://cache:6379 busybox sleep 1d
  - at: 23.904s
    worker: docker run -d --name late --network shop nginx
  - at: 40.769s
    fault: { delay: 5ms, for: 2s, id: delay }
  - at: 42.523s
    wait: 1s
