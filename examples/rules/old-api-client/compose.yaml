services:
  proxy:
    image: traefik:v3.5
    restart: always
    command: --providers.docker
    ports: ["8080:80"]
    volumes: [/var/run/docker.sock:/var/run/docker.sock:ro]
  web:
    image: nginx
    restart: always
    labels:
      traefik.http.routers.web.rule: PathPrefix(`/`)
