hosts: 2
steps:
  - host1: docker run -d --name web --restart always -p 80:80 nginx
  - host1: docker run -dit busybox
always: [parts/checks.js#atMostOne, parts/checks.js#atMostTwo]
