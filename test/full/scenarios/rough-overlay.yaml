# An overlay over an underlay that loses, repeats and delays: in the end everybody knows everybody.
name: rough overlay
seed: 19
hosts: { host1: {}, host2: {}, host3: {} }
underlay:
  latency: 1ms
  links: [{ between: [host1, host3], latency: 8ms }]
steps:
  - fault: { loss: 10%, id: lossy }
  - fault: { delay: 30ms, chance: 20%, id: late }
  - fault: { duplicate: 20%, after: 5ms, id: twice }
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -dit --name ov1 --network ov busybox
  - host2: docker run -dit --name ov2 --network ov busybox
  - host3: docker run -dit --name ov3 --network ov busybox
  - host1: docker exec ov1 ping -c 4 -W 1 ov2
    background: true
  - host3: docker exec ov3 ping -c 4 -W 1 ov1
  - host2: docker rm -f ov2
  - wait: 3s
  - host2: docker run -dit --name ov4 --network ov busybox
  - lift: [lossy, late, twice]
  - host3: docker exec ov3 ping -c 2 ov4
    title: Whole again, also those who came while it was rough
    within: 60s
    expect: { stdout: ", 0% packet loss" }
always:
  - unique-addresses
  - derived-state: { within: 60s }
  - tables-agree: { within: 60s }
