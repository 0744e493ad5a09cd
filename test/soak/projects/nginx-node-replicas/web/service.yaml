services:
  web:
    image: node:22
    restart: on-failure
    command: node /app/server.cjs
    volumes: [".:/app:ro"]
    depends_on: [redis]
