services:
  web:
    environment: { CACHE: cache }
    depends_on: [cache]
  cache:
    image: redis:7
    restart: always
    command: redis-server --save ''
