# Exported from the run office-20261231-163010.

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
think-time: 1us
steps:
  - at: 685ms
    manager: docker swarm init
  - at: 809ms
    manager: docker swarm join-token -q worker
    save: token1
    within: 10s
  - at: 1.409s
    worker: docker swarm join --token ${token1} 10.50.0.12:2377
  - at: 1.816s
    manager: docker network create -d overlay --attachable shop
  - at: 2.143s
    manager: docker service create -d --name web --replicas 2 --network shop -p 8080:80 nginx:latest
  - at: 8.183s
    manager: docker run -d --name admin -p 172.30.0.12:9000:80 nginx
  - at: 8.819s
    worker: docker run -d --name cache --network shop redis
  - at: 9.468s
    manager: docker run -d --name app --network shop -e CACHE_URL=redis://cache:6379 busybox sleep 1d
  - at: 15.081s
    worker: docker run -d --name late --network shop nginx
  - at: 26.115s
    fault: { delay: 5ms, for: 2s, id: delay }
  - at: 27.215s
    wait: 1s
