# Four clients move money while a replica streams over a lossy overlay. Then the primary's host loses its power:
# every answered commit is there again, and a file that nobody synced is not.
hosts: 3
swarm: true
images: real
vars:
  sql: docker exec client psql -At
  books: select count(*), sum(delta) = (select sum(abalance) from pgbench_accounts) from pgbench_history
steps:
  - host1: docker network create -d overlay --attachable net
  - host1: docker run -d --name primary --restart always --network net test/postgres
  - host3: docker run -d --name client --network net -e PGUSER=postgres -e PGCONNECT_TIMEOUT=3
      test/postgres sleep infinity
  - host3: docker exec client pg_isready -h primary
    within: 60s
  # The start script does not sync its lines of pg_hba.conf.
  - host1: docker exec primary sync
  - host3: docker exec client pgbench -h primary -i -I dtGvp
  - host2: >-
      docker run -d --name replica --network net -u postgres test/postgres
      sh -c 'pg_basebackup -h primary -D $PGDATA -R -c fast && chmod 700 $PGDATA && exec postgres'
  - host3: docker exec client pg_isready -h replica
    within: 120s
  - fault: { loss: 2% }
  - host3: docker exec client pgbench -h primary -n -c 4 -t 25
  - host1: docker exec primary sh -c 'echo unsynced >/var/lib/postgresql/data/note'
  - fault: { power-loss: host1, for: 3s }
  - host3: ${sql} -h primary -c '${books}'
    expect: { stdout: "100|t" }
    within: 120s
  - host1: docker exec primary test -s /var/lib/postgresql/data/note
    expect: { exit: 1 }
  - host3: docker exec client pgbench -h primary -n -c 4 -t 5
  - host3: ${sql} -h replica -c '${books}'
    expect: { stdout: "120|t" }
    within: 180s
