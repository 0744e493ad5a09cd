# Under repeatable read, MERGE updates a row that a concurrent transaction has changed, where it must fail.
defaults: 3
hosts: 1
engine: 29
images: real
vars: { version: "15.18" }
steps:
  - host1: docker run -d --name db -p 5432:5432 test/postgres-${version}
  - host1: docker exec db psql -c 'create table lists (k int primary key, v int[])'
    within: 10s
  - workload:
      name: lists
      from: router
      for: 5s
      settle: 1s
      session: postgres://postgres@host1/postgres
      transactions:
        begin: begin isolation level repeatable read
        append:
          run: merge into lists using (select $key as id) given on k = id
            when matched then update set v = v || $value when not matched then insert values (id, array[$value])
          declined: [could not serialize, deadlock, duplicate key]
        read: select unnest(v) from lists where k = $key
        commit: commit
        rollback: rollback
      check: snapshot-isolation
  - wait: 5s
