# A11: the alias that nobody has any more (moby/moby#38575, moby/moby#44009)
#
# Symptom: after a service's aliases are changed, the new one does not resolve. The old one does, even after the
# service is removed.
# Cause: DNS adds a service's names with its first task and removes them with its last, using the aliases of those two
# tasks. A rolling update of several tasks never removes the last one.
name: A11 the alias that nobody has
hosts: { host1: {} }
behaviour: { faithful: [old-service-names-stay] }
swarm: { managers: 1 }
steps:
  - host1: docker network create -d overlay --attachable --subnet 10.9.0.0/24 ov
  - host1: docker service create -q --no-resolve-image --name api --replicas 2 --network name=ov,alias=www nginx
  - host1: docker run -dit --name client --network ov busybox
  - host1: docker exec client ping -c 1 www
    expect: { stdout: 10.9.0.2 }
  - host1: docker service update -q --no-resolve-image --network-rm ov --network-add name=ov,alias=web api
    title: The alias is changed to web
  - host1: docker exec client ping -c 1 web
    title: The new alias does not resolve,
    expect: { exit: 1, stderr: bad address }
  - host1: docker service rm api
  - wait: 30s
  - host1: docker exec client nslookup www
    title: and the old one resolves to an unused address
    expect: { stdout: 10.9.0.2 }
