# F20: UDP does not get through, and a host comes and goes (moby/moby#33721)
#
# Symptom: the log repeats "joined" and "failed" for one host, and its names come and go.
# Cause: hosts probe each other over UDP. If UDP is lost but TCP is not, a host is declared dead, refutes that, and is
# declared dead again. Its names are dropped each time.
name: F20 the flapping member
hosts: { host1: {}, host2: {}, host3: {} }
behaviour: { faithful: [probes-by-datagram-alone] }
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -dit --name client --network ov busybox
  - host2: docker run -dit --name db --network ov busybox
  - wait: 5s
  - fault: { drop: all, protocol: udp, port: 7946, to: [host2], for: 300s }
    title: A firewall blocks UDP to host2
  - wait: 360s
sometimes:
  - { event: MemberStateChanged, about: dead, times: 4 }
