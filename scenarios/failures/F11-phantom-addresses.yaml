# F11: phantom addresses in a service's DNS (moby/moby#38575)
#
# Symptom: a service was switched to DNS round robin. Its name still resolves to the old virtual address too, so some
# requests fail.
# Cause: a host removes that DNS record with the service's last task. A rolling update never removes the last one.
# hosts differ in the end: the old address stays in the answers: that is the bug
name: F11 phantom addresses
hosts: { host1: {}, host2: {} }
behaviour: { faithful: [old-service-names-stay] }
swarm: { managers: 1 }
steps:
  - host1: docker network create -d overlay --attachable --subnet 10.9.0.0/24 ov
  - host1: docker service create -d --no-resolve-image --name web --network ov --replicas 3 nginx
  - host2: docker run -dit --name client --network ov busybox
  - host1: docker service inspect --format '{{(index .Endpoint.VirtualIPs 0).Addr}}' web
    expect: { stdout: 10.9.0.2/24 }
  - host2: docker exec client wget -q -T 2 -O - http://web
    expect: { stdout: Welcome to nginx }
    within: 20s
  - host1: docker service update -d --endpoint-mode dnsrr web
    title: The service is switched to dnsrr
  - wait: 120s
  - host2: docker exec client nslookup tasks.web
    title: Three tasks run
  - host2: docker exec client nslookup web
    title: The name resolves to them, and to the old virtual address,
    expect: { stdout: "/Address: 10\\.9\\.0\\.2\\s/" }
  - host2: docker exec client wget -q -T 2 -O - http://10.9.0.2
    title: which does not answer
    expect: { exit: 1 }
