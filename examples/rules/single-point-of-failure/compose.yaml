services:
  a:
    image: redis:7
    restart: always
    command: redis-server
    ports: ["7001:6379"]
  b:
    image: redis:7
    restart: always
    command: redis-server --replicaof a 6379
    ports: ["7002:6379"]
    depends_on: [a]
  coordinator:
    image: redis:7
    restart: always
  agent:
    image: redis:7
    restart: always
    command:
      - sh
      - -c
      - |
        while sleep 1; do
          if redis-cli -h coordinator ping; then
            redis-cli -h a replicaof no one
          else
            redis-cli -h a replicaof 127.0.0.1 1
          fi
        done
    depends_on: [a, coordinator]
