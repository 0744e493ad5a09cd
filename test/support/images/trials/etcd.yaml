# A member of etcd that is cut off gives stale reads, on a lossy overlay. Then another loses its power and rejoins.
hosts: 3
swarm: true
images: real
behaviour: fixed # Engine 29 loses the names of a host that was cut off.
steps:
  - fault: { loss: 5%, plane: data }
  - host1: docker network create -d overlay --attachable net
  - each: { n: 1 to 3 }
    do:
      - host${n}: docker run -d --name etcd${n} --network net test/etcd etcd --name etcd${n} --data-dir /data
          --initial-cluster etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380
          --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://etcd${n}:2380
          --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://etcd${n}:2379
  - host1: docker exec etcd1 etcdctl put owner alice
    within: 30s
  - fault: { partition: [[host1], [host2, host3]], id: split }
  - host2: docker exec etcd2 etcdctl put owner bob
    title: The majority acknowledges a new value
    within: 30s
  - phase: serializable
  - host1: docker exec etcd1 etcdctl get owner --consistency=s
    title: The member that is cut off answers with the old value
    expect: { stdout: alice }
  - phase: linearizable
  - host1: docker exec etcd1 etcdctl get owner --consistency=l
    title: It gives no answer
    expect: { exit: 1, not: alice }
  - lift: split
  - host1: docker exec etcd1 etcdctl get owner --consistency=l
    title: After the partition it answers with the new value
    expect: { stdout: bob }
    within: 60s
  - fault: { power-loss: host2, for: 2s }
  - wait: 5s
  - host2: docker start etcd2
    within: 60s
  - host2: docker exec etcd2 etcdctl get owner
    expect: { stdout: bob }
    within: 60s
