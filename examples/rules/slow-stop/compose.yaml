services:
  web:
    image: busybox
    restart: always
    command:
      - sh
      - -c
      - |
        echo hi > /index.html
        httpd
        trap "echo draining; sleep 4; exit" TERM
        while true; do
          sleep 0.1
        done
    ports: ["8080:80"]
    stop_grace_period: 2s
