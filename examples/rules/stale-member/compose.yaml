services:
  a:
    image: redis:7
    restart: always
    command: redis-server
    ports: ["7001:6379"]
  b:
    image: redis:7
    restart: always
    command: redis-server --replicaof a 6379 --requirepass sesame
    ports: ["7002:6379"]
    depends_on: [a]
  setup:
    image: redis:7
    command: sh -c 'sleep 1; redis-cli -h a config set requirepass sesame'
    depends_on: [b]
