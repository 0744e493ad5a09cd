# musl's resolver finds a server on another host by Docker's DNS, and busybox reads the interfaces and pings it.
hosts: 2
swarm: true
images: real
steps:
  - host1: docker network create -d overlay --attachable --subnet 10.9.0.0/24 net
  - host1: docker run -d --name echo --network net test/musl
  - host2: docker run -dit --name box --network net --ip 10.9.0.77 test/musl
  - host2: docker exec box ping -c 2 echo
    expect: { stdout: 2 packets received }
    within: 10s
  - host2: docker exec box sh -c 'ip address; ip route; ip neigh'
    expect: { stdout: "/inet 10.9.0.77.24[^]*default via[^]*lladdr/" }
  - host2: docker exec box ifconfig eth0
    expect: { stdout: "/addr:10.9.0.77[^]*MTU:1450/" }
  - fault: { loss: 5%, plane: data }
  - host2: docker exec box musl-echo echo hello
    expect: { stdout: hello }
