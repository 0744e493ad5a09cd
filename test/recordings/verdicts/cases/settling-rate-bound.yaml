hosts: 1
steps:
  - host1: docker network create net
  - host1: docker run -d --name db --network net -v data:/data redis:7 redis-server --save '' --appendonly yes --appendfsync always
  - host1: docker run -dit --name box --network net redis:7 sh
  - workload: { name: w, from: box, for: 2s, add: redis-cli -h db sadd s$key $value, read: redis-cli -h db smembers s$key }
  - wait: 2s
measure:
  traffic: { interface: db/eth0, take: rate, at-least: 8kbit }
