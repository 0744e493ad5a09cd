# read        2 hosts, 2 nodes, 6 networks, 3 images, 3 containers, 1 service
# equal       76 of 76 facts; 4 of 4 overlay addresses, which the swarm assigns
# not visible files and programs
#             the hosts' firewalls, routes and listening sockets, which --with-host reads
#             a provider's firewall
# traffic     manager/app to tcp://cache:6379 at 1/s: 100% answered

name: clone
engine: 29.10.2
coordinator: false
think-time: 10ms
clone:
  read-at: 2027-01-09T23:29:22Z
  unseen:
    - the hosts' firewalls, routes and listening sockets, which --with-host reads
    - a provider's firewall
  evidence:
    connections:
      - { from: manager/app, target: cache:6379, source: setting, key: CACHE_URL, unconfirmed: true }
    troubles: []
    unchecked:
      - no log was read; --with-logs finds the connections that fail in them
hosts:
  manager:
    address: 10.50.0.12/24
    interfaces: { eth1: 172.30.0.12/24 }
  worker:
    address: 10.50.0.13/24
images: any
steps:
  - title: real addresses
    manager: |-
      mkdir -p /etc/docker; cat > /etc/docker/reservations <<'END_OF_FILE'
      app {"addresses":{"10.0.1.8":""}}
      admin {"addresses":{"172.17.0.2":""}}
      worker/cache {"addresses":{"10.0.1.7":""},"host":"worker"}
      task:web.1 {"addresses":{"10.0.0.5":"","10.0.1.3":""},"host":"manager"}
      task:web.2 {"addresses":{"10.0.0.6":"","10.0.1.4":""},"host":"worker"}
      service:web {"addresses":{"10.0.0.4":"","10.0.1.2":""}}
      host: {"addresses":{"10.0.0.254":"","10.0.1.254":""}}
      END_OF_FILE
  - title: real addresses
    worker: |-
      mkdir -p /etc/docker; cat > /etc/docker/reservations <<'END_OF_FILE'
      cache {"addresses":{"10.0.1.7":""}}
      task:web.2 {"addresses":{"10.0.0.6":"","10.0.1.4":""},"host":"worker"}
      host: {"addresses":{"10.0.0.253":"","10.0.1.253":""}}
      END_OF_FILE
  - manager: docker network create --subnet 172.18.0.0/16 --gateway 172.18.0.1 --opt com.docker.network.bridge.enable_icc=false --opt com.docker.network.bridge.enable_ip_masquerade=true --opt com.docker.network.bridge.name=docker_gwbridge docker_gwbridge
  - worker: docker network create --subnet 172.18.0.0/16 --gateway 172.18.0.1 --opt com.docker.network.bridge.enable_icc=false --opt com.docker.network.bridge.enable_ip_masquerade=true --opt com.docker.network.bridge.name=docker_gwbridge docker_gwbridge
  - manager: docker swarm init --advertise-addr eth0
  - manager: docker info --format '{{.Swarm.NodeAddr}}'
    save: manager
  - manager: docker swarm join-token -q worker
    save: token
  - worker: docker swarm join --token ${token} ${manager}:2377
  - manager: docker network create --driver overlay --attachable --subnet 10.0.1.0/24 --gateway 10.0.1.1 shop
  - manager: docker service create -d --no-resolve-image --name web --network shop --replicas 2 --publish published=8080,target=80,protocol=tcp,mode=ingress nginx
  - wait: 1s
  - manager: docker run -d --name admin --publish 172.30.0.12:9000:80 nginx
  - worker: docker run -d --name cache --network shop redis
  - manager: docker run -d --name app --network shop --env CACHE_URL=redis://cache:6379 busybox sleep 1d
  - wait: 30s
  - manager: rm -f /etc/docker/reservations
  - worker: rm -f /etc/docker/reservations
  - workload: { name: app-to-cache, from: manager/app, to: tcp://cache:6379, rate: 1/s, for: 1m }
always:
  - unique-addresses
  - tables-agree: { within: 60s }
