hosts: 1
steps:
  - host1: docker network create net
  - host1: docker run -d --name db --network net -v data:/data redis:7 redis-server --save '' --appendonly no --appendfsync always
  - host1: docker run -dit --name box --network net redis:7 sh
  - { host1: docker exec db redis-cli hset bank alice 100 bob 100, within: 5s }
  - workload:
      name: clients
      from: box
      for: 3s
      transfer: redis-cli -h db hincrby bank $from -$amount && redis-cli -h db hincrby bank $to 0
      read: redis-cli -h db hvals bank
      keys: [alice, bob]
