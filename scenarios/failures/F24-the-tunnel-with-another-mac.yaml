# F24: the tunnel with another MAC (flannel-io/flannel#1795, flannel-io/flannel#1155, k3s-io/k3s#9957)
#
# Symptom: with flannel, a host is unreachable after a boot until flannel is restarted there. Packets arrive at the
# host and are dropped.
# Cause: flannel created its vxlan device and published its MAC. The host's network manager then changed that MAC.
# Peers still send to the old one, and the device drops those frames.
name: F24 the tunnel with another MAC
hosts: { host1: {}, host2: {} }
behaviour: { faithful: [tunnel-ends-told-once] }
steps:
  - each: { host: hosts }
    do:
      - ${host}: docker network create -d flannel flat
  - host1: docker run -dit --name client --network flat busybox
  - host2: docker run -d --name web --restart always --network flat nginx
  - host1: docker exec client ping -c 1 10.244.2.2
  - fault: { power-loss: host2, for: 2s }
    title: host2 boots
  - wait: 5s
  - host2: ip link set dev flannel.1 address 5e:12:34:56:78:9a
    title: and its network manager changes the MAC of flannel's device
  - wait: 60s
  - host1: docker exec client ping -c 1 -W 2 10.244.2.2
    title: host2 cannot be reached,
    expect: { exit: 1 }
  - host2: systemctl restart flanneld
    title: until flannel is restarted
  - host1: docker exec client wget -T 2 -qO- http://10.244.2.2
    expect: { stdout: Welcome to nginx }
