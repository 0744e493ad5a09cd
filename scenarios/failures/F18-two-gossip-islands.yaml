# F18: two gossip islands (moby/moby#33346, moby/libnetwork#2134)
#
# Symptom: after Docker restarts on the manager, its containers and those on the workers cannot find each other,
# although all hosts are connected.
# Cause: a manager that shuts down leaves the gossip cluster, and the workers forget it. After the restart its only
# gossip seed is itself, and workers do not rejoin on their own.
# hosts differ in the end: the islands stay apart: that is the bug
name: F18 two gossip islands
hosts: { host1: {}, host2: {}, host3: {} }
behaviour: { faithful: [islands] }
swarm: { managers: 1 }
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -dit --name web1 --restart always --network ov busybox
  - host2: docker run -dit --name web2 --network ov busybox
  - host3: docker run -dit --name web3 --network ov busybox
  - host2: docker exec web2 ping -c 1 web1
    within: 10s
  - host1: systemctl restart docker
    title: Docker is restarted on the manager
  - wait: 180s
  - host2: docker exec web2 ping -c 1 web3
    title: Three minutes later workers know each other,
  - host2: docker exec web2 ping -c 1 web1
    title: but not the manager's containers,
    expect: { exit: 1, stderr: bad address }
  - host1: docker exec web1 ping -c 1 web3
    title: nor does the manager know theirs
    expect: { exit: 1, stderr: bad address }
  - host1: docker node ls --format '{{.Hostname}} {{.Status}}'
    title: Swarm reports nothing
    expect: { not: Down }
