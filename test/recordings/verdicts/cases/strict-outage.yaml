# netreel run --strict
hosts: 2
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -d --name web --network ov nginx
  - host2: docker run -dit --name box --network ov busybox
  - host1: docker stop web
  - workload: { name: visitors, from: box, to: http://web/, rate: 10/s, for: 4s }
  - wait: 10s
