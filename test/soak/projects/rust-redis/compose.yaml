services:
  counter:
    image: example/counter:${TAG:-dev}
    build: .
    ports: ["127.0.0.1:7878:7878"]
    read_only: true
    restart: on-failure
    depends_on: [redis]
  redis:
    image: redis:7
