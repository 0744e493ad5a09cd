# Five real programs: nginx in front of an API for Node.js, which uses PostgreSQL and hands jobs through Redis to a
# worker in Python.
name: five
services:
  proxy:
    image: test/nginx
    restart: always
    ports: ["8080:80"]
    volumes: ["./nginx.conf:/etc/nginx/conf.d/default.conf:ro"]
    depends_on: [api]
  api:
    image: test/node
    command: node /api.cjs
    restart: always
    volumes: ["./api.cjs:/api.cjs:ro"]
    depends_on:
      db: { condition: service_healthy }
      queue: { condition: service_started }
  worker:
    image: test/python
    command: python3 /worker.py
    restart: always
    volumes: ["./worker.py:/worker.py:ro"]
    depends_on: [queue]
  queue:
    image: test/redis
    restart: always
  db:
    image: test/postgres
    restart: always
    environment: { POSTGRES_HOST_AUTH_METHOD: trust, TZ: UTC }
    healthcheck: { test: [CMD, pg_isready, -h, localhost], interval: 5s }
