services:
  web:
    ports: !reset []
  cache:
    image: test/nginx
    restart: always
    ports: ["8080:80"]
    volumes: [./proxy.conf:/etc/nginx/nginx.conf:ro]
