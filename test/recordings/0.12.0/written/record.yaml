# read        2 hosts, 2 nodes, 6 networks, 3 images, 4 containers, 1 service
# equal       159 of 159 facts; 9 of 9 overlay addresses, which the swarm assigns
# not visible files and programs
#             the hosts' firewalls, routes and listening sockets, which --with-host reads
#             a provider's firewall

name: incident
began: 2027-01-09T23:27:27.000Z
engine: 29.10.2
coordinator: false
think-time: 10ms
clone:
  unseen:
    - the hosts' firewalls, routes and listening sockets, which --with-host reads
    - a provider's firewall
  changes:
    - { at: 2027-01-09T23:29:30.203Z, from: 2027-01-09T23:29:29.985Z, text: late was created }
    - { at: 2027-01-09T23:29:30.470Z, from: 2027-01-09T23:29:30.255Z, text: late started }
hosts:
  manager:
    address: 10.50.0.12/24
    interfaces: { eth1: 172.30.0.12/24 }
  worker:
    address: 10.50.0.13/24
images: any
steps:
  - worker: docker pull -q nginx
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
  - at: 120.674s
    phase: recording
  - at: 120.674s
    title: recorded state
    wait: 20ms
  - at: 122.985s
    title: real addresses
    manager: |-
      mkdir -p /etc/docker; cat > /etc/docker/reservations <<'END_OF_FILE'
      service:web {"addresses":{"10.0.0.4":"","10.0.1.2":""}}
      host: {"addresses":{"10.0.0.254":"","10.0.1.254":""}}
      END_OF_FILE
  - at: 122.985s
    title: real addresses
    worker: |-
      mkdir -p /etc/docker; cat > /etc/docker/reservations <<'END_OF_FILE'
      host: {"addresses":{"10.0.0.253":"","10.0.1.253":""}}
      END_OF_FILE
  - at: 122.985s
    worker: docker create --name late --network shop nginx
  - at: 123.203s
    title: recorded state
    wait: 20ms
  - at: 123.255s
    title: real addresses
    manager: |-
      mkdir -p /etc/docker; cat > /etc/docker/reservations <<'END_OF_FILE'
      worker/late {"addresses":{"10.0.1.9":""},"host":"worker"}
      service:web {"addresses":{"10.0.0.4":"","10.0.1.2":""}}
      host: {"addresses":{"10.0.0.254":"","10.0.1.254":""}}
      END_OF_FILE
  - at: 123.255s
    title: real addresses
    worker: |-
      mkdir -p /etc/docker; cat > /etc/docker/reservations <<'END_OF_FILE'
      late {"addresses":{"10.0.1.9":""}}
      host: {"addresses":{"10.0.0.253":"","10.0.1.253":""}}
      END_OF_FILE
  - at: 123.255s
    worker: docker start late
  - at: 123.47s
    title: recorded state
    wait: 20ms
  - at: 131.343s
    title: End of the recording
    wait: 5s
