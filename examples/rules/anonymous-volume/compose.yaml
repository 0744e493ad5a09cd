services:
  db:
    image: redis:7
    restart: always
    ports: ["6379:6379"]
    command: redis-server --appendonly yes
