# One run with each process in its own container: three hosts, the overlay and the conductor, over NATS and Redis.
#   docker compose up               runs tour.yaml to its verdict; the history stays in the volume
#   docker compose run netreel ls   a netreel command, on that history
# NETREEL_RUN names the run (default: compose). A finished run is not repeated: give each run a new name.

x-container: &container
  image: netreel:0.12.0
  pull_policy: never
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-build: &build { context: ., dockerfile: deploy/containers/Containerfile }

x-process: &process
  <<: *container
  restart: on-failure
  # Unhealthy while the process waits for a server or for another process.
  healthcheck:
    test: ["CMD", "node", "-e", "fetch('http://127.0.0.1:9464/readyz').then(({ ok }) => process.exit(ok ? 0 : 1))"]
    interval: 10s
    timeout: 10s
    start_period: 30s
  depends_on:
    prepare: { condition: service_completed_successfully }
    nats: { condition: service_started }

x-environment: &environment
  NETREEL_RUN: ${NETREEL_RUN:-compose}
  NETREEL_REDIS: redis://redis:6379
  NETREEL_NATS: nats://nats:4222
  NETREEL_PATIENCE: forever
  NETREEL_METRICS: 0.0.0.0:9464
  NETREEL_LOG: info

services:
  redis:
    image: docker.io/library/redis:8.0-bookworm
    command: ["redis-server", "--appendonly", "yes", "--appendfsync", "always", "--save", ""]
    volumes: ["history:/data"]
    healthcheck: { test: ["CMD", "redis-cli", "ping"], interval: 2s, timeout: 2s, retries: 30 }
    restart: unless-stopped

  nats:
    image: docker.io/library/nats:2.15-alpine
    command: ["nats-server", "--http_port", "8222"]
    healthcheck: { test: ["CMD", "wget", "-qO-", "http://127.0.0.1:8222/healthz"], interval: 10s, timeout: 5s }
    restart: unless-stopped

  # Builds the image, and stores the scenario in Redis for the others.
  prepare:
    <<: *container
    build: *build
    command: ["netreel", "cluster", "prepare", "${NETREEL_RUN:-compose}", "tour.yaml"]
    environment: { NETREEL_REDIS: "redis://redis:6379" }
    depends_on: { redis: { condition: service_healthy } }

  host1:
    <<: *process
    command: ["netreel", "cluster", "host-agent"]
    environment: { <<: *environment, NETREEL_NODES: host1 }

  host2:
    <<: *process
    command: ["netreel", "cluster", "host-agent"]
    environment: { <<: *environment, NETREEL_NODES: host2 }

  host3:
    <<: *process
    command: ["netreel", "cluster", "host-agent"]
    environment: { <<: *environment, NETREEL_NODES: host3 }

  overlay:
    <<: *process
    command: ["netreel", "cluster", "overlay"]
    environment: { <<: *environment, NETREEL_NODES: "overlay,router" }

  conductor:
    <<: *process
    command: ["netreel", "cluster", "conductor"]
    environment: { <<: *environment }
    # Bounded, because Docker also restarts after status 1, a failed check.
    restart: on-failure:5

  netreel:
    <<: *container
    build: *build
    profiles: [tools]
    entrypoint: ["netreel"]
    command: ["--help"]
    environment: { NETREEL_JOURNAL: "redis://redis:6379" }
    depends_on: { redis: { condition: service_healthy } }

volumes:
  history: {}
