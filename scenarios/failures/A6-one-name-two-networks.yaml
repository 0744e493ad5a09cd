# A6: two networks of one name (moby/moby#20648, docker/cli#614)
#
# Symptom: after two concurrent deployments no container starts, because the network's name is ambiguous.
# Cause: Docker checks that a name is free before it creates the network, without a lock. Both deployments found it
# free.
name: A6 one name, two networks
hosts: { host1: {} }
behaviour: { faithful: [names-checked-early] }
steps:
  - together:
      - host1: docker network create shop
      - host1: docker network create shop
    title: Two deployments create the same network
  - host1: docker network ls --filter name=shop --format '{{.Name}}'
    expect: { stdout: /^shop\nshop\n$/ }
  - host1: docker run -d --name web --network shop nginx
    title: No container can join it
    expect: { exit: 125, stderr: network shop is ambiguous (2 matches found on name) }
