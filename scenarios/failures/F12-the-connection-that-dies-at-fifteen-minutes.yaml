# F12: the connection that dies at fifteen minutes (moby/moby#31208)
#
# Symptom: a program keeps a connection to its database open. After 15 idle minutes its next query fails, although
# both ends are healthy and the database still counts the connection.
# Cause: the service's name resolves to a virtual address. IPVS maps each connection to a task, and drops that entry
# after 900 s without a packet.
name: F12 the connection that dies at fifteen minutes
hosts: { host1: {}, host2: {} }
step-limit: 1000s
swarm: { managers: 1 }
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker service create -d --no-resolve-image --name db --network ov --constraint node.hostname==host2
      busybox nc -ll -p 5432 -e cat
  - host1: docker run -dit --name app --network ov busybox
  - host1: docker exec app sh -c 'echo one | nc -w 1 db 5432'
    expect: { stdout: one }
    within: 30s
  - host1: docker exec app sh -c '(echo one; sleep 890; echo two; sleep 1) | nc -w 9 db 5432'
    title: A pause of 890 s does no harm
    expect: { stdout: "/one\ntwo/" }
  - host1: docker exec app sh -c '(echo one; sleep 910; echo two; sleep 60) | nc -w 9 db 5432'
    title: After 910 s the query is answered with a reset
    expect: { exit: 1, stdout: one, not: two, stderr: reset by peer }
  - host2: docker ps -q --filter name=db
    save: db
  - host2: docker exec ${db} netstat -tn
    title: The database keeps its end open
    expect: { stdout: ESTABLISHED }
