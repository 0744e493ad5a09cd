hosts: 2
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -d --name web --network ov nginx
  - host2: docker run -dit --name box --network ov busybox
  - workload: { name: visitors, from: box, to: http://web/, rate: 10/s, for: 4s }
  - phase: calm
  - wait: 2s
  - phase: outage
  - fault: { kill: web }
  - wait: 10s
availability:
  - { of: visitors, during: calm, atLeast: 90% }
  - { of: visitors, during: outage, atLeast: 90% }
