hosts: 2
vars: { image: busybox, count: 2 }
templates:
  crowd:
    - each: { host: hosts, n: "1 to ${count}" }
      do:
        - ${host}: docker run -dit --name ${host}-${n} --network ov ${image}
steps:
  - host1: docker network create -d overlay --attachable ov
  - use: crowd
  - { reachable: [host1-1, host2-2], within: 10s }
