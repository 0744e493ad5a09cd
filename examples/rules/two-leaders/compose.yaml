services:
  a: { image: redis:7 }
  b: { image: redis:7, command: redis-server --replicaof a 6379, depends_on: [a] }
  c: { image: redis:7, command: redis-server --replicaof a 6379, depends_on: [a] }
  client: { image: redis:7, command: sleep 1d, container_name: client }
  agent:
    image: redis:7
    depends_on: [b]
    command: >
      sh -c 'while timeout 1 redis-cli -h a ping; do sleep 1; done;
      redis-cli -h b replicaof no one; redis-cli -h c replicaof b 6379;
      while sleep 1; do timeout 1 redis-cli -h a replicaof b 6379; done'
