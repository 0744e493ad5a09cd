# A10: the address that somebody wrote down (kubernetes-sigs/kind#148)
#
# Symptom: after a reboot, or a restart of two containers, a program connects to the wrong container or to none.
# Cause: a container gets the lowest free address when it starts, so addresses depend on the start order.
name: A10 the address that was written down
hosts: { host1: {} }
steps:
  - host1: docker network create cluster
  - host1: docker run -d --name control --network cluster nginx
  - host1: docker run -dit --name worker --network cluster busybox
  - host1: docker exec control hostname -i
    save: address
  - host1: docker exec worker sh -c 'echo ${address} > /server; wget -qO- http://$(cat /server)'
    title: The worker stores its server's address
    expect: { stdout: Welcome to nginx }
  - host1: docker stop -t 0 control worker
  - host1: docker start worker control
    title: This time the worker starts first,
  - host1: docker exec worker sh -c 'wget -qO- http://$(cat /server)'
    title: and connects to itself
    expect: { exit: 1, stderr: refused }
  - host1: docker exec worker wget -qO- http://control
    title: Connecting by name works
    expect: { stdout: Welcome to nginx }
