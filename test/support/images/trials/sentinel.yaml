# The example of Redis Sentinel's failover, on a lossy overlay.
hosts: 3
images: real
steps:
  - fault: { loss: 2%, plane: data }
  - include: ../../../../examples/published-failures/redis-sentinel.yaml
    with: { image: test/redis }
