underlay: { latency: 10ms }
hosts: 2
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -d --name web --network ov nginx
  - host2: docker run -dit --name box --network ov busybox
  - workload: { name: visitors, from: box, to: http://web/, rate: 10/s, for: 4s }
  - wait: 5s
measure:
  median: { workload: visitors, take: p50, at-least: 35ms, at-most: 45ms }
  answers: { workload: visitors, take: answered, at-least: 39 }
