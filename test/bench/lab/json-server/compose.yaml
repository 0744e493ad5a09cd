# docs/about/findings.md has the commands that drill this project.
services:
  json-server:
    image: test/json-server
    restart: always
    init: true
    ports: ["3000:3000"]
    volumes: ["data:/data"]
volumes:
  data:
