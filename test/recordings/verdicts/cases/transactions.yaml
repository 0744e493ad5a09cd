hosts: 1
steps:
  - host1: docker network create net
  - host1: docker run -d --name db --network net -v data:/data redis:7 redis-server --save '' --appendonly no --appendfsync always
  - host1: docker run -dit --name box --network net redis:7 sh
  - workload:
      name: clients
      from: box
      for: 3s
      rate: 20/s
      session: redis-cli -h db --json
      transactions: { pipelined: true, begin: multi, append: rpush $key $value, read: lrange $key 0 -1, commit: exec }
