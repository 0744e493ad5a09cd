services:
  web:
    image: nginx
    restart: always
    ports: ["8080:80"]
  db:
    image: nginx
    restart: always
  worker:
    image: busybox
    restart: always
    command:
      - sh
      - -c
      - |
        while wget -qO /job db; do
          sleep 0.2
        done
        sleep 1d
    depends_on: [db]
