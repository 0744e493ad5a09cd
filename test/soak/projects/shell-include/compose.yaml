include: [store/compose.yaml]
services:
  site:
    image: busybox
    command: httpd -f -p 8080 -h /www
    configs: [{ source: page, target: /www/cgi-bin/count, mode: 0555 }]
    healthcheck: { test: wget -qO- http://localhost:8080/cgi-bin/count, interval: 5s }
    depends_on: [store]
configs:
  page:
    content: |
      #!/bin/sh
      count=$$(printf 'INCR hits\r\nQUIT\r\n' | nc -w 1 store 6379 | grep '^:') || echo 'Status: 503 Unavailable'
      printf 'Content-Type: text/plain\n\n%s\n' "$$count"
