services:
  web:
    image: busybox
    restart: always
    command:
      - sh
      - -c
      - |
        mkdir /state || exit 1
        echo hi > /index.html
        exec httpd -f
    ports: ["8080:80"]
