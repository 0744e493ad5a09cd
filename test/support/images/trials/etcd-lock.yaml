# The example of a lock of etcd that two jobs hold.
hosts: 2
images: real
steps:
  - include: ../../../../examples/anomalies/etcd-lock.yaml
    with: { image: test/etcd }
