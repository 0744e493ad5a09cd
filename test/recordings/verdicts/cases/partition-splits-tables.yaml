hosts: 2
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -d --name web --network ov nginx
  - host2: docker run -dit --name box --network ov busybox
  - fault: { partition: [[host1], [host2, overlay]] }
  - host2: docker run -dit --name late --network ov busybox
  - wait: 5s
always: [unique-addresses]
eventually: [tables-agree]
