services:
  web:
    image: nginx
    restart: on-failure:3
    ports: ["8080:80"]
    stop_signal: SIGKILL
