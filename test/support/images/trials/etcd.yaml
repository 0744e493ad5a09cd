# The example of etcd's stale reads, on a lossy overlay. Then a member loses its power and rejoins with its data.
hosts: 3
images: real
steps:
  - fault: { loss: 5%, plane: data }
  - include: ../../../../examples/published-failures/etcd-stale-read.yaml
    with: { image: test/etcd }
  - fault: { power-loss: host2, for: 2s }
  - wait: 5s
  - host2: docker start etcd2
    within: 60s
  - host2: docker exec etcd2 etcdctl get owner
    expect: { stdout: bob }
    within: 60s
