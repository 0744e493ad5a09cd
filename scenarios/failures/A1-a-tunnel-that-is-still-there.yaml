# A1: a tunnel that is still there (moby/moby#28559, moby/libnetwork#1765)
#
# Symptom: occasionally a container fails to start with "error creating vxlan interface: file exists". It is the first
# container of its network on that host, and another one has just left.
# Cause: removing the last container deletes the network's vxlan device, which takes a moment. The kernel allows one
# device per VXLAN id, and the old one still exists.
name: A1 a tunnel that is still there
hosts: { host1: {}, host2: {} }
behaviour: { faithful: [sandboxes-close-late] }
steps:
  - host1: docker network create -d overlay --attachable ov
  - host2: docker run -d --name web --network ov nginx
  - host1: docker run -dit --name old --network ov busybox
  - host1: docker rm -f old
  - host1: docker run -dit --name new --network ov busybox
    title: The network's last container is removed, and a new one starts
    expect: { exit: 125, stderr: "error creating vxlan interface: file exists" }
  - wait: 1s
  - host1: docker start new
    title: A little later it starts
  - host1: docker exec new wget -T 2 -qO- http://web
    within: 5s
    expect: { stdout: Welcome to nginx }
