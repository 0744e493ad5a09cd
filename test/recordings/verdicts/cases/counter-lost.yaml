hosts: 1
steps:
  - host1: docker network create net
  - host1: docker run -d --name db --network net -v data:/data redis:7 redis-server --save '' --appendonly no --appendfsync always
  - host1: docker run -dit --name box --network net redis:7 sh
  - workload:
      name: clients
      from: box
      for: 3s
      increment: redis-cli -h db incr n
      read: redis-cli -h db get n
  - wait: 1500ms
  - fault: { kill: db, for: 500ms, restore: true }
