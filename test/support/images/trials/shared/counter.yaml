# Four clients count up a service that copies each increment to its backup over a lossy overlay. Then the service's host
# loses its power, and every answered increment is still there.
vars: { image: "" }
hosts: 3
steps:
  - host1: docker network create -d overlay --attachable net
  - fault: { loss: 3%, plane: data }
  - host1: docker run -d --name main --restart always --network net -e BACKUP=backup ${image}
  - host2: docker run -d --name backup --network net ${image}
  - host3: docker run -dit --name client --network net netreel/simulated/busybox
  - host3: docker exec client sh -c 'wget -qO- http://main/count && wget -qO- http://backup/count'
    within: 60s
  - host3: docker exec client sh -c 'for c in 1 2 3 4; do for n in $(seq 10); do wget -qO- http://main/add; done & done; wait'
  - fault: { power-loss: host1, for: 2s }
  - host3: docker exec client wget -T 2 -qO- http://main/count
    expect: { stdout: "/^40 /" }
    within: 120s
  - host3: docker exec client wget -qO- http://backup/count
    expect: { stdout: "/^40 /" }
  - host2: docker stop backup && docker logs backup
    expect: { stdout: stopped }
