# F15: two services have one address after a leader change (moby/swarmkit#2468, moby/moby#35675)
#
# Symptom: requests to one service are answered by another.
# Cause: a new leader restored the services from the store, but did not mark their virtual addresses as allocated. It
# gave one of them to the next service.
name: F15 two owners of an address
hosts: { host1: {}, host2: {}, host3: {} }
behaviour: { faithful: [service-addresses-untold] }
swarm: { managers: 3 }
steps:
  - host1: docker network create -d overlay --attachable --subnet 10.9.0.0/24 ov
  - host1: docker service create -d --no-resolve-image --name web --network ov --constraint node.hostname==host2 nginx
  - host2: docker run -dit --name client --network ov busybox
  - host2: docker exec client wget -q -T 2 -O - http://web
    expect: { stdout: Welcome to nginx }
    within: 20s
  - host1: docker service inspect --format '{{(index .Endpoint.VirtualIPs 0).Addr}}' web
    expect: { stdout: 10.9.0.2/24 }
  - fault: { partition: [[host1], [host2, host3]], for: 40s }
    title: The leader is cut off, and another manager leads
  - wait: 80s
  - host2: >-
      docker service create -d --no-resolve-image --name other --network ov --constraint node.hostname==host3
      busybox sh -c 'echo "I am another" > /index.html; httpd -f -h /'
    title: A new service is created
  - host2: docker service ls --filter name=other --format '{{.Replicas}}'
    expect: { stdout: 1/1 }
    within: 60s
  - host2: docker service inspect --format '{{(index .Endpoint.VirtualIPs 0).Addr}}' other
    title: It has the address of the old one
    expect: { stdout: 10.9.0.2/24 }
  - host2: docker exec client wget -q -T 2 -O - http://web
    title: Requests to the old one reach the new one
    expect: { stdout: I am another }
