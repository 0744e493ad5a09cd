# Redis and Sentinel rewrite their configuration at a failover, so each works on a copy in its volume.
x-redis: &redis
  image: redis:7
  restart: unless-stopped
  configs: [redis.conf]
  command: sh -c '[ -f redis.conf ] || (cat /redis.conf; echo "$$ROLE") >redis.conf; exec redis-server redis.conf'
x-replica: &replica
  <<: *redis
  environment: { ROLE: replicaof 172.30.0.101 6379 }
x-sentinel: &sentinel
  <<: *redis
  configs: [sentinel.conf]
  command: sh -c '[ -f sentinel.conf ] || cat /sentinel.conf >sentinel.conf; exec redis-sentinel sentinel.conf'

services:
  redis1:
    <<: *redis
    volumes: ["redis1:/data"]
    networks: { default: { ipv4_address: 172.30.0.101 } }
  redis2:
    <<: *replica
    volumes: ["redis2:/data"]
    networks: { default: { ipv4_address: 172.30.0.102 } }
  redis3:
    <<: *replica
    volumes: ["redis3:/data"]
    networks: { default: { ipv4_address: 172.30.0.103 } }
  sentinel1:
    <<: *sentinel
    volumes: ["sentinel1:/data"]
    networks: { default: { ipv4_address: 172.30.0.111 } }
  sentinel2:
    <<: *sentinel
    volumes: ["sentinel2:/data"]
    networks: { default: { ipv4_address: 172.30.0.112 } }
  sentinel3:
    <<: *sentinel
    volumes: ["sentinel3:/data"]
    networks: { default: { ipv4_address: 172.30.0.113 } }

configs:
  redis.conf: { file: redis.conf }
  sentinel.conf: { file: sentinel.conf }
networks:
  default: { ipam: { config: [{ subnet: 172.30.0.0/24 }] } }
volumes: { redis1: {}, redis2: {}, redis3: {}, sentinel1: {}, sentinel2: {}, sentinel3: {} }
