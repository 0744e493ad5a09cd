services:
  web:
    image: nginx
    restart: always
    ports: ["8080:80"]
  db:
    image: redis:7
    restart: always
    working_dir: /srv/db
    command: redis-server --appendonly yes
  writer:
    image: redis:7
    restart: always
    command:
      - sh
      - -c
      - |
        while true; do
          redis-cli -h db incr n
          sleep 1
        done
