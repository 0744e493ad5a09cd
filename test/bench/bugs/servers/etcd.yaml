# Three members of etcd as a register. With quorum: false, a member answers reads from its own state.
hosts: 4
behaviour: fixed
images: { test/etcd: real }
vars: { quorum: "true" }
steps:
  - host4: docker network create -d overlay --attachable net
  - each: { n: 1 to 3 }
    do:
      - host${n}: docker run -d --name etcd${n} --network net --restart always -v data:/data test/etcd
          etcd --name etcd${n} --data-dir /data --enable-v2 --heartbeat-interval 300 --election-timeout 1500
          --initial-cluster etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380
          --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://etcd${n}:2380
          --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://etcd${n}:2379
  - host4: docker run -d --name client --network net busybox sleep 3600
  - host1: docker exec -e ETCDCTL_API=2 etcd1 etcdctl set 1 0
    within: 30s
  - workload:
      name: register
      from: client
      to: [etcd1, etcd2, etcd3]
      for: 10s
      rate: 4/s
      read: { http: "GET http://$target:2379/v2/keys/1?quorum=${quorum}", value: .node.value }
      write: PUT http://$target:2379/v2/keys/1?value=$value
  - wait: 10s
explore:
  targets: [etcd1, etcd2, etcd3]
