services:
  gateway:
    build:
      dockerfile_inline: |
        FROM python:3.11
        COPY squares.py /
        ENTRYPOINT ["python", "/squares.py"]
    command: gateway
    ports: ["3000:3000"]
    restart: unless-stopped
    depends_on: [nats]
  worker:
    extends: gateway
    command: worker
    ports: !override []
    deploy: { replicas: 2 }
  nats:
    image: nats:2
  dashboard:
    image: grafana/grafana
    profiles: [monitoring]
