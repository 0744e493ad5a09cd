services:
  web:
    image: nginx
    restart: unless-stopped
    ports: ["8080:80"]
    stop_signal: SIGKILL
