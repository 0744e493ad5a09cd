# Three real etcd members, one or two faults within twenty seconds, and then a write and a read that must agree.
hosts: 3
images: real
steps:
  - host1: docker network create -d overlay --attachable net
  - each: { n: 1 to 3 }
    do:
      - host${n}: docker run -d --name etcd${n} --network net test/etcd etcd --name etcd${n} --data-dir /data
          --initial-cluster etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380
          --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://etcd${n}:2380
          --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://etcd${n}:2379
  - host1: docker exec etcd1 etcdctl put owner alice
    within: 30s
  - wait: 20s
  - host3: docker exec etcd3 etcdctl get owner
    expect: { stdout: alice }
    within: 30s
explore: { faults: [1, 2], kinds: [partition, loss, delay], lasting: [1s, 5s], operations: [] }
