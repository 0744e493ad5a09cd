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
        rm /index.html
        sleep 0.5
        wget db
        exec httpd -f
    ports: ["8080:80"]
    depends_on: [db]
