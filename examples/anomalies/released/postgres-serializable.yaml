# Serializable transactions miss a conflict on a row that was just inserted and then updated.
defaults: 3
hosts: 1
engine: 29
images: real
vars: { version: "14.5" }
steps:
  - host1: docker run -d --name db -p 5432:5432 test/postgres-${version}
  - workload:
      name: lists
      from: router
      for: 5s
      settle: 1s
      transactions: { client: "postgres://postgres@host1/postgres", isolation: serializable }
  - wait: 5s
