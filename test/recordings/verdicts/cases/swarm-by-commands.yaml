hosts: 2
steps:
  - host1: docker swarm init
  - { host1: docker swarm join-token -q worker, save: token }
  - host2: docker swarm join --token ${token} 192.168.65.11:2377
  - host1: docker service create --name web --replicas 2 -p 8080:80 nginx
  - { host1: docker service ls, expect: { stdout: 2/2 }, within: 30s }
always: [unique-addresses]
