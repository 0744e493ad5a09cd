services:
  web:
    image: busybox
    restart: always
    command:
      - sh
      - -c
      - |
        test -f /tmp/a.pid && echo FATAL /tmp/a.pid exists && echo bye && exit 1
        touch /tmp/a.pid
        echo hi > /index.html
        exec httpd -f
    ports: ["8080:80"]
    tmpfs: [/tmp]
