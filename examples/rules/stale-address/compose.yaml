services:
  api:
    image: nginx
    restart: always
  web:
    image: nginx
    restart: always
    ports: ["8080:80"]
    depends_on: [api]
    volumes: [./site.conf:/etc/nginx/conf.d/default.conf]
