services:
  nginx:
    build: nginx
    depends_on: [web1, web2]
  web1:
    extends: { file: web/service.yaml, service: web }
    hostname: web1
  web2:
    extends: web1
    hostname: web2
  redis:
    image: redis:7
    ports: ["6379:6379"]
