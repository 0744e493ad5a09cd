name: five services
hosts: 1
engine: 28
images: real
compose: compose.yaml
steps:
  - workload: { name: visitors, from: router, to: "http://host1:8080/", rate: 5/s, for: 60s }
  - wait: 60s
