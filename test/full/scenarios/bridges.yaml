# One host: the default bridge, two networks of one's own, and a container that is on both.
name: bridges
seed: 3
hosts: { host1: {} }
steps:
  - host1: docker network create front
  - host1: docker network create --subnet 10.20.0.0/24 --gateway 10.20.0.254 back
  - host1: docker run -dit --name web --network front busybox
  - host1: docker run -dit --name store --network back --network-alias db busybox
  - host1: docker exec web ping -c 1 -W 1 db
    expect: { exit: 1, stderr: "bad address 'db'" }
  - host1: docker network connect back web
  - host1: docker exec web ping -c 2 db
    title: One foot in each network
    expect: { stdout: "PING db (10.20.0.1)" }
  - host1: docker inspect -f '{{.NetworkSettings.Networks.back.Gateway}}' web
    expect: { stdout: "10.20.0.254" }
  - host1: docker stop -t 1 store
  - host1: docker exec web ping -c 1 -W 1 10.20.0.1
    expect: { exit: 1, stdout: "100% packet loss" }
  - host1: docker start store
  - host1: docker exec web ping -c 1 db
    title: It came back with its name
    expect: { stdout: ", 0% packet loss" }
  - host1: docker rm -f web store
  - host1: docker network rm front back
  - host1: docker network ls --format '{{.Name}}'
    expect: { stdout: "bridge", not: "/front|back/" }
always:
  - unique-addresses
