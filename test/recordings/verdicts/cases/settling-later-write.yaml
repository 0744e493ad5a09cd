hosts: 1
steps:
  - host1: docker network create net
  - host1: docker run -d --name db --network net -v data:/data redis:7 redis-server --save '' --appendonly yes --appendfsync always
  - host1: docker run -dit --name box --network net redis:7 sh
  - workload:
      name: clients
      from: box
      for: 3s
      write: redis-cli -h db set k $value
      read: redis-cli -h db get k
  - wait: 5s
  - host1: docker exec db redis-cli set k 0
