services:
  web:
    build: { context: ., target: server }
    ports: ["8000:8000"]
    volumes: [".:/code"]
    stop_signal: SIGINT
    depends_on: [redis]
  redis:
    image: redis:7
    ports: ["6379:6379"]
