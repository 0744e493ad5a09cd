# A live lab of three hosts, with each process in its own container.
#   docker compose -f deploy/lab.yml up -d                     starts the lab, or resumes it
#   docker -H tcp://127.0.0.1:23751 ps                         host1; host2 and host3 have the next two ports
#   docker compose -f deploy/lab.yml logs console              the address of the console, with its token
#   docker compose -f deploy/lab.yml run --rm netreel status   a netreel command; it can write files only to a mount of -v
#   curl http://127.0.0.1:23760/metrics                        the conductor; hosts and overlay have the next four ports
# All containers use the machine's network and listen only on its loopback, where the lab's published ports open, too.
# NETREEL_RUN names the lab (default: lab). LAB_OPTIONS holds further options of `netreel cluster prepare`.

name: netreel-lab

x-container: &container
  image: netreel:0.12.0
  pull_policy: never
  network_mode: host
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-build: &build { context: .., dockerfile: deploy/containers/Containerfile }

# Each container sees the settings of its own account only.
x-command: &command
  <<: *container
  entrypoint: ["sh", "-c", "set -a; . /account/env; exec netreel \"$$@\"", "netreel"]

x-process: &process
  <<: *command
  # Real programs leave orphans, which need a reaper.
  init: true
  # These exit with 143 when Docker stops, so they return with it, and with 0 when the lab has ended.
  restart: on-failure
  # Unhealthy while the process waits for a server or for another process.
  healthcheck: &healthcheck
    test:
      - CMD
      - node
      - -e
      - fetch('http://127.0.0.1:' + process.env.NETREEL_METRICS + '/readyz').then(({ ok }) => process.exit(+!ok))
    interval: 10s
    timeout: 10s
    start_period: 30s
  depends_on: { prepare: { condition: service_completed_successfully } }

x-environment: &environment
  NETREEL_RUN: ${NETREEL_RUN:-lab}
  NETREEL_PATIENCE: forever
  NETREEL_LOG: info
  NETREEL_IMAGE_STORE: /images

x-server: &server
  network_mode: host
  # The servers and the console exit with 0 when Docker stops, so on-failure would leave them down.
  restart: unless-stopped
  depends_on: { accounts: { condition: service_completed_successfully } }

services:
  # Builds the image, and writes the accounts once.
  accounts:
    <<: *container
    build: *build
    network_mode: none
    user: root
    command:
      - sh
      - -ec
      - |
        netreel cluster accounts host1 host2 host3 overlay,router --out /accounts/all \
          --redis redis://127.0.0.1:23779 --nats nats://127.0.0.1:23722 > /dev/null
        cd /accounts
        for name in host1 host2 host3 overlay conductor operator lab-user; do install -m 644 all/$$name.env $$name/env; done
        install -m 644 all/redis-users.conf all/nats-users.conf servers
    volumes:
      - accounts:/accounts/all
      - servers:/accounts/servers
      - host1:/accounts/host1
      - host2:/accounts/host2
      - host3:/accounts/host3
      - overlay:/accounts/overlay
      - conductor:/accounts/conductor
      - operator:/accounts/operator
      - lab-user:/accounts/lab-user

  redis:
    <<: *server
    image: docker.io/library/redis:8.0-bookworm
    command:
      [redis-server, /account/redis-users.conf, --bind, 127.0.0.1, --port, "23779", --dir, /data, --save, "",
       --appendonly, "yes", --appendfsync, always]
    volumes: ["servers:/account:ro", "history:/data"]
    # The check has no account, so a refusal is an answer, too.
    healthcheck: { test: "redis-cli -p 23779 ping 2>&1 | grep -q NOAUTH", interval: 10s, timeout: 5s }

  nats:
    <<: *server
    image: docker.io/library/nats:2.15-alpine
    command: [nats-server, --config, /account/nats-users.conf, --addr, 127.0.0.1, --port, "23722", --http_port, "23723"]
    healthcheck: { test: [CMD, wget, -qO-, "http://127.0.0.1:23723/healthz"], interval: 10s, timeout: 5s }
    volumes: ["servers:/account:ro"]

  prepare:
    <<: *command
    command: cluster prepare ${NETREEL_RUN:-lab} --live --hosts 3 --engine 29 ${LAB_OPTIONS:-}
    environment: *environment
    volumes: ["operator:/account:ro", "images:/images"]
    depends_on: [redis, nats]

  host1:
    <<: *process
    command: cluster host-agent
    environment: { <<: *environment, NETREEL_LISTEN: "tcp://127.0.0.1:23751", NETREEL_METRICS: "23761" }
    volumes: ["host1:/account:ro", "images:/images"]

  host2:
    <<: *process
    command: cluster host-agent
    environment: { <<: *environment, NETREEL_LISTEN: "tcp://127.0.0.1:23752", NETREEL_METRICS: "23762" }
    volumes: ["host2:/account:ro", "images:/images"]

  host3:
    <<: *process
    command: cluster host-agent
    environment: { <<: *environment, NETREEL_LISTEN: "tcp://127.0.0.1:23753", NETREEL_METRICS: "23763" }
    volumes: ["host3:/account:ro", "images:/images"]

  overlay:
    <<: *process
    command: cluster overlay
    environment: { <<: *environment, NETREEL_METRICS: "23764" }
    volumes: ["overlay:/account:ro"]

  conductor:
    <<: *process
    command: cluster conductor
    environment: { <<: *environment, NETREEL_METRICS: "23760" }
    volumes: ["conductor:/account:ro"]

  console:
    <<: *process
    command: console --port 23780
    restart: unless-stopped
    healthcheck:
      <<: *healthcheck
      test: [CMD, node, -e, "fetch('http://127.0.0.1:23780/').then(({ ok }) => process.exit(+!ok))"]
    environment: *environment
    volumes: ["lab-user:/account:ro", "images:/images"]

  netreel:
    <<: *command
    profiles: [tools]
    command: --help
    depends_on: [redis, nats]
    environment: { <<: *environment, NETREEL_PATIENCE: 30s }
    volumes: ["operator:/account:ro", "images:/images"]

volumes:
  history: {}
  images: {}
  accounts: {}
  servers: {}
  host1: {}
  host2: {}
  host3: {}
  overlay: {}
  conductor: {}
  operator: {}
  lab-user: {}
