version: "3.8"
services:
  web:
    image: traefik:v3.1
    ports: ["8080:80"]
    deploy:
      placement:
        constraints: [node.role == manager]
    volumes: [/var/run/docker.sock:/var/run/docker.sock]
    command:
      - --entrypoints.web.address=:80
      - --providers.swarm.exposedbydefault=false
  api:
    image: nginx
    healthcheck:
      test: curl -fs localhost
      interval: 1s
    deploy:
      replicas: 2
      labels:
        traefik.enable: "true"
        traefik.docker.lbswarm: "true"
        traefik.http.routers.api.rule: PathPrefix(`/`)
        traefik.http.services.api.loadbalancer.server.port: "80"
