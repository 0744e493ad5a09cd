name: inventory
services:
  app:
    build: { context: ., args: { CLASSES: target } }
    ports: [{ target: 8080, published: "18080" }]
    environment:
      JAVA_TOOL_OPTIONS: -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1
    depends_on: [cache]
  cache:
    image: redis:7
