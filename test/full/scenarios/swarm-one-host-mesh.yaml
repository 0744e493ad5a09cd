name: a swarm of one host answers at virtual addresses and at published ports
seed: 5
hosts: { host1: {} }
underlay: { latency: 200us, bandwidth: 10Gbit }
steps:
  - host1: docker swarm init
  - host1: docker network create -d overlay --attachable ov
  - host1: docker service create -d --no-resolve-image --name web --network ov --publish 8080:80 --replicas 2 nginx
  - host1: docker service ls --format '{{.Replicas}}'
    expect: { stdout: 2/2 }
    within: 20s
  - host1: docker run -d --name eye --network ov busybox sleep 1000
  - host1: docker exec eye nslookup -type=a web
    expect: { stdout: "Address: 10.0.1.2" }
  - host1: docker exec eye wget -qO- http://web
    expect: { stdout: "Welcome to nginx!" }
  - host1: docker exec eye ping -c 1 web
    expect: { stdout: ", 0% packet loss" }
  - router: wget -qO- http://192.168.65.11:8080
    expect: { stdout: "Welcome to nginx!" }
  - host1: wget -qO- http://127.0.0.1:8080
    expect: { stdout: "Welcome to nginx!" }
  - host1: wget -qO- http://192.168.65.11:8080
    expect: { stdout: "Welcome to nginx!" }
  - host1: docker run --rm busybox wget -qO- http://192.168.65.11:8080
    expect: { stdout: "Welcome to nginx!" }
  - host1: docker exec eye wget -qO- http://192.168.65.11:8080
    expect: { stdout: "Welcome to nginx!" }
