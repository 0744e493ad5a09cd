hosts: 2
steps:
  - host1: docker run -d --name web --restart always -p 80:80 nginx
  - wait: 10s
meanwhile: [{ at: 8s, fault: { kill: web } }]
never: [ContainerDied]
