name: services of a swarm answer at virtual addresses and at published ports of every host
seed: 5
hosts: { host1: {}, host2: {}, host3: {} }
underlay: { latency: 200us, bandwidth: 10Gbit }
steps:
  - host1: docker swarm init
  - host1: docker swarm join-token -q worker
    save: token
  - host2: docker swarm join --token ${token} 192.168.65.11:2377
  - host3: docker swarm join --token ${token} 192.168.65.11:2377
  - host1: docker network create -d overlay --attachable ov
  - host1: docker service create -d --no-resolve-image --name web --network ov --publish 8080:80 --replicas 2
      --constraint node.hostname!=host3 nginx
  - host1: docker service ls --format '{{.Replicas}}'
    expect: { stdout: 2/2 }
    within: 20s
  - wait: 1s
  - host3: docker run -d --name eye --network ov busybox sleep 1000
  - wait: 1s
  - host3: docker exec eye nslookup -type=a web
    expect: { stdout: "Address: 10.0.1.2" }
  - host3: docker exec eye sh -c 'for i in 1 2 3 4; do wget -qO- http://web | grep title; done'
    expect: { stdout: "Welcome to nginx!" }
  - host3: docker exec eye wget -qO- http://192.168.65.13:8080
    expect: { stdout: "Welcome to nginx!" }
  - router: wget -qO- http://192.168.65.11:8080
    expect: { stdout: "Welcome to nginx!" }
  - router: wget -qO- http://192.168.65.12:8080
    expect: { stdout: "Welcome to nginx!" }
  - router: wget -qO- http://192.168.65.13:8080
    expect: { stdout: "Welcome to nginx!" }
  - host3: wget -qO- http://127.0.0.1:8080
    expect: { stdout: "Welcome to nginx!" }
  - host1: docker service update -d --publish-rm 80 --publish-add 9090:80 web
  - wait: 20s
  - router: wget -qO- http://192.168.65.13:9090
    expect: { stdout: "Welcome to nginx!" }
  - router: wget -qO- http://192.168.65.13:8080
    expect: { exit: 1, stderr: refused }
  - host1: docker service rm web
  - wait: 15s
  - router: wget -qO- http://192.168.65.13:9090
    expect: { exit: 1, stderr: refused }
always:
  - unique-addresses
  - derived-state: { within: 60s }
