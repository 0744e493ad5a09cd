services:
  vpn:
    image: busybox
    restart: always
    command: [sh, -c, exec sleep 1d]
    ports: ["8080:80"]
  app:
    image: busybox
    restart: always
    command:
      - sh
      - -c
      - |
        echo hi > /index.html
        httpd
        while ip link show eth0; do
          sleep 1
        done
        sleep 1
    network_mode: service:vpn
