# A3: a port that nobody has, and nobody can get (moby/libnetwork#1790, moby/moby#20486)
#
# Symptom: "port is already allocated", although no container publishes the port. Removing all containers does not
# help.
# Cause: the host lost power while a container was starting. The port allocation was stored, but not yet its owner.
# The engine restores the allocation at start-up, and no container ever releases it.
name: A3 a port that nobody has
hosts: { host1: {} }
behaviour: { faithful: [half-started-ports-stay] }
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -d --name web --network ov -p 8080:80 nginx
    background: true
    expect: { exit: 125, stderr: Cannot connect to the Docker daemon }
  - fault: { power-loss: host1, for: 1s }
    title: The power fails while the container starts
  - wait: 2s
  - host1: docker rm web
  - host1: docker ps -aq
    title: No container exists,
    expect: { stdout: /^$/ }
  - host1: docker run -d --name next -p 8080:80 nginx
    title: but the port is allocated
    expect: { exit: 125, stderr: port is already allocated }
