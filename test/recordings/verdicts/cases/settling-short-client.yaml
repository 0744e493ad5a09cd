hosts: 1
steps:
  - host1: docker network create net
  - host1: docker run -d --name db --network net -v data:/data redis:7 redis-server --save '' --appendonly yes --appendfsync always
  - host1: docker run -dit --name box --network net redis:7 sleep 20
  - workload:
      name: clients
      from: box
      for: 3s
      add: redis-cli -h db sadd s $value
      read: redis-cli -h db smembers s
