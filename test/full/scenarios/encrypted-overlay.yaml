name: an encrypted overlay carries large packets over hosts, sealed
seed: 3
hosts: { host1: {}, host2: {} }
underlay: { latency: 200us, bandwidth: 10Gbit }
steps:
  - host1: docker network create -d overlay --attachable --opt encrypted sealed
  - host1: docker run -d --name one --network sealed busybox sleep 100000
  - host2: docker run -d --name two --network sealed busybox sleep 100000
  - wait: 1s
  - host1: docker exec one cat /sys/class/net/eth0/mtu
    expect: { stdout: "1424" }
  - host1: tcpdump -nn -i eth0 -c 4 esp
    background: true
    expect: { stdout: "192.168.65.11 > 192.168.65.12: ESP(spi=" }
  - host1: docker exec one ping -c 2 -s 1396 two
    expect: { stdout: ", 0% packet loss" }
  - host2: docker exec two ping -c 1 one
    expect: { stdout: ", 0% packet loss" }
