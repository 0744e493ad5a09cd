services:
  a:
    image: redis:7
    restart: always
    command: redis-server --appendonly yes --appendfsync always
    ports: ["7001:6379"]
  b:
    image: redis:7
    restart: always
    command: redis-server --replicaof a 6379
    ports: ["7002:6379"]
    depends_on: [a]
