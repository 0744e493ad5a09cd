services:
  vpn:
    image: busybox
    restart: always
    command: [sh, -c, exec sleep 1d]
    ports: ["8080:80"]
  app:
    image: busybox
    restart: always
    command: [sh, -c, echo hi > /index.html; exec httpd -f]
    network_mode: service:vpn
