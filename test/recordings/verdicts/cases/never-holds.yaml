hosts: 2
steps:
  - host1: docker run -d --name web --restart always -p 80:80 nginx
  - fault: { freeze: web, for: 1s }
  - wait: 3s
never: [ContainerDied]
sometimes: [ContainerStarted]
