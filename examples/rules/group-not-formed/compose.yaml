services:
  a:
    image: redis:7
    restart: always
    command: redis-server --appendonly yes --appendfsync always --replicaof b 6379
    ports: ["7001:6379"]
  b:
    image: redis:7
    restart: always
    command: redis-server --replicaof a 6379 --appendonly yes --appendfsync always
    ports: ["7002:6379"]
    depends_on: [a]
  setup:
    image: redis:7
    command: sh -c 'sleep 1; redis-cli -h a replicaof no one'
    depends_on: [b]
