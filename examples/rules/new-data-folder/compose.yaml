services:
  db:
    image: redis:7
    restart: always
    ports: ["6379:6379"]
    command: sh -c 'mkdir -p $$HOSTNAME && cd $$HOSTNAME && exec redis-server --appendonly yes'
    volumes: [data:/data]
volumes:
  data: {}
