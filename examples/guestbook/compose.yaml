services:
  web:
    image: nginx:1.27
    restart: unless-stopped
    ports: ["8080:80"]
    volumes: ["./nginx.conf:/etc/nginx/conf.d/default.conf:ro"]
    depends_on: [api]
  api:
    build: api
    restart: unless-stopped
    environment: { REDIS_HOST: redis }
    depends_on:
      redis: { condition: service_healthy }
  redis:
    image: redis:7
    restart: unless-stopped
    volumes: ["data:/data"]
    healthcheck: { test: redis-cli ping, interval: 2s }
volumes:
  data:
