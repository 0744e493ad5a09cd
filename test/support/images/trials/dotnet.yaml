# One ASP.NET service asks another across hosts, before, during and after a partition.
hosts: 2
swarm: true
images: { test/dotnet: real }
behaviour: fixed # Engine 29 loses the names of a host that was cut off.
vars:
  get: docker run --rm --network net busybox wget -qO-
steps:
  - host1: docker network create -d overlay --attachable net
  - host1: docker run -d --name front --network net test/dotnet
  - host2: docker run -d --name back --network net test/dotnet
  - host1: ${get} http://front/ask/back
    expect: { stdout: '{"count":1}' }
    within: 30s
  - fault: { partition: [[host1], [host2]], for: 8s }
  - host1: ${get} http://front/ask/back
    expect: { exit: 1, stderr: /500/ }
  - host1: ${get} http://front/ask/back
    expect: { stdout: /"count":\d/ }
    within: 60s
