# redis/redis#13793: WAITAOF says that a write is synced before it is.
hosts: 2
behaviour: fixed
vars: { image: test/redis-8.6.2 }
steps:
  - host1: docker network create -d overlay --attachable net
  - host2: docker run -d --name redis --network net --restart always -v data:/data ${image}
      redis-server --dir /data --protected-mode no --appendonly yes
  - host1: docker run -d --name client --network net redis:7 sleep 3600
  - host2: docker exec redis redis-cli ping && docker exec redis sync
    within: 30s
  - workload:
      name: members
      from: client
      for: 10s
      rate: 4/s
      timeout: 3s
      # One member was added, and it is synced here and on no replica.
      add: { run: 'printf "sadd members $value\nwaitaof 1 0 0\n" | redis-cli -h redis', ok: '/^1\s+1\s+0\s*$/' }
      read: redis-cli -e -h redis smembers members
  - wait: 10s
explore:
  targets: [redis]
