# docs/about/findings.md has the commands that drill this project.
services:
  node-red:
    image: test/node-red
    restart: always
    init: true
    ports: ["1880:1880"]
    volumes: ["data:/data"]
volumes:
  data:
