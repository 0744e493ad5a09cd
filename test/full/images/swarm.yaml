# A service of a real image, with a secret and a config, behind the routing mesh.
hosts: 2
images: real
files:
  stack.yml: |
    version: "3.8"
    services:
      web:
        image: test/busybox
        command: httpd -f -h /run/secrets
        ports: ["8080:80"]
        secrets: [word]
        configs: [{ source: page, target: /run/secrets/page }]
        deploy: { mode: global }
    secrets: { word: { file: word.txt } }
    configs: { page: { file: page.txt } }
  word.txt: sesame
  page.txt: welcome
steps:
  - host1: docker swarm init
  - host1: docker swarm join-token -q worker
    save: token
  - host2: docker swarm join --token ${token} 192.168.65.11:2377
  - host1: docker stack deploy -c stack.yml app
  - host1: docker service ls
    expect: { stdout: 2/2 }
    within: 30s
  - host2: curl -s 127.0.0.1:8080/word 127.0.0.1:8080/page
    expect: { stdout: sesamewelcome }
    within: 10s
