# netreel run netreel.yaml        runs the project without faults
# netreel drill --quick           tries a reboot, a crash, a redeploy and other everyday events
# netreel drill                   tries each service against each fault
# netreel explore netreel.yaml    searches combinations of faults
name: init-swarm
engine: 29.10.2
images: simulated   # write real to run your own images
image-lookup: engine-first   # your Docker engine, then Netreel's store, then the registry
began: { earliest: 2027-01-09 }   # the lab's date; newer images and certificates move it
share-owner: "0:0"   # who owns the project's files on the hosts
hosts: [ host1, host2 ]
swarm:   # the smallest that suits the stack; make it like yours
  managers: 1
stack:
  files: "."
  project: init-swarm
start-times:   # how long each service computes until it is ready
  web: 100ms   # not measured
  cache: 100ms   # not measured
drill:
  idle: 16m   # the longest time without requests to survive
  fail-on: minor   # every failure counts; major accepts that a power loss takes the latest writes

templates:
  probes:
    - router: load --once --timeout 5s --via host1,host2 http://host1:8080/
      within: 1m

steps:
  - use: probes
  # Steady requests from router, which stands for your users. Prefer paths that use the other services.
  - workload: { name: web, from: router, to: http://host1:8080/, via: [ host1, host2 ], rate: 5/s, for: 30s }
  - wait: 30s
  - use: probes
  # Your own test goes here. It must exit with 0 after every fault.
  # - router: curl -fsS http://NODE:PORT/your/page
