hosts: 2
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -d --name web --network ov nginx
  - host2: docker run -dit --name box --network ov busybox
  - host1: docker rm leftover
  - workload: { name: visitors, from: box, to: http://web/, rate: 5/s, for: 2s }
  - wait: 3s
availability: [{ of: visitors, atLeast: 90% }]
