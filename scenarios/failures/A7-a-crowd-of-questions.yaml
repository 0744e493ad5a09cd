# A7: a crowd of questions for the names of the world (moby/moby#22185, moby/libnetwork#2082)
#
# Symptom: the upstream DNS server is slow. Most programs do not notice, but in a busy container lookups fail at
# random.
# Cause: Docker's embedded DNS server forwards at most 1,024 queries at a time, and drops further ones without a
# reply.
name: A7 a crowd of questions
hosts: { host1: {} }
steps:
  - host1: docker network create net
  - host1: docker run -dit --name quiet --network net busybox
  - host1: docker run -dit --name busy --network net busybox
  - fault: { delay: 3s, protocol: udp, port: 53, from: router }
    title: The upstream server takes three seconds
  - host1: docker exec busy nslookup -type=a no.such.host
    title: A single query gets its answer, here NXDOMAIN
    expect: { exit: 1, stdout: NXDOMAIN }
  - host1: docker exec busy sh -c 'for n in $(seq 1100); do nslookup -type=a no.such.host & sleep 0.001; done > /tmp/answers 2>&1; wait; grep -c "timed out" /tmp/answers'
    title: Of 1,100 queries within a second, more than seventy get none
    expect: { stdout: "/^7\\d\\b/" }
  - host1: docker exec busy nslookup -type=a quiet
    title: Container names still resolve
