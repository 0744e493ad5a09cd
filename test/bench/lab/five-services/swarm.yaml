name: stack
hosts: 5
engine: 28
images: any
swarm: { managers: 3 }
stack: stack.yml
drill: { idle: 16m }
steps:
  - workload: { name: visitors, from: router, to: "http://host1:8080/", via: [host1, host2, host3, host4, host5],
      rate: 5/s, for: 60s }
