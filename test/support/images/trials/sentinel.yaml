# Redis Sentinel's failover on a lossy overlay, without and with min-replicas-to-write.
hosts: 3
swarm: true
images: real
templates:
  partitioned:
    - each: { n: 1 to 3 }
      do:
        - host${n}: docker run -d --name redis${n} --network net --ip 10.9.0.1${n} test/redis redis-server ${settings}
            $([ ${n} = 1 ] || echo --replicaof 10.9.0.11 6379)
    - host1: docker exec redis1 redis-cli info replication
      expect: { stdout: "/state=online[^]*state=online/" }
      within: 30s
    - each: { n: 1 to 3 }
      do:
        - host${n}: docker run -d --name sentinel${n} --network net --ip 10.9.0.2${n} test/redis sh -c
            'printf "sentinel %s\n" "monitor main 10.9.0.11 6379 2" "down-after-milliseconds main 3000"
            "failover-timeout main 10000" > sentinel.conf; exec redis-server sentinel.conf --sentinel'
    - host1: docker exec redis1 sh -c 'printf "incr orders\nwait 2 0\n" | redis-cli'
    - wait: 5s
    - fault: { partition: [[host1], [host2, host3]], id: split }
    - host2: docker exec sentinel2 redis-cli -p 26379 sentinel get-master-addr-by-name main
      title: The majority promotes a replica
      expect: { stdout: "/10.9.0.1[23]/" }
      within: 60s
  healed:
    - lift: split
    - host1: docker exec redis1 redis-cli info replication
      title: The old primary follows the new one
      expect: { stdout: "master_link_status:up" }
      within: 90s
    - host1: docker exec redis1 redis-cli get orders
      title: Only the write from before the partition exists
      expect: { stdout: "/^1$/m" }
    - each: { n: 1 to 3 }
      do:
        - host${n}: docker rm -fv redis${n} sentinel${n}
steps:
  - fault: { loss: 2%, plane: data }
  - host1: docker network create -d overlay --attachable --subnet 10.9.0.0/24 net
  - phase: the default
  - use: partitioned
    with: { settings: --min-replicas-to-write 0 }
  - host1: docker exec redis1 redis-cli -r 100 incr orders
    title: The old primary acknowledges 100 more writes
    expect: { stdout: "101" }
  - use: healed
  - phase: min-replicas-to-write
  - use: partitioned
    with: { settings: --min-replicas-to-write 1 --min-replicas-max-lag 2 }
  - host1: docker exec redis1 redis-cli incr orders
    title: The old primary refuses to write
    expect: { stdout: NOREPLICAS }
  - use: healed
