hosts: 2
underlay: { latency: 10ms }
steps:
  - { host1: ping -c 3 192.168.65.12, title: ping }
measure:
  round-trip: { step: ping, match: "/time=(\\S+ ms)/", take: min, at-most: 5ms }
  packets: { link: [host1, host2], take: packets, at-least: 3 }
