services:
  web:
    image: nginx
    ports: ['8080:80']
    restart: always
    depends_on: [cache]
  cache:
    image: redis
    restart: always
    volumes: [data:/data]
volumes:
  data:
