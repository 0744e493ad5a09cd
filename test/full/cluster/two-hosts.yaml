name: two hosts
hosts: 2
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -d --name web --network ov nginx
  - host2: docker run -d --name box --network ov busybox sleep 1000
  - host2: docker exec box wget -qO- http://web
  - host2: docker exec box ping -c 1 web
  - host2: docker exec box sh -c 'for i in $(seq 20); do sleep 0.001; wget -qO- http://web; done'
  - host1: docker restart web
  - host2: docker exec box ping -c 1 web
  - host2: docker rm -f box
