hosts: 1
steps:
  - host1: docker network create net
  - host1: docker run -d --name db --network net -v data:/data redis:7 redis-server --save '' --appendonly no --appendfsync always
  - host1: docker run -dit --name box --network net redis:7 sh
  - workload:
      name: clients
      from: box
      for: 3s
      hold: 1s
      acquire: { run: redis-cli -h db --no-raw set lock $value nx px 100, ok: OK, declined: (nil) }
      release: redis-cli -h db del lock
