hosts: 1
steps:
  - host1: docker network create net
  - host1: docker run -d --name db --network net -v data:/data redis:7 redis-server --save '' --appendonly yes --appendfsync always
  - host1: docker run -dit --name box --network net redis:7 sh
  - workload:
      name: clients
      from: box
      for: 3s
      enqueue: redis-cli -h db rpush jobs $value
      dequeue: redis-cli -h db lpop jobs
      failed: Could not connect
  - wait: 1500ms
  - fault: { kill: db, for: 500ms, restore: true }
