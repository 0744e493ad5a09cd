# A9: the name of a network decides which way is out (moby/moby#20179)
#
# Symptom: a container on two networks reaches the internet through one of them today, and through the other tomorrow.
# Cause: the default gateway is that of the network whose name sorts first.
name: A9 the name of a network decides
hosts: { host1: {} }
steps:
  - host1: docker network create --subnet 10.1.0.0/24 b-front
  - host1: docker network create --subnet 10.2.0.0/24 c-back
  - host1: docker create -it --name app --network c-back busybox
  - host1: docker network connect b-front app
  - host1: docker start app
  - host1: docker exec app ip route
    title: It was created on one network, but routes through the other
    expect: { stdout: default via 10.1.0.1 }
  - host1: docker network create --subnet 10.3.0.0/24 a-new
  - host1: docker network connect a-new app
    title: It is connected to a third network,
  - host1: docker exec app ip route
    title: and its default route changes
    expect: { stdout: default via 10.3.0.1 }
