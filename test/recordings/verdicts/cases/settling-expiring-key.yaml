hosts: 1
steps:
  - host1: docker network create net
  - host1: docker run -d --name db --network net -v data:/data redis:7 redis-server --appendonly yes --appendfsync always
  - host1: docker run -dit --name box --network net redis:7 sh
  - workload: { name: w, from: box, for: 2s, write: redis-cli -h db set s $value ex 20, read: redis-cli -h db get s }
