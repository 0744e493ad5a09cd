services:
  web:
    image: busybox
    restart: always
    command:
      - sh
      - -c
      - |
        mkdir -p /state
        echo hi > /index.html
        exec httpd -f
    ports: ["8080:80"]
