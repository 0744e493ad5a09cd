# The same programs as a stack, with an agent on every node. REPOSITORY is empty for imitations.
services:
  proxy:
    image: ${REPOSITORY}nginx
    ports: ["8080:80"]
    volumes: ["./nginx.conf:/etc/nginx/conf.d/default.conf:ro"]
    deploy: { replicas: 2 }
  api:
    image: ${REPOSITORY}node
    command: node /api.cjs
    volumes: ["./api.cjs:/api.cjs:ro"]
    deploy: { replicas: 2 }
  worker:
    image: ${REPOSITORY}python
    command: python3 /worker.py
    volumes: ["./worker.py:/worker.py:ro"]
  queue:
    image: ${REPOSITORY}redis
  db:
    image: ${REPOSITORY}postgres
    environment: { POSTGRES_HOST_AUTH_METHOD: trust, TZ: UTC }
    volumes: ["data:/var/lib/postgresql/data"]
    healthcheck: { test: [CMD, pg_isready, -h, localhost], interval: 5s }
    deploy: { placement: { constraints: [node.hostname == host5] } }
  agent:
    image: ${REPOSITORY}busybox
    command: sleep 100000
    deploy: { mode: global }
volumes:
  data:
