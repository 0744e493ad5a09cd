version: "3.8"
services:
  web:
    image: nginx:1.27
    ports: ["80:80", "443:443"]
    volumes: ["./site:/var/www/html:ro", "./nginx.conf:/etc/nginx/conf.d/default.conf:ro"]
    links: [php]
  php:
    image: php:8.2-fpm
    volumes: ["./site:/var/www/html:ro"]
    depends_on:
      db: { condition: service_healthy }
  db:
    image: mariadb:10.11
    restart: always
    environment: { MARIADB_ALLOW_EMPTY_ROOT_PASSWORD: "yes" }
    volumes: ["db:/var/lib/mysql"]
    healthcheck: { test: [CMD, mariadb-admin, ping, -h, 127.0.0.1], interval: 10s, start_period: 30s }
volumes:
  db:
