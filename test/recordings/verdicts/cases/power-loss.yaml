hosts: 2
steps:
  - host1: docker run -d --name web --restart always -p 80:80 nginx
  - host1: docker run -d --name once nginx
  - fault: { power-loss: host1, for: 2s }
  - wait: 20s
  - { host2: wget -T 2 -qO- 192.168.65.11, expect: { stdout: Welcome }, within: 30s }
  - { host1: "docker inspect -f {{.State.Running}} once", expect: { stdout: "false" } }
