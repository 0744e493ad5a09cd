x-database: &database
  env_file: [database.env, { path: local.env, required: false }]

services:
  api:
    <<: *database
    image: python:3.11
    command: python /api.py
    configs: [{ source: api, target: /api.py }]
    ports: ["5000:5000", "5678:5678"]
    healthcheck:
      test: python -c "import urllib.request as u; u.urlopen('http://localhost:5000/v1/items')"
      interval: 30s
    depends_on:
      migrate: { condition: service_completed_successfully }
  migrate:
    <<: *database
    image: postgres:15
    entrypoint: [psql, -v, ON_ERROR_STOP=1, -c, "CREATE TABLE items AS SELECT 'a pen' AS name"]
    depends_on:
      db: { condition: service_healthy }
  db:
    image: postgres:15
    environment: { POSTGRES_HOST_AUTH_METHOD: trust, TZ: UTC }
    healthcheck: { test: pg_isready -h 127.0.0.1, interval: 10s }
configs:
  api: { file: api.py }
