# A replica on another host follows its master over a lossy overlay.
hosts: 2
swarm: true
images: real
steps:
  - host1: docker network create -d overlay --attachable net
  - fault: { loss: 5% }
  - host1: docker run -d --name master --network net test/redis
  - host2: docker run -d --name replica --network net test/redis --replicaof master 6379
  - wait: 15s
  - host2: docker exec replica redis-cli -h master -r 200 incr counter
  - wait: 10s
  - host2: docker exec replica redis-cli get counter
    expect: { stdout: "200" }
