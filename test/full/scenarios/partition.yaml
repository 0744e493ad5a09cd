# Two halves that go on without each other, and agree again.
name: partition
seed: 5
hosts: { host1: {}, host2: {}, host3: {}, host4: {} }
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -dit --name ov1 --network ov busybox
  - host2: docker run -dit --name ov2 --network ov busybox
  - host3: docker run -dit --name ov3 --network ov busybox
  - host4: docker run -dit --name ov4 --network ov busybox
  - host1: docker exec ov1 ping -c 1 ov4
    within: 5s
    expect: { stdout: ", 0% packet loss" }
  - fault: { partition: [[host1, host2], [host3, host4]], id: split }
  - host1: docker exec ov1 ping -c 1 -W 1 ov3
    expect: { exit: 1 }
  - host1: docker exec ov1 ping -c 1 -W 1 ov2
    title: Within a half they still talk
    expect: { stdout: ", 0% packet loss" }
  - host2: docker rm -f ov2
  - host3: docker run -dit --name ov5 --network ov busybox
  - wait: 10s
  - lift: split
  - host1: docker exec ov1 ping -c 1 ov5
    title: What the other half did in between is known now
    within: 60s
    expect: { stdout: ", 0% packet loss" }
always:
  - unique-addresses
  - derived-state: { within: 60s }
  - tables-agree: { within: 60s }
