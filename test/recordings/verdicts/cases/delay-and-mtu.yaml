hosts: 2
steps:
  - host1: ping -c 1 192.168.65.12
  - fault: { delay: 50ms, from: host1 }
  - { host1: ping -c 1 192.168.65.12, expect: { stdout: time=50 } }
  - fault: { mtu: 1000 }
  - { host1: ping -c 1 -W 1 -s 1200 192.168.65.12, expect: { exit: 1 } }
