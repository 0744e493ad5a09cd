# netreel run --strict
hosts: [web]
underlay:
  topology: { file: parts/two-cities.gml, attach: { web: West, router: East } }
steps:
  - web: docker run -d --name web -p 80:80 nginx
  - workload: { name: users, from: router, to: "http://web/", rate: 10/s, for: 2s }
  - wait: 3s
measure:
  median: { workload: users, take: p50, at-least: 80ms, at-most: 85ms }
