# Long flows whose frames change on the way: a switch routes them between subnets, and faults damage and repeat them.
name: corrupt flows
hosts:
  host1: { address: 10.1.0.2/24 }
  host2: { address: 10.2.0.2/24 }
steps:
  - host1: docker network create -d overlay --attachable ov
  # The container outlives nc, so that a damaged FIN is sent again.
  - host1: docker run -di --name server --network ov busybox sh -c 'nc -l -p 9; sleep 1d'
  - wait: 5s
  - fault: { corrupt: 5%, plane: data, protocol: tcp, id: underlay }
  - fault: { corrupt: 5%, container: server, protocol: tcp, id: veth }
  - fault: { duplicate: 10%, plane: data, id: twice }
  - host2: >-
      docker run --network ov busybox
      sh -c 'for i in $(seq 300); do echo $i; sleep 0.05; done | nc server 9'
  - lift: [underlay, veth, twice]
  - host1: docker logs server
    within: 60s
    expect: { stdout: "300" }
