version: "3.8"
services:
  web:
    image: nginx
    ports: ["8080:80"]
    healthcheck:
      test: curl -fs localhost
      interval: 1s
    deploy:
      placement:
        constraints: [node.hostname == host2]
    volumes: [data:/srv/uploads]
volumes:
  data: {}
