# Redis with an append-only file as a set. With appendfsync: everysec, it acknowledges writes before they are synced.
hosts: 2
behaviour: fixed
images: { test/redis: real }
vars: { appendfsync: always }
steps:
  - host1: docker network create -d overlay --attachable net
  - host2: docker run -d --name redis --network net --restart always -v data:/data test/redis
      --appendonly yes --appendfsync ${appendfsync} --hz 2
  - host1: docker run -d --name client --network net redis:7 sleep 3600
  - workload:
      name: members
      from: client
      for: 10s
      rate: 4/s
      add: { run: redis-cli -e -h redis sadd members $value, ok: "/^1$/" }
      read: redis-cli -e -h redis smembers members
  - wait: 10s
explore:
  targets: [redis]
