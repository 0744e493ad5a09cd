# A2: the firewall that was wiped (moby/moby#15254)
#
# Symptom: after a host's firewall is reconfigured, published ports still answer, but containers cannot reach the
# internet. Docker reports nothing.
# Cause: Docker's iptables rules share the tables with the host's. A firewall tool flushes them before it writes its
# own. Docker does not notice, and restores them only when it starts.
name: A2 the firewall that was wiped
hosts: { host1: {}, host2: {} }
steps:
  - host1: docker run -d --name web --restart always -p 8080:80 nginx
  - host1: docker run -dit --name app --restart always busybox
  - host2: docker run -d --name shop -p 80:80 nginx
  - host1: docker exec app wget -T 2 -qO- http://192.168.65.12
  - host1: iptables -F
    title: The firewall is flushed
  - host1: iptables -t nat -F
  - router: wget -T 2 -qO- http://192.168.65.11:8080
    title: The published port answers through Docker's proxy
    expect: { stdout: Welcome to nginx }
  - host1: docker exec app wget -T 2 -qO- http://192.168.65.12
    title: Containers cannot reach the outside
    expect: { exit: 1, stderr: timed out }
  - fault: { power-loss: host1, for: 1s }
    title: The host reboots, and Docker restores its rules
  - host1: docker exec app wget -T 2 -qO- http://192.168.65.12
    within: 60s
    expect: { stdout: Welcome to nginx }
