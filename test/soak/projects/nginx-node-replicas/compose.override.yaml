services:
  nginx:
    ports: ["${HTTP_PORT:-80}:80"]
  redis:
    ports: !reset []
