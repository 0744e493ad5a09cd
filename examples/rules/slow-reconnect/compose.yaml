services:
  db:
    image: nginx
    restart: always
  web:
    image: busybox
    restart: always
    command:
      - sh
      - -c
      - |
        httpd
        while true; do
          if wget -qO /next db; then
            mv /next /index.html
            sleep 0.1
          else
            rm /index.html
            sleep 15
          fi
        done
    ports: ["8080:80"]
    depends_on: [db]
