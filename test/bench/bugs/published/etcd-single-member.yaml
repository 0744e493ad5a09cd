# etcd-io/etcd#14370: a cluster of one member may acknowledge a write before it is in the log. Fixed in 3.4.21.
hosts: 2
behaviour: fixed
vars: { image: test/etcd }
steps:
  - host1: docker network create -d overlay --attachable net
  - host2: docker run -d --name etcd --network net --restart always -v data:/data ${image} etcd --data-dir /data
      --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://etcd:2379
  - host1: docker run -d --name client --network net busybox sleep 3600
  - host2: docker exec etcd etcdctl endpoint health && docker exec etcd sync
    within: 30s
  - workload:
      name: keys
      from: client
      for: 10s
      encoding: base64
      add: { http: "POST http://etcd:2379/v3/kv/put", body: { key: $value, value: $value } }
      read:
        http: POST http://etcd:2379/v3/kv/range
        body: { key: AA==, range_end: AA== }
        value: .kvs[].value
        weight: 0
  - wait: 10s
explore:
  targets: [etcd]
