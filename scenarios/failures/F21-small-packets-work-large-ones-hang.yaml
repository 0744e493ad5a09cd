# F21: small packets work, large ones hang (moby/libnetwork#2661)
#
# Symptom: ping and short responses work; long pages, TLS and pulls hang.
# Cause: the overlay assumes a path MTU of 1500. The real one is smaller, and no ICMP error tells the sender.
name: F21 small packets work, large ones hang
hosts: { host1: {}, host2: {} }
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -dit --name client --network ov busybox
  - host2: docker run -d --name server --network ov nginx
  - host2: docker exec server sh -c 'seq 2000 > /usr/share/nginx/html/long.txt'
  - host1: docker exec client ping -c 1 -s 1400 server
    title: Large packets pass
    within: 5s
  - fault: { mtu: 1420, id: narrow }
    title: The path MTU between the hosts shrinks
  - host1: docker exec client ping -c 1 -W 1 -s 100 server
    title: A small ping works
  - host1: docker exec client ping -c 1 -W 1 -s 1400 server
    title: A large ping is lost, without an error
    expect: { exit: 1 }
  - host1: docker exec client wget -q -T 5 -O - http://server
    title: A short page loads
    expect: { stdout: Welcome to nginx }
  - host1: docker exec client wget -q -T 5 -O - http://server/long.txt
    title: A long page hangs
    expect: { exit: 1 }
  - lift: narrow
    title: The path MTU is restored
  - host1: docker exec client sh -c 'wget -q -O - http://server/long.txt | wc -l'
    expect: { stdout: '2000' }
