# An update that starts the new task of a slot first leaves nothing of the old one behind.
name: an update that starts first ends with as many tasks as before
hosts: { host1: {}, host2: {} }
steps:
  - host1: docker swarm init
  - host1: docker swarm join-token -q worker
    save: token
  - host2: docker swarm join --token ${token} 192.168.65.11:2377
  - each: { host: hosts }
    do:
      - ${host}: docker pull -q nginx:1.24
      - ${host}: docker pull -q nginx:1.25
  - host1: docker service create -d --no-resolve-image --name web --replicas 3 --publish 8080:80
      --update-order start-first --update-delay 2s nginx:1.24
  - host1: docker service ls --format '{{.Replicas}}'
    expect: { stdout: 3/3 }
    within: 20s
  - host1: docker service update -d --no-resolve-image --image nginx:1.25 web
  - repeat: 5
    do:
      - router: wget -qO- http://192.168.65.12:8080
        expect: { stdout: "Welcome to nginx!" }
      - wait: 1s
  - host1: docker service inspect --format '{{.UpdateStatus.State}}' web
    expect: { stdout: completed }
    within: 30s
  - host1: docker service ls --format '{{.Replicas}}'
    expect: { stdout: 3/3 }
  - host1: docker service ps --filter desired-state=running --format '{{.Image}}' web
    expect: { stdout: '/^(nginx:1\.25\n){3}$/' }
