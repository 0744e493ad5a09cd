# A client on another host inserts rows, and the server's host loses its power: InnoDB recovers the answered commit.
hosts: 2
swarm: true
images: real
vars:
  sql: docker exec client mysql --connect-timeout=2 -N -u root -h db -e
steps:
  - host1: docker network create -d overlay --attachable net
  - host1: docker run -d --name db --restart always --network net test/mysql
  - host2: docker run -d --name client --network net test/mysql sleep infinity
  - host2: ${sql} 'create database shop; create table shop.orders (n int); insert shop.orders values (20), (22)'
    within: 120s
  - fault: { power-loss: host1, for: 3s }
  - host2: ${sql} 'select sum(n) from shop.orders'
    expect: { stdout: "42" }
    within: 120s
