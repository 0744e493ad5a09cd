services:
  db:
    image: redis:7
    restart: always
    ports: ["6379:6379"]
    working_dir: /srv/db
    command: redis-server --appendonly yes
    volumes: [data:/srv/db]
volumes:
  data: {}
