hosts: 1
steps:
  - { host1: docker run --rm busybox echo hello, expect: { stdout: goodbye } }
  - host1: docker ps
always: [unique-addresses]
