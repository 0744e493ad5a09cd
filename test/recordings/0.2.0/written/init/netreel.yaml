# netreel run netreel.yaml        runs the project without faults
# netreel drill                   tries each service against each fault
# netreel explore netreel.yaml    searches combinations of faults
name: init
engine: 28
images: any   # real: each service runs its own image
hosts: 2
compose:
  files: "."
  project: init
  placement:   # a power loss hits all services of a host; those that share a volume need the same one
    web: host1
    cache: host2

templates:
  answers:
    - router: curl -fsS -m 5 -o /dev/null http://host1:8080/
      within: 1m

steps:
  - use: answers
  # Steady requests. They show most if their paths use the other services.
  - workload: { name: web, from: router, to: http://host1:8080/, rate: 5/s, for: 30s }
  - wait: 30s
  - use: answers
  # Your own test goes here. It must exit with 0 after every fault.
  # - host1: docker compose exec web ./run-tests
