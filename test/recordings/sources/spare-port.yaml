# Nothing listens behind the second port.
hosts: 1
steps:
  - host1: docker run -d --name web -p 8080:80 -p 9001:9001 nginx
  - wait: 1s
