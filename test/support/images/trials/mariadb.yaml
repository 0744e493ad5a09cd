# Four clients count up one row while a replica follows over a lossy overlay. Then the primary's host loses its power:
# InnoDB and the binary log recover every answered commit.
hosts: 3
swarm: true
images: real
vars:
  sql: docker exec client mariadb -N
steps:
  - host1: docker network create -d overlay --attachable net
  - host1: >-
      docker run -d --name primary --restart always --network net test/mariadb
      --server-id=1 --log-bin=log --sync-binlog=1
  - host2: docker run -d --name replica --network net test/mariadb --server-id=2
  - host3: docker run -d --name client --network net test/mariadb sleep infinity
  - host3: ${sql} -h replica -e 'select 1'
    within: 120s
  - host3: ${sql} -h primary -e 'create database shop; create table shop.counter (n int); insert shop.counter value (0)'
    within: 120s
  - host3: >-
      ${sql} -h replica
      -e "change master to master_host='primary', master_user='root', master_connect_retry=2; start slave"
  - fault: { loss: 2% }
  - host3: >-
      docker exec client mariadb-slap -h primary --create-schema=shop --concurrency=4 --number-of-queries=100
      --query='update counter set n = n + 1'
  - fault: { power-loss: host1, for: 3s }
  - host3: ${sql} -h primary -e 'select n from shop.counter'
    expect: { stdout: "100" }
    within: 120s
  - host3: ${sql} -h primary -e 'update shop.counter set n = n + 1'
  - host3: ${sql} -h replica -e 'select n from shop.counter'
    expect: { stdout: "101" }
    within: 180s
