# Two clients hold one lock of etcd, and an update is lost (https://jepsen.io/analyses/etcd-3.4.3)
#
# Symptom: two jobs each add to a counter under the same lock, and both succeed. Only one amount is in the result.
# Cause: the lock lasts as long as its lease. A holder that is cut off loses the lease, and its job goes on unaware.
# Prevention: the job writes in a transaction that checks that its lock's key still exists.
name: etcd's lock does not exclude
hosts: 2
images: real
# The image needs etcd, etcdctl and a shell.
vars: { image: "quay.io/coreos/etcd:v3.4.23" }
templates:
  jobs:
    - host1: docker exec etcd etcdctl put counter 100
      within: 30s
    - host2: |
        docker run -d --name slow --network net -e ETCDCTL_ENDPOINTS=etcd:2379 -e CHECKS=${checks} ${image} \
          etcdctl lock --ttl 2 job -- sh -c '
            sum=$(($(etcdctl get counter --print-value-only) + 1))
            sleep 8
            if [ $CHECKS = no ]; then exec etcdctl put counter $sum; fi
            printf "version(\"%s\") > \"0\"\n\nput counter %d\n\n\n" $ETCD_LOCK_KEY $sum | etcdctl txn'
    - wait: 1s
    - fault: { partition: [[host1], [host2]], for: 4s }
    - host1: docker exec etcd etcdctl lock job -- sh -c
        'etcdctl put counter $(($(etcdctl get counter --print-value-only) + 20))'
      title: A second job gets the lock, and adds 20
    - host2: docker wait slow && docker logs slow && docker rm slow
      title: The first job writes what it has read, plus 1
      expect: { stdout: "${outcome}" }
    - host1: docker exec etcd etcdctl get counter
      expect: { stdout: "${counter}" }
steps:
  - host1: docker network create -d overlay --attachable net
  - host1: docker run -d --name etcd --network net ${image} etcd --data-dir /data
      --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://etcd:2379
  - phase: the lock alone
  - use: jobs
    with: { checks: "no", outcome: OK, counter: "101" }
  - phase: a transaction that checks the lock
  - use: jobs
    with: { checks: "yes", outcome: FAILURE, counter: "120" }
