hosts: 1
compose: { files: project, project: shop }
steps:
  - router: curl -fsS -m 5 -o /dev/null http://host1:8080/
    within: 1m
  - workload: { name: web, from: router, to: http://host1:8080/, rate: 2/s, for: 10s }
  - wait: 10s
