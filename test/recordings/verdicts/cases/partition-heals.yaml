hosts: 2
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -d --name web --network ov nginx
  - host2: docker run -dit --name box --network ov busybox
  - fault: { partition: [[host1], [host2]], id: cut }
  - { host2: docker exec box wget -T 2 -qO- http://web, expect: { exit: 1 } }
  - lift: cut
  - { host2: docker exec box wget -T 2 -qO- http://web, expect: { stdout: Welcome }, within: 20s }
always: [unique-addresses]
eventually: [tables-agree]
