# The example of keepalived. Then tcpdump and arping look at the router that is left.
hosts: 3
images: [real, { busybox: simulated }]
steps:
  - include: ../../../../examples/keepalived/split-brain.yaml
    with: { image: test/keepalived }
  - host3: docker run --rm --network lan --ip 192.168.65.104 test/keepalived tcpdump -n -c 2 -i eth0 vrrp
    expect: { stdout: "192.168.65.101 > 224.0.0.18: VRRPv2, Advertisement, vrid 51, prio 101" }
  - host3: docker run --rm --network lan --ip 192.168.65.104 test/keepalived arping -c 2 -I eth0 192.168.65.200
    expect: { stdout: Received 2 response }
  - host1: docker network disconnect lan router
  - host1: docker logs router 2>&1
    title: keepalived is notified that its link has gone
    expect: { stdout: Entering FAULT STATE }
    within: 5s
