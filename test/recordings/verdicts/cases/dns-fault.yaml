hosts: 2
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -d --name web --network ov nginx
  - host2: docker run -dit --name box --network ov busybox
  - fault: { dns: nxdomain, for: 3s }
  - { host2: docker exec box ping -c 1 web, expect: { exit: 1 } }
  - wait: 3s
  - host2: docker exec box ping -c 1 web
