services:
  proxy:
    image: nginx:1.27
    ports: ["80:80"]
    volumes:
      - { type: bind, source: ./nginx.conf, target: /etc/nginx/conf.d/default.conf, read_only: true }
    networks: [front]
    depends_on: [backend]
  backend:
    build: backend
    secrets: [db-user]
    networks: [front, back]
    depends_on:
      db: { condition: service_healthy }
  db:
    image: postgres:15
    restart: always
    environment: [POSTGRES_HOST_AUTH_METHOD=trust, TZ=UTC]
    volumes: ["db-data:/var/lib/postgresql/data"]
    networks: [back]
    expose: [5432]
    healthcheck: { test: [CMD, pg_isready], interval: 10s, timeout: 5s, retries: 5 }
networks:
  front:
  back: { internal: true }
volumes:
  db-data:
secrets:
  db-user: { file: db-user.txt }
