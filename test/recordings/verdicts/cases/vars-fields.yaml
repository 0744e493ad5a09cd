hosts: 2
vars: { region: { delay: 20ms } }
underlay: { latency: "${region.delay}" }
steps:
  - { host1: "ping -c 2 ${host2.address}", expect: { stdout: time=40 } }
